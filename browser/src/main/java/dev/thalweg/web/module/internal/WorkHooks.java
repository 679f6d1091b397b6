package dev.thalweg.web.module.internal;

import dev.thalweg.container.Container;
import dev.thalweg.json.JsonObject;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.js.PageEvents;
import dev.thalweg.web.module.internal.store.PageLocks;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** Follows the work of a JavaScript container, and connects that to {@code stores/work.ts}. */
final class WorkHooks extends WorkFollower {
    private final JsClient client;
    private final JsContainer document;
    private boolean asks;
    @JSFunctor
    private interface Flag extends JSObject {
        void set(boolean value);
    }

    @JSFunctor
    private interface IdTest extends JSObject {
        boolean test(String userId);
    }

    @JSFunctor
    private interface Owner extends JSObject {
        JSObject get();
    }

    @JSFunctor
    private interface OwnerTest extends JSObject {
        boolean test(JSObject owner);
    }

    @JSFunctor
    private interface Hold extends JSObject {
        JSObject start(String key);
    }

    @JSFunctor
    private interface Wait extends JSObject {
        void start(String key, Flag listener);
    }

    @JSFunctor
    private interface Condition extends JSObject {
        boolean holds();
    }

    private WorkHooks(JsClient client, JsContainer document) {
        super(client.user, document.container(), document.uploads);
        this.client = client;
        this.document = document;
    }

    /** Makes a document one of a client. */
    static void install(JsClient client, JsContainer document) {
        WorkHooks hooks = new WorkHooks(client, document);
        document.client = client;
        define(document, client, value -> {
            hooks.unsaved = value;
            hooks.report();
        }, id -> client.user.owner(id) == null, () -> {
            JsonObject owner = document.user == null ? null : document.user.owner();
            return owner == null ? Js.undefined() : Js.out(owner);
        }, owner -> document.user == null
                || Js.value(owner, "owner") instanceof JsonObject claim && document.user.owns(claim),
                JsListeners.function(hooks::keepNothing), () -> document.left, key -> PageLocks.hold(key),
                (key, listener) -> PageLocks.whenLeft(key, free -> listener.set(free)));
        hooks.start();
    }

    @Override
    protected void connected(boolean again) {
        boolean told = tellConnected(client, document, again);
        if (client.senders != null) {
            client.senders.connected(document.container().documentId(), again, told);
        }
    }

    @Override
    void report() {
        Container container = document.container();
        // The listener keeps the document in memory, so one that is only read gets none.
        if (!asks && !client.isInMemory() && (container.dirty() || document.uploads.any())) {
            asks = true;
            document.question = PageEvents.askBeforeLeaving(document, document.unsent::isAtRisk);
        }
        super.report();
    }

    private void keepNothing() {
        if (document.tab != null) {
            document.tab.withhold();
        }
    }

    /* Returns whether stores/backlog.ts listens. */
    @JSBody(params = {"client", "container", "again"}, script = """
            var listener = client[Symbol.for('thalweg.connected')];
            if (listener) listener(container, again);
            return !!listener;""")
    private static native boolean tellConnected(Object client, Object container, boolean again);

    @JSBody(params = {"container", "client", "flag", "changes", "owner", "owns", "keep", "left", "hold",
        "wait"}, script = """
            container[Symbol.for('thalweg.work')] = {client: client, setUnsaved: flag, isChangingId: changes,
              owner: owner, owns: owns, keepNothing: keep, isLeft: left, hold: hold, whenLeft: wait};""")
    private static native void define(Object container, Object client, Flag flag, IdTest changes,
            Owner owner, OwnerTest owns, JSObject keep, Condition left, Hold hold, Wait wait);
}
