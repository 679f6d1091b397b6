package dev.thalweg.samples.bot;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.json.JsonString;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Client;
import dev.thalweg.schema.DocumentType;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Joins a document of the demo and corrects invalid values until it is stopped. If several bots are connected, only the
 * one that joined first makes corrections; the next one takes over when it leaves.
 */
public final class Bot {
    /** The name that other clients see. */
    static final String NAME = "Bot";

    /* The delay between an edit and its correction. */
    private static final long PATIENCE_MILLIS = 300;

    private final SharedDocument<Container> document;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final AtomicBoolean due = new AtomicBoolean();

    private Bot(SharedDocument<Container> document) {
        this.document = document;
    }

    /** @param args the address of the demo, as the browser shows it */
    public static void main(String[] args) {
        URI address = args.length == 1 ? URI.create(args[0]) : URI.create("");
        String fragment = address.getFragment() == null ? "" : address.getFragment();
        if (!fragment.startsWith("doc=")) {
            System.err.println("usage: ./samples/bot/run 'http://localhost:7070/#doc=…', the address in your browser");
            System.exit(2);
        }
        String service = address.getScheme() + "://" + address.getAuthority();
        try (ThalwegClient client = ThalwegClient.at(service,
                new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, NAME))) {
            new Bot(client.openExisting(fragment.substring("doc=".length()), DocumentType.of(Tidying.SCHEMA)).join())
                    .work();
        } catch (CompletionException e) {
            Throwable cause = e.getCause();
            System.err.println(service + " says: " + (cause == null ? e : cause).getMessage());
            System.exit(1);
        }
    }

    private void work() {
        document.subscribe(container -> container, ContainerEvent.Sequenced.class, event -> {
            if (due.compareAndSet(false, true)) {
                var _ = clock.schedule(this::look, PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
            }
        });
        System.out.println("looking after " + document.id());
        look();
        document.closed().join();
    }

    /* The corrections are one transaction, so that other clients never see a part of them. */
    private void look() {
        due.set(false);
        List<String> done = new ArrayList<>();
        document.edit(container -> {
            if (isFirst(container)) {
                done.addAll(new Tidying(container).tidy());
            }
        });
        done.forEach(System.out::println);
    }

    /** Whether this bot joined first. The quorum has the same order at every client. */
    private static boolean isFirst(Container container) {
        for (String clientId : container.quorum().members().keySet()) {
            Client member = container.quorum().members().get(clientId).client();
            if (member.user().get("name") instanceof JsonString name && name.value().equals(NAME)) {
                return clientId.equals(container.clientId());
            }
        }
        return false;
    }
}
