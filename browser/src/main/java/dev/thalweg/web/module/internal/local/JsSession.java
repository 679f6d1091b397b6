package dev.thalweg.web.module.internal.local;

import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.ThrowableCollector;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.sync.SyncSession;
import dev.thalweg.sync.internal.Link;
import dev.thalweg.sync.internal.OpenDocument;
import dev.thalweg.sync.internal.Replica;
import dev.thalweg.sync.internal.ServiceLink;
import dev.thalweg.sync.internal.StoredDocument;
import dev.thalweg.web.module.internal.JsTokens;
import dev.thalweg.web.module.internal.ServiceOptions;
import dev.thalweg.web.module.internal.js.AbortOption;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListener;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.js.JsPromises;
import dev.thalweg.web.module.internal.js.PageEvents;
import dev.thalweg.web.module.internal.js.PendingPromises;
import dev.thalweg.web.module.internal.js.Plain;
import dev.thalweg.web.platform.BrowserPlatform;
import dev.thalweg.web.platform.BrowserTimers;
import dev.thalweg.web.platform.internal.BrowserSockets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;
import org.teavm.jso.core.JSPromise;

/** The JavaScript class {@code Session}: synchronizes and stores a local-first document. */
@JSClass(name = "Session")
public final class JsSession {
    private static final double CLOSE_MILLIS = 5_000;
    /* As many as for a service document. */
    private static final int OPENING_ATTEMPTS = 4;
    private final Timers timers = new BrowserTimers();
    private final EphemeralStore presence;
    private final List<JsListener> targets = new ArrayList<>();
    private final JsListeners listeners = new JsListeners();
    private final Listeners<Boolean> readOnlyListeners = new Listeners<>();
    private final PendingPromises pending = new PendingPromises();
    private final OpenDocument<?> document;
    private final String name;
    private final Link session;
    private final @Nullable TextStore<?> store;
    private boolean sending;
    private boolean released;
    /* Failures of the store that wait until the application has the session and can listen. */
    private final List<Failure> storeFailures = new ArrayList<>();
    private @Nullable Failure closedBy;
    /* Why this object has closed the session: at the application's request, or because of the store. */
    private @Nullable Failure endedBy;
    private @Nullable Outcome<Boolean> opening;
    private int failures;
    private final Subscription question;
    /* Whether the application has learned that the pending edits cannot be sent. */
    private boolean told;
    /**
     * Creates a session, which must be started.
     *
     * @param store  has read the replica; null for a document in memory
     * @param toJson converts changes for the {@code changed} event; returns null if there is to be none
     * @param merged receives the changes of other replicas before that event
     */
    <C> JsSession(Replica<C> replica, @Nullable TextStore<C> store, EphemeralStore presence, Link.Transport transport,
            String name, Function<C, @Nullable JsonValue> toJson, Consumer<C> merged) {
        this.store = store;
        this.presence = presence;
        this.name = name;
        document = new OpenDocument<>(replica, store == null ? null : store.text, presence, transport,
                new Events<>(toJson, merged));
        session = document.link();
        if (store != null && store.damage != null) {
            reportStore(store.damage);
        }
        document.attachStore();
        question = PageEvents.askBeforeLeaving(this, () -> loss() != null);
    }

    private final class Events<C> implements OpenDocument.Listener<C> {
        private final Function<C, @Nullable JsonValue> toJson;
        private final Consumer<C> merged;

        Events(Function<C, @Nullable JsonValue> toJson, Consumer<C> merged) {
            this.toJson = toJson;
            this.merged = merged;
        }

        @Override
        public void changed(C changes) {
            try {
                merged.accept(changes);
            } finally {
                JsonValue json = toJson.apply(changes);
                if (json != null) {
                    dispatchChanges(json);
                }
            }
        }

        @Override
        public void present(List<EphemeralChange> changes) {
            ThrowableCollector.forEach(changes, JsSession.this::present);
        }

        @Override
        public void synced() {
            opened(null);
        }

        @Override
        public void failed(Failure failure) {
            report(failure);
            // The first attempt also fails if the token must be renewed, or is invalid.
            if (++failures > 1 && store != null && opening != null) {
                warn("document " + name + " is opened without its service: " + failure.message());
                opened(null);
            } else if (failures >= OPENING_ATTEMPTS) {
                opened(failure);
            }
        }

        @Override
        public void stateChanged(SyncSession.State state) {
            List<JsonObject> events = new ArrayList<>();
            events.add(Plain.event("state").put("state", label(state)).build());
            events.add(Plain.event("connectionStateChanged").put("state", connectionLabel(state)).build());
            Failure reason = closedBy == null ? endedBy : closedBy;
            if (state == SyncSession.State.CLOSED && reason != null) {
                events.add(Errors.labelled(
                        Plain.event("closed").put("status", reason.code()).put("reason", reason.message()), reason));
            }
            ThrowableCollector.forEach(events, event -> dispatch(event, event.equals(events.get(0))));
        }

        @Override
        public void readOnlyChanged(boolean readOnly) {
            told &= readOnly;
            readOnlyListeners.tell(readOnly);
        }

        @Override
        public void storeFailed(Failure failure) {
            reportStore(failure);
        }

        @Override
        public void ended(Failure failure) {
            boolean open = session.state() != SyncSession.State.CLOSED;
            end(failure);
            if (open) {
                report(failure);
            }
        }
    }

    /** Tells the listeners about edits of other replicas. */
    void dispatchChanges(JsonValue changes) {
        dispatch(Plain.event("changed").put("changes", changes).build());
    }

    /**
     * Returns the transport to a document of a service.
     *
     * @param options with an optional {@code webSocket}
     */
    static Link.Transport service(String url, TokenProvider tokens, TokenProvider.Request document, JSObject options) {
        return ServiceLink.transport(BrowserPlatform.create(BrowserSockets.required(Js.member(options, "webSocket"))),
                url, tokens, document);
    }

    private static String label(SyncSession.State state) {
        return switch (state) {
            case OFFLINE -> "offline";
            case CONNECTING -> "connecting";
            case ONLINE -> "online";
            case CLOSED -> "closed";
        };
    }

    /* The name that a container has for the state. */
    private static String connectionLabel(SyncSession.State state) {
        return switch (state) {
            case OFFLINE -> "disconnected";
            case ONLINE -> "connected";
            case CONNECTING, CLOSED -> label(state);
        };
    }

    /** Creates a session without a store and starts connecting. */
    static <C> JsSession open(Replica<C> replica, EphemeralStore presence, Function<C, @Nullable JsonValue> toJson,
            JSObject url, JSObject name, JSObject options) {
        String address = Js.text(url, "url");
        String document = Js.text(name, "name");
        TokenProvider.Request request = new TokenProvider.Request(ServiceOptions.tenant(options), document, false);
        JsSession made = new JsSession(replica, null, presence,
                service(address, JsTokens.ofLocalFirst(options, request), request, options), document, toJson,
                change -> {});
        made.session.start();
        return made;
    }

    /** Returns whether the document can be used before it was fetched. */
    boolean isAvailable() {
        return document.isAvailable();
    }

    private void report(Failure failure) {
        if (!failure.retryable()) {
            closedBy = failure;
            opened(failure);
        }
        dispatch(Errors.labelled(Plain.event("failed").put("message", failure.message()).put("status", failure.code())
                .put("retryable", failure.retryable()), failure));
    }

    private void reportStore(Failure failure) {
        warn(failure.message());
        storeFailures.add(failure);
        offerHealth(this, () -> storedText().loss() != null);
        reportStoreSoon();
    }

    @JSFunctor
    private interface Condition extends JSObject {
        boolean holds();
    }

    /* For stores/work.ts. */
    @JSBody(params = {"session", "failing"}, script = """
            session[Symbol.for('thalweg.storeHealth')] = Object.defineProperty({}, 'failing', { get: failing });""")
    private static native void offerHealth(Object session, Condition failing);

    private void reportStoreSoon() {
        timers.schedule(0, () -> {
            while (opening == null && !storeFailures.isEmpty()) {
                report(storeFailures.remove(0));
            }
        });
    }

    @JSBody(params = "message", script = "console.warn(message);")
    private static native void warn(String message);

    /**
     * Starts the session and reports when the document has been fetched. If the document is stored, this succeeds also
     * when the service cannot be reached for now.
     */
    void start(@Nullable Outcome<Boolean> outcome) {
        opening = outcome;
        session.start();
    }

    private void opened(@Nullable Failure failure) {
        Outcome<Boolean> outcome = opening;
        opening = null;
        if (outcome != null && failure != null) {
            outcome.failed(failure);
        } else if (outcome != null) {
            outcome.succeeded(true);
            reportStoreSoon();
        }
    }

    /* Ends the use of the store when all edits are in it. Later ones are not stored. */
    private void release() {
        if (store != null && !released) {
            released = true;
            store.close();
        }
    }

    boolean refusesEdits() {
        return session.state() != SyncSession.State.CLOSED && !document.allowsEdits();
    }

    /** Throws an exception if the token of this session does not allow edits, so that the server would reject them. */
    void requireEdits() {
        if (refusesEdits()) {
            throw new IllegalStateException("read-only access: the token of this session does not allow edits");
        }
    }

    /**
     * Sends local edits at the end of the current turn of the event loop, so that those of one turn form one request.
     */
    void edited() {
        if (store != null) {
            store.edited.run();
        }
        if (!sending) {
            sending = true;
            // A timer would delay each keystroke, but saves a store many writes.
            if (store == null) {
                JsEditor.queueMicrotask(this::send);
            } else {
                timers.schedule(0, this::send);
            }
        }
    }

    private void send() {
        sending = false;
        document.edited();
    }

    private void present(EphemeralChange change) {
        EphemeralEntry after = change.after();
        dispatch(Plain.event("present").put("namespace", change.namespace()).put("key", change.key())
                .put("value", after == null ? null : after.value()).build());
    }

    private void dispatch(JsonObject event) {
        dispatch(event, true);
    }

    /* Listeners for "*" do not get the events that repeat another one under a container's name. */
    private void dispatch(JsonObject event, boolean toAll) {
        ThrowableCollector.forEach(List.copyOf(targets), listener -> {
            if (toAll || !listener.acceptsAll()) {
                listener.dispatch(event);
            }
        });
    }

    @JSExport
    @JSProperty
    public String getConnectionState() {
        return connectionLabel(session.state());
    }

    @JSExport
    @JSProperty
    public JSObject getState() {
        return Js.out(label(session.state()));
    }

    private void requireOpen() {
        if (session.state() == SyncSession.State.CLOSED) {
            throw new IllegalStateException(
                    "the session is closed" + (closedBy == null ? "" : ": " + closedBy.message()));
        }
    }

    /** Returns a promise that resolves once the document and the server have the same events. */
    @JSExport
    public JSPromise<Object> synced(JSObject options) {
        return JsPromises.<SyncClient.SyncReport>start(options, pending.untilClosed(outcome -> {
            requireOpen();
            document.whenSynced(Outcome.then(TextStore.releasing(() -> told |= !AbortOption.aborted(options)
                    && endedBy == null && (isReadOnly() || session.state() == SyncSession.State.CLOSED), outcome),
                    outcome::succeeded));
        }), report -> Js.undefined());
    }

    /** For Java programs: calls it without options. */
    public JSPromise<Object> synced() {
        return synced(Js.undefined());
    }

    private StoredDocument<?> storedText() {
        if (store == null) {
            throw new IllegalStateException("the document was opened without a store");
        }
        return store.text;
    }

    /** Returns a promise that resolves once the store on this device has all edits. */
    @JSExport
    public JSPromise<Object> stored(JSObject options) {
        return JsPromises.<Boolean>start(options, outcome -> storedText().whenStored(outcome), done -> Js.undefined());
    }

    /** Returns whether there are edits that the server has not acknowledged. */
    @JSExport
    @JSProperty
    public boolean isDirty() {
        return document.isDirty();
    }

    @JSExport
    @JSProperty
    public boolean isReadOnly() {
        return !document.allowsEdits();
    }

    /** Adds a listener, and returns a function that removes it. */
    @JSExport
    public JSObject onReadOnlyChanged(JSObject listener) {
        return JsListeners.unsubscribe(readOnlyListeners.add(JsListeners.ofFlag(listener)));
    }

    /** Returns the texts that the store keeps because they can never be sent as edits. */
    @JSExport
    @JSProperty
    public JSObject getUnsentTexts() {
        return Js.out(store == null ? List.of() : store.text.unsentTexts());
    }

    /** Deletes the texts of {@link #getUnsentTexts}. */
    @JSExport
    public JSPromise<Object> discardUnsentTexts() {
        return JsPromises.<Boolean>start(Js.undefined(), outcome -> {
            requireOpen();
            storedText().discardUnsentTexts(outcome);
        }, done -> Js.undefined());
    }

    /** Closes the connection until {@link #connect} is called. */
    @JSExport
    public void disconnect() {
        if (session.state() != SyncSession.State.CLOSED) {
            session.stop();
        }
    }

    @JSExport
    public void connect() {
        requireOpen();
        session.start();
    }

    /** Stores and sends pending edits, for at most {@value #CLOSE_MILLIS} ms, and closes the session. Rejects if edits are lost. */
    @JSExport
    public JSPromise<Object> close(JSObject options) {
        return JsPromises.<Boolean>start(Js.undefined(),
                outcome -> endWhenSynced(TextStore.isSet(options, "discard"), outcome), done -> Js.undefined());
    }

    /* Returns why edits would be lost now, or null. */
    private @Nullable Failure loss() {
        if (store != null) {
            return released ? null : store.text.loss();
        }
        return document.isDirty()
                ? Failure.permanent(0,
                        "document " + name + " was closed with edits that the service has not acknowledged")
                : null;
    }

    private void endWhenSynced(boolean discard, Outcome<Boolean> outcome) {
        Closing closing = new Closing(outcome);
        told |= discard;
        if (!discard
                && (session.state() == SyncSession.State.CONNECTING || session.state() == SyncSession.State.ONLINE)) {
            document.whenSynced(DeviceStore.always(closing::finish));
        } else if (store == null) {
            closing.finish();
        } else {
            store.text.whenStored(DeviceStore.always(closing::finish));
        }
    }

    /** A call of {@link #close}. It ends when another process can use the store, or when the time is over. */
    private final class Closing {
        private final Outcome<Boolean> outcome;
        private final Subscription timeout;
        private @Nullable Failure loss;
        private boolean finished;
        private boolean answered;

        Closing(Outcome<Boolean> outcome) {
            this.outcome = outcome;
            timeout = timers.schedule(CLOSE_MILLIS, () -> {
                finish();
                answer();
            });
        }

        void finish() {
            if (finished) {
                return;
            }
            finished = true;
            loss = told ? null : loss();
            told = true;
            end();
            if (store == null) {
                answer();
            } else {
                store.whenReleased(this::answer);
            }
        }

        private void answer() {
            if (answered) {
                return;
            }
            answered = true;
            timeout.cancel();
            if (loss == null) {
                outcome.succeeded(true);
            } else {
                outcome.failed(loss);
            }
        }
    }

    /** Closes the session immediately. */
    void end() {
        question.cancel();
        end(Failure.permanent(0, "the session of document " + name + " was closed"));
    }

    private void end(Failure closed) {
        endedBy = closed;
        pending.fail(closed);
        session.dispose(closed);
        release();
    }

    /** Sets an ephemeral value, or removes it if the value is {@code undefined}. */
    @JSExport
    public void setPresence(JSObject namespace, JSObject key, JSObject value) {
        String space = Js.text(namespace, "namespace");
        String name = Js.text(key, "key");
        if (Js.absent(value)) {
            session.remove(space, name);
        } else {
            session.set(space, name, Js.value(value, "value"));
        }
    }

    /** Returns the current ephemeral values of a namespace by key. */
    @JSExport
    public JSObject presence(JSObject namespace) {
        JsonObject.Builder values = JsonObject.builder();
        presence.getAll(Js.text(namespace, "namespace")).forEach((key, entry) -> {
            @Nullable
            JsonValue value = entry.value();
            if (value != null) {
                values.put(key, value);
            }
        });
        return Js.out(values.build());
    }

    /**
     * Registers a listener.
     *
     * @return a function that removes it
     */
    @JSExport
    public JSObject on(JSObject event, JSObject listener) {
        return listeners.add(event, listener, target -> {
            targets.add(target);
            return () -> targets.remove(target);
        });
    }

    /** Removes a listener that was added with {@link #on}. */
    @JSExport
    public void off(JSObject event, JSObject listener) {
        listeners.remove(event, listener);
    }
}
