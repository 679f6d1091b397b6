package dev.thalweg.web.module.internal.store;

import dev.thalweg.container.ContainerEvent;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.web.module.internal.JsClient;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.local.TextStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/**
 * Sends the edits that a client's user has left in other service documents of its database, one document after the other.
 * It begins with the client's first connection, and again after each outage. {@code stores/backlog.ts} takes over if the page
 * calls {@code sendUnsent}.
 */
public final class StoredSenders {
    /* A document that cannot be sent, such as a deferred one, must not hold up the others. */
    private static final int SENDING_MILLIS = 30_000;

    private final JsClient client;
    private final String store;
    private final String tenant;
    /* The ids of the documents that the application has open, or is opening. These send their edits themselves. */
    private final List<String> inUse = new ArrayList<>();
    private final List<Runnable> waiting = new ArrayList<>();
    private @Nullable String sending;
    private @Nullable JSObject stop;
    private boolean begun;
    private boolean running;

    public StoredSenders(JsClient client, String store, String tenant) {
        this.client = client;
        this.store = store;
        this.tenant = tenant;
    }

    /** Runs the application's opening of a document once that is not being sent. It would lack the stored edits otherwise. */
    public void open(String id, Outcome<JsContainer> outcome, Consumer<Outcome<JsContainer>> opening) {
        inUse.add(id);
        Runnable open = () -> opening
                .accept(Outcome.then(TextStore.releasing(() -> inUse.remove(id), outcome), opened -> {
                    Subscription _ = opened.container().subscribe(event -> {
                        if (event instanceof ContainerEvent.Closed) {
                            inUse.remove(id);
                        }
                    });
                    outcome.succeeded(opened);
                }));
        if (id.equals(sending) && stop != null) {
            waiting.add(open);
            JsStore.call(stop, stop);
        } else {
            open.run();
        }
    }

    /** @param again whether the document has had a connection before, or has failed to get one */
    public void connected(boolean again) {
        if (running || begun && !again) {
            return;
        }
        begun = true;
        running = true;
        Outcome<Boolean> done = DeviceStore.always(() -> running = false);
        JsStore.listUnsent(store, client.knownUser(tenant, store),
                Outcome.then(done, streams -> DeviceStore.inTurn(streams, this::send, done)));
    }

    private void send(String stream, Outcome<Boolean> next) {
        String id = idOf(stream, DeviceStore.LOG + DeviceStore.key("doc", tenant, ""));
        if (id == null || inUse.contains(id)) {
            next.succeeded(true);
            return;
        }
        sending = id;
        stop = send(client, id, SENDING_MILLIS, JsListeners.function(() -> {
            sending = null;
            while (!waiting.isEmpty()) {
                waiting.remove(0).run();
            }
            next.succeeded(true);
        }));
    }

    @JSBody(params = {"stream", "prefix"}, script = """
            return stream.startsWith(prefix) ? decodeURIComponent(stream.slice(prefix.length).split('/')[0]) : null;""")
    private static native @Nullable String idOf(String stream, String prefix);

    /** Returns whether an opening is one of this class. */
    @JSBody(params = "options", script = "return !!(options && options[Symbol.for('thalweg.sender')]);")
    public static native boolean isOwn(JSObject options);

    /* Returns a function that ends the attempt. With a listener, the store keeps all rejected work until the user has seen it. */
    @JSBody(params = {"client", "id", "millis", "done"}, script = """
            var control = new AbortController(), options = {signal: control.signal};
            var stop = function() { control.abort(); }, timer = setTimeout(stop, millis), ignore = function() {};
            options[Symbol.for('thalweg.reserved')] = options[Symbol.for('thalweg.sender')] = true;
            client.openExisting(id, {initialObjects: {}}, options).then(function(container) {
              container.watchReturnedWork(ignore);
              container.onRejectedEdit(ignore);
              return new Promise(function(resolve) {
                container.on('saved', resolve);
                container.on('closed', resolve);
                container.on('connected', function() { if (container.readOnly) resolve(); });
                control.signal.onabort = resolve;
                if (!container.dirty || control.signal.aborted) resolve();
              }).then(function() { return container.close({discard: true}); });
            }).catch(ignore).then(function() { clearTimeout(timer); done(); });
            return stop;""")
    private static native JSObject send(Object client, String id, int millis, JSObject done);
}
