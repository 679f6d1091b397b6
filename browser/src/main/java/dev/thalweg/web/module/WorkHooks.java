package dev.thalweg.web.module;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ReturnedWork;
import dev.thalweg.platform.Subscription;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** Tells a client whether one of its documents has unsent work, and connects that document to {@code stores/work.ts}. */
final class WorkHooks {
    private final JsClient client;
    private final JsContainer document;
    /* Whether the page has work for the document beside its edits, such as a typed value. */
    private boolean unsaved;
    /* Whether the document has had a connection, or has failed to get one. */
    private boolean reconnects;

    @JSFunctor
    private interface Flag extends JSObject {
        void set(boolean value);
    }

    @JSFunctor
    private interface Watch extends JSObject {
        void start(JSObject listener);
    }

    @JSFunctor
    private interface IdTest extends JSObject {
        boolean test(String userId);
    }

    private WorkHooks(JsClient client, JsContainer document) {
        this.client = client;
        this.document = document;
        reconnects = document.container().connectionState() == ConnectionState.CONNECTED;
    }

    /** Makes a document one of a client. */
    static void install(JsClient client, JsContainer document) {
        WorkHooks hooks = new WorkHooks(client, document);
        document.client = client;
        Subscription unused = document.container().subscribe(event -> {
            if (event instanceof ContainerEvent.Dirty || event instanceof ContainerEvent.Saved
                    || event instanceof ContainerEvent.Closed || event instanceof ContainerEvent.Attached) {
                hooks.report();
            } else if (event instanceof ContainerEvent.ReconnectScheduled) {
                hooks.reconnects = true;
            } else if (event instanceof ContainerEvent.ConnectionChanged change
                    && change.state() == ConnectionState.CONNECTED) {
                tellConnected(client, document, hooks.reconnects);
                hooks.reconnects = true;
            }
        });
        Subscription unusedAsWell = document.uploads.listeners.add(uploading -> hooks.report());
        define(document, client, value -> {
            hooks.unsaved = value;
            hooks.report();
        }, hooks::watchUnsendable, id -> client.user.owner(id) == null);
        hooks.report();
    }

    private void report() {
        Container container = document.container();
        client.user.setWorking(this, container.documentId(),
                !container.disposed() && (container.dirty() || document.uploads.any() || unsaved));
    }

    private void watchUnsendable(JSObject listener) {
        JsStore store = document.store;
        if (store != null && !document.container().disposed()) {
            store.watchUnsendable(work -> tell(listener, toJs(work)));
        }
    }

    private JSObject toJs(@Nullable ReturnedWork<Container> work) {
        return work == null ? Js.undefined() : work(document.sibling(work.document()), JsStore.edits(work.edits()),
                work.reason(), JsListeners.function(work::dismiss));
    }

    @JSBody(params = {"seen", "edits", "reason", "dismiss"}, script = """
            return {document: seen, edits: edits, reason: reason, dismiss: dismiss};""")
    private static native JSObject work(Object seen, JSObject edits, String reason, JSObject dismiss);

    /* The store is about to write. */
    @JSBody(params = {"listener", "work"}, script = "queueMicrotask(function() { listener(work); });")
    private static native void tell(JSObject listener, JSObject work);

    @JSBody(params = {"client", "container", "again"}, script = """
            var listener = client[Symbol.for('thalweg.connected')];
            if (listener) listener(container, again);""")
    private static native void tellConnected(Object client, Object container, boolean again);

    @JSBody(params = {"container", "client", "flag", "watch", "changes"}, script = """
            container[Symbol.for('thalweg.work')] =
              {client: client, setUnsaved: flag, watchUnsendable: watch, isChangingId: changes};""")
    private static native void define(Object container, Object client, Flag flag, Watch watch, IdTest changes);
}
