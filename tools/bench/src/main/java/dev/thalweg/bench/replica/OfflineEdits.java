package dev.thalweg.bench.replica;

import static dev.thalweg.testkit.async.Futures.join;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Makes edits without a connection, and counts the traffic until a service has accepted or rejected them all. */
final class OfflineEdits {
    /** What the edits are. */
    enum Kind {
        /** Keys that are typed at the end of a text. */
        KEYS,
        /** Entries of a map, on each of which the service decides separately. */
        ENTRIES
    }

    /**
     * @param bytes   of the messages and of the bodies of requests and responses, in both directions and uncompressed
     * @param sockets the number of connections
     */
    record Traffic(long bytes, int sockets) {}

    private record Form(SharedString text, SharedMap fields) {}

    private static final DocumentType<Form> TYPE = DocumentType
            .of(parts -> new Form(parts.object("text", SharedString.TYPE), parts.object("fields", SharedMap.TYPE)));
    private static final String KEYS = "the tide turns at noon and we sail with it. ";

    private final AtomicLong bytes = new AtomicLong();
    private final AtomicInteger sockets = new AtomicInteger();

    private OfflineEdits() {}

    /** @throws IllegalStateException if the edits were not all accepted, or not all returned to their author */
    static Traffic measure(Kind kind, int count, boolean rejected) throws Exception {
        EditRule<Form> rule = EditRule.of(TYPE, id -> true, edit -> {
            if (rejected && !edit.creates()) {
                edit.reject("An approved request cannot be changed");
            }
        });
        // The limit would only add pauses.
        ServerSettings settings = ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)).withRule(rule)
                .withLimits(ResourceLimits.DEFAULT.with(Limit.REFUSAL_TIME, 60_000));
        OfflineEdits run = new OfflineEdits();
        try (ThalwegServer server = ThalwegServer.start(settings, new MemoryStore(), outcomes -> new MemoryJournal());
                ThalwegClient client = ThalwegClient.at(platform -> new SocketIoServiceFactory(run.counting(platform),
                        ServiceEndpoint.at("http://127.0.0.1:" + server.port(), ServiceEndpoint.DEVELOPMENT_TENANT),
                        new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, "Ada")))) {
            return run.send(join(client.open("form", TYPE)), kind, count, rejected);
        }
    }

    private Traffic send(SharedDocument<Form> document, Kind kind, int count, boolean rejected) {
        CompletableFuture<Integer> returned = new CompletableFuture<>();
        document.onReturnedWork(work -> returned.complete(size(work.document())));
        document.onRejectedEdit(edit -> {});
        document.disconnect();
        for (int i = 0; i < count; i++) {
            int index = i;
            document.edit(form -> {
                switch (kind) {
                    case KEYS -> form.text().insertText(index, String.valueOf(KEYS.charAt(index % KEYS.length())));
                    case ENTRIES -> form.fields().set("field " + index, JsonValue.of(index));
                }
            });
        }
        bytes.set(0);
        sockets.set(0);
        document.connect();
        int back = rejected ? join(returned) : 0;
        join(document.synced());
        int kept = document.read(OfflineEdits::size);
        if (kept != (rejected ? 0 : count) || kept + back != count) {
            throw new IllegalStateException("of " + count + " edits, " + kept + " were kept and " + back + " returned");
        }
        return new Traffic(bytes.get(), sockets.get());
    }

    private static int size(Form form) {
        return form.text().getLength() + form.fields().size();
    }

    private Platform counting(Platform platform) {
        return new Platform(platform.timers(), platform.ids(), (url, listener) -> {
            sockets.incrementAndGet();
            return new CountingSocket(platform.sockets().open(url, new CountingListener(listener)));
        }, (request, outcome) -> {
            count(request.body() == null ? "" : request.body());
            platform.http().send(request, Outcome.then(outcome, response -> {
                count(response.body());
                outcome.succeeded(response);
            }));
        });
    }

    private void count(String text) {
        bytes.addAndGet(text.getBytes(UTF_8).length);
    }

    private final class CountingSocket implements TextSocket {
        private final TextSocket socket;

        CountingSocket(TextSocket socket) {
            this.socket = socket;
        }

        @Override
        public void send(String text) {
            count(text);
            socket.send(text);
        }

        @Override
        public int buffered() {
            return socket.buffered();
        }

        @Override
        public void close() {
            socket.close();
        }
    }

    private final class CountingListener implements TextSocket.Listener {
        private final TextSocket.Listener listener;

        CountingListener(TextSocket.Listener listener) {
            this.listener = listener;
        }

        @Override
        public void opened() {
            listener.opened();
        }

        @Override
        public void received(String text) {
            count(text);
            listener.received(text);
        }

        @Override
        public void closed(int code, String reason) {
            listener.closed(code, reason);
        }
    }
}
