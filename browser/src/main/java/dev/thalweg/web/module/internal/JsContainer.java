package dev.thalweg.web.module.internal;

import dev.thalweg.container.AttachState;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.Resolved;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.connection.ServiceAudience;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.presence.internal.Presence;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.web.module.internal.dds.JsChannel;
import dev.thalweg.web.module.internal.dds.JsTypedStructure;
import dev.thalweg.web.module.internal.dds.JsUndo;
import dev.thalweg.web.module.internal.dds.Structures;
import dev.thalweg.web.module.internal.js.AbortOption;
import dev.thalweg.web.module.internal.js.Bytes;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsEdits;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.js.JsPromises;
import dev.thalweg.web.module.internal.js.PendingPromises;
import dev.thalweg.web.module.internal.js.Plain;
import dev.thalweg.web.module.internal.local.TextStore;
import dev.thalweg.web.module.internal.store.JsStore;
import dev.thalweg.web.module.internal.store.TabRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;
import org.teavm.jso.core.JSPromise;

/** The JavaScript class {@code Container}: a document and its connection to the service. */
/*
 * Outcomes of edits that are pending when a document is closed are values with the status `unknown`. All other promises
 * reject then, also those of operations that do not report it, such as reading a blob.
 */
@JSClass(name = "Container")
public class JsContainer {
    static final double CLOSE_MILLIS = 5_000;
    private static final String CHANGED = "changed";

    public final PendingWrites writes;
    final UnsentWork unsent;
    public final RunningUploads uploads = new RunningUploads();
    public @Nullable JsStore store;
    /** Null if the container only shows returned work. */
    @Nullable
    JsClient client;
    /** Null unless the client has opened it with {@code open} or its relatives. */
    @Nullable
    DocumentUser user;
    /** Null unless the tab keeps its work. */
    @Nullable
    TabRecord tab;
    /** Ends the question before leaving. */
    Subscription question = () -> {};
    private final Container container;
    private final Platform platform;
    /* Each data structure has one JavaScript object, so that references can be compared. */
    private final Map<SharedObject<?, ?>, JsChannel<?>> channels = new HashMap<>();
    private final Map<String, JsTypedStructure> typed;
    private final Map<String, Object> views = new HashMap<>();
    private final JsListeners listeners = new JsListeners();
    private final PendingPromises pending = new PendingPromises();
    private final DocumentChanges changes;
    private final DocumentUndo undo = new DocumentUndo();
    /* Whether the application has closed the container, or has received one that replaces it. */
    boolean left;
    private int typingInterval;
    private boolean followed;
    private boolean offline;
    private @Nullable JsAudience audience;
    private @Nullable JsPresence presence;

    /** @param typed the typed initial objects by key */
    JsContainer(Container container, Platform platform, Map<String, JsTypedStructure> typed) {
        this.container = container;
        this.platform = platform;
        this.typed = typed;
        ContainerRuntime.of(container).collectReturnedWork();
        writes = new PendingWrites(container);
        changes = new DocumentChanges(platform.timers());
        unsent = new UnsentWork(this, container);
        EditHooks.install(this, ContainerRuntime.of(container));
        StructureRights.install(this, ContainerRuntime.of(container));
        Subscription _ = container.subscribe(event -> {
            if (event instanceof ContainerEvent.Closed closed) {
                pending.fail(closed.failure());
                changes.end(Errors.of(closed.failure()));
            }
            unsent.on(event);
        });
    }

    /**
     * Starts to record the edits of all data structures for {@link #undo}.
     *
     * @param withEditors whether the editors of strings use the same steps
     */
    JsContainer recordingEdits(boolean withEditors) {
        undo.start(this, withEditors);
        // The others cannot be edited before they have a JavaScript object.
        channels.values().forEach(undo::track);
        return this;
    }

    void setTypingInterval(int millis) {
        typingInterval = millis;
        TypingInterval.apply(container, millis);
    }

    public Container container() {
        return container;
    }

    @JSExport
    public JSPromise<Object> attach(JSObject options) {
        return this.<String>start(options, container::attach, Js::out);
    }

    /** For Java programs: calls it without options. */
    public JSPromise<Object> attach() {
        return attach(Js.undefined());
    }

    @JSExport
    @JSProperty
    public String getAttachState() {
        return switch (container.attachState()) {
            case DETACHED -> "detached";
            case ATTACHING -> "attaching";
            case ATTACHED -> "attached";
        };
    }

    @JSExport
    @JSProperty
    public JSObject getId() {
        return Js.out(container.attachState() == AttachState.ATTACHED ? container.documentId() : null);
    }

    @JSExport
    @JSProperty
    public JSObject getInitialObjects() {
        JSObject objects = Js.object();
        container.initialObjects().forEach((key, object) -> Js.define(objects, key, initial(key, object)));
        return objects;
    }

    @JSExport
    public Object create(JSObject type) {
        return channel(container.create(Structures.find(type)));
    }

    @JSExport
    public JSObject addStore(JSObject packagePath, JSObject schema) {
        Handle handle = container.addStore(Js.texts(packagePath, "packagePath"),
                Structures.schema(schema).structures());
        return Js.out(handle.toJson());
    }

    @JSExport
    public Object resolve(JSObject handle) {
        Resolved found = container.resolve(Structures.handle(handle));
        return found instanceof Resolved.Structure structure ? structure(channel(structure.object()))
                : Js.out(ContainerEvents.describe(found));
    }

    @JSExport
    public JSPromise<Object> uploadBlob(JSObject bytes, JSObject options) {
        Consumer<Outcome<Handle>> upload = pending.untilClosed(writes.<Handle>whilePermitted(
                outcome -> container.uploadBlob(Bytes.in(bytes, "bytes"),
                        unsent.listeners.rejections.awaiting(outcome)),
                late -> {}));
        return JsPromises.<Handle>start(options, outcome -> uploads.run(upload, outcome),
                handle -> Js.out(handle.toJson()));
    }

    @JSExport
    @JSProperty
    public boolean isUploading() {
        return uploads.any();
    }

    /** Adds a listener, and returns a function that removes it. */
    @JSExport
    public JSObject onUploadingChanged(JSObject listener) {
        return JsListeners.unsubscribe(uploads.listeners.add(JsListeners.ofFlag(listener)));
    }

    /** For Java programs: calls it without options. */
    public JSPromise<Object> uploadBlob(JSObject bytes) {
        return uploadBlob(bytes, Js.undefined());
    }

    @JSExport
    public JSPromise<Object> readBlob(JSObject handle, JSObject options) {
        return this.<byte[]>start(options, outcome -> container.readBlob(Structures.handle(handle), outcome),
                Bytes::out);
    }

    /** For Java programs: calls it without options. */
    public JSPromise<Object> readBlob(JSObject handle) {
        return readBlob(handle, Js.undefined());
    }

    @JSExport
    @JSProperty
    public String getConnectionState() {
        return ContainerEvents.state(container.connectionState());
    }

    @JSExport
    @JSProperty
    public JSObject getClientId() {
        return Js.out(container.clientId());
    }

    @JSExport
    public void connect() {
        container.connect();
        offline = false;
    }

    @JSExport
    public void disconnect() {
        container.disconnect();
        offline = true;
    }

    /** Sends pending edits, for at most {@value #CLOSE_MILLIS} ms, and closes the document. Rejects if edits are lost. */
    @JSExport
    public JSPromise<Object> close(JSObject options) {
        return JsPromises.<Boolean>start(Js.undefined(), outcome -> {
            if (TextStore.isSet(options, "discard")) {
                finish(DeviceStore.always(() -> outcome.succeeded(true)));
            } else {
                awaitEdits(() -> finish(outcome));
            }
        }, done -> Js.undefined());
    }

    private void finish(Outcome<Boolean> outcome) {
        Failure loss = left || store != null ? null : loss();
        if (tab != null) {
            tab.end(true);
        }
        end();
        left = true;
        if (store != null) {
            store.whenClosed(container, outcome);
        } else if (loss != null) {
            outcome.failed(loss);
        } else {
            outcome.succeeded(true);
        }
    }

    /** See {@link UnsentWork#loss}. */
    @Nullable
    Failure loss() {
        return unsent.loss();
    }

    /** Runs a task when closing need not wait for pending edits any longer. */
    void awaitEdits(Runnable finish) {
        if (offline) {
            finish.run();
        } else {
            writes.awaitEdits(platform.timers(), CLOSE_MILLIS, finish);
        }
    }

    /** Closes the document immediately. */
    void end() {
        question.cancel();
        if (tab != null) {
            tab.end(false);
        }
        if (!container.disposed()) {
            left = true;
            pending.fail(Failure.permanent(0, "document " + container.documentId() + " was closed"));
            changes.end(Js.undefined());
            container.dispose();
        }
    }

    @JSExport
    @JSProperty
    public boolean isDisposed() {
        return container.disposed();
    }

    @JSExport
    @JSProperty
    public boolean isReadOnly() {
        return container.readOnly();
    }

    @JSExport
    @JSProperty
    public boolean isLocked() {
        return container.locked();
    }

    @JSExport
    @JSProperty
    public JSObject getUser() {
        return Js.out(container.user());
    }

    @JSExport
    public boolean canEdit(JSObject part) {
        return container.canEdit(Js.text(part, "part"));
    }

    @JSExport
    public boolean canSuggest(JSObject part) {
        return container.canSuggest(Js.text(part, "part"));
    }

    /** Adds a listener, and returns a function that removes it. */
    @JSExport
    public JSObject onRejectedEdit(JSObject listener) {
        return unsent.listeners.onRejected(listener);
    }

    @JSExport
    public JSObject onDeferredEdit(JSObject listener) {
        return unsent.listeners.onDeferred(listener);
    }

    /** Adds a listener, and returns a function that removes it. */
    @JSExport
    public JSObject onReadOnlyChanged(JSObject listener) {
        return JsListeners.unsubscribe(container.onReadOnlyChanged(JsListeners.ofFlag(listener)));
    }

    @JSExport
    @JSProperty
    public boolean isDirty() {
        return container.dirty() || (store != null && store.hasRefusedBlob());
    }

    @JSExport
    @JSProperty
    public int getSequenceNumber() {
        return container.sequenceNumber();
    }

    @JSExport
    @JSProperty
    public JSObject getQuarantined() {
        Plain reasons = Plain.object();
        container.quarantined().forEach(reasons::put);
        return Js.out(reasons.build());
    }

    @JSExport
    public JSPromise<Object> connected(JSObject options) {
        return until(options, () -> container.connectionState() == ConnectionState.CONNECTED);
    }

    /** For Java programs: calls it without options. */
    public JSPromise<Object> connected() {
        return connected(Js.undefined());
    }

    @JSExport
    public JSPromise<Object> synced(JSObject options) {
        return JsPromises.hooked(this, "thalweg.synced", () -> whenSynced(options));
    }

    private JSPromise<Object> whenSynced(JSObject options) {
        return JsPromises.<Boolean>start(options, outcome -> pending.<Boolean>untilClosed(
                synced -> writes.whenSynced(options, unsent.listeners.rejections,
                        store == null ? synced : store.unlessBlobRefused(synced)))
                .accept(Outcome.then(TextStore.releasing(() -> unsent.pendingTold |= !AbortOption.aborted(options)
                        && (container.disposed() || container.readOnly()), outcome), outcome::succeeded)),
                done -> Js.undefined());
    }

    @JSExport
    public JSObject edit(JSObject edits) {
        return JsEdits.run(edits, container::runTransaction);
    }

    @JSExport
    public JSObject editWithoutUndo(JSObject edits) {
        return JsEdits.run(edits, container::editWithoutUndo);
    }

    @JSExport
    public void beginUndoStep() {
        undo.require().beginUndoStep();
    }

    @JSExport
    public void endUndoStep() {
        undo.require().endUndoStep();
    }

    @JSExport
    @JSProperty
    public boolean isCanUndo() {
        return undo.manager != null && undo.manager.canUndo();
    }

    @JSExport
    @JSProperty
    public boolean isCanRedo() {
        return undo.manager != null && undo.manager.canRedo();
    }

    /** Undoes the latest step, and returns whether anything was undone. */
    @JSExport
    public boolean undo() {
        return undo.step(false);
    }

    @JSExport
    public boolean redo() {
        return undo.step(true);
    }

    @JSExport
    @JSProperty
    public JSObject getUndoOutcome() {
        return JsUndo.describe(undo.outcome);
    }

    @JSExport
    public JSPromise<Object> summarize(JSObject options) {
        return this.<SummaryReport>start(options, container::summarize,
                report -> Js.out(Plain.object().put("handle", report.handle())
                        .put("sequenceNumber", report.sequenceNumber()).build()));
    }

    /** For Java programs: calls it without options. */
    public JSPromise<Object> summarize() {
        return summarize(Js.undefined());
    }

    @JSExport
    public void signal(JSObject type, JSObject content, JSObject targetClientId) {
        String target = Js.optionalText(targetClientId, "targetClientId");
        if (target == null) {
            container.signal(Js.text(type, "type"), Js.value(content, "content"));
        } else {
            container.signal(Js.text(type, "type"), Js.value(content, "content"), target);
        }
    }

    @JSExport
    public void propose(JSObject key, JSObject value) {
        container.propose(Js.text(key, "key"), Js.value(value, "value"));
    }

    @JSExport
    public JSObject accepted(JSObject key) {
        return Js.out(container.quorum().value(Js.text(key, "key")));
    }

    @JSExport
    @JSProperty
    public Object getAudience() {
        JsAudience existing = audience;
        if (existing == null) {
            existing = new JsAudience(ServiceAudience.of(container));
            audience = existing;
        }
        return existing;
    }

    @JSExport
    @JSProperty
    public Object getPresence() {
        JsPresence existing = presence;
        if (existing == null) {
            existing = new JsPresence(Presence.of(container, platform.timers(), platform.ids()),
                    ServiceAudience.of(container));
            presence = existing;
        }
        return existing;
    }

    /** Continues in a new container if this one cannot continue. */
    @JSExport
    public void replaceWhenOutdated(JSObject listener) {
        JSObject function = Js.function(listener, "listener");
        container.replaceWhenOutdated(replacement -> {
            JsContainer next = sibling(replacement.container());
            JsStore.assign(store, next, JsStore.tenant(this));
            if (client != null) {
                WorkHooks.install(client, next);
            }
            next.unsent.listeners = unsent.listeners;
            next.setTypingInterval(typingInterval);
            next.user = user;
            next.tab = tab == null ? null : tab.continueIn(replacement.container());
            question.cancel();
            left = true;
            next.offline = offline && replacement.container().connectionState() == ConnectionState.DISCONNECTED;
            JSObject event = Js.object();
            Js.define(event, "container", undo.manager == null ? next : next.recordingEdits(undo.withEditors));
            Js.define(event, "unsentEdits", JsStore.edits(replacement.unsent()));
            Js.define(event, "cause", Js.out(ContainerEvents.cause(replacement)));
            try {
                JsStore.call(function, event);
            } finally {
                if (store == null) {
                    unsent.listeners.add(replacement.unsent(), 0, true);
                }
            }
        });
    }

    @JSExport
    @JSProperty
    public JSObject getUnsentEdits() {
        return JsStore.edits(container.unsentEdits());
    }

    @JSExport
    public JSPromise<Object> stored(JSObject options) {
        return JsPromises.<Boolean>start(options, done -> JsStore.require(store).whenStored(done),
                done -> Js.undefined());
    }

    @JSExport
    public void onUnsentEdit(JSObject listener) {
        unsent.onUnsentEdit(listener);
    }

    @JSExport
    public void onUnsentWork(JSObject listener) {
        JsStore.require(store).onUnsentWork(listener, this::sibling);
    }

    @JSExport
    public void onReturnedWork(JSObject listener) {
        unsent.listeners.returned.listen(this, present(), listener);
    }

    /** Adds a listener, and returns a function that removes it. */
    @JSExport
    public JSObject watchReturnedWork(JSObject listener) {
        return unsent.listeners.returned.watch(this, present(), listener);
    }

    private Container present() {
        return store == null ? container : store.container();
    }

    JsContainer sibling(Container other) {
        return other == container ? this : new JsContainer(other, platform, typed);
    }

    @JSExport
    public JSPromise<Object> discardPending() {
        return JsPromises.<Boolean>start(Js.undefined(), unsent::discard, done -> Js.undefined());
    }

    @JSExport
    public void onStoreFailure(JSObject listener) {
        JsStore.require(store).onFailure(listener);
    }

    /**
     * Registers a listener.
     *
     * @return a function that removes it
     */
    @JSExport
    public JSObject on(JSObject event, JSObject listener) {
        return listeners.add(event, listener, target -> {
            Subscription events = container.subscribe(happened -> ContainerEvents.dispatch(happened, target));
            if (!target.accepts(CHANGED)) {
                return events;
            }
            Subscription changed = following().subscribe(any -> target.dispatch(Plain.event(CHANGED).build()));
            return () -> {
                events.cancel();
                changed.cancel();
            };
        });
    }

    /** Removes a listener that was added with {@link #on}. */
    @JSExport
    public void off(JSObject event, JSObject listener) {
        listeners.remove(event, listener);
    }

    /** Returns an async iterator over the initial objects, which continues after each change. */
    @JSExport
    public JSObject changes(JSObject options) {
        if (container.disposed()) {
            throw new IllegalStateException("the container is closed");
        }
        return following().iterate(options, this::getInitialObjects);
    }

    /* Data structures that this program has not accessed cannot change what it shows. */
    private DocumentChanges following() {
        if (!followed) {
            var _ = getInitialObjects();
            followed = true;
            channels.keySet().forEach(changes::follow);
        }
        return changes;
    }

    private Object initial(String key, SharedObject<?, ?> object) {
        JsTypedStructure shape = typed.get(key);
        return shape == null ? channel(object) : views.computeIfAbsent(key, name -> shape.over(channel(object)));
    }

    /** Returns the JavaScript object of a data structure. */
    JsChannel<?> channel(SharedObject<?, ?> object) {
        JsChannel<?> existing = channels.get(object);
        if (existing == null) {
            existing = Structures.wrap(this, object);
            channels.put(object, existing);
            undo.track(existing);
            if (followed) {
                changes.follow(object);
            }
        }
        return existing;
    }

    private <T> JSPromise<Object> start(JSObject options, Consumer<Outcome<T>> call, Function<T, Object> convert) {
        return JsPromises.start(options, pending.untilClosed(call), convert);
    }

    private JSPromise<Object> until(JSObject options, BooleanSupplier met) {
        return this.<Boolean>start(options, outcome -> writes.until(met, outcome), done -> Js.undefined());
    }

    @JSBody(params = "object", script = "return { kind: 'structure', object: object };")
    private static native JSObject structure(Object object);
}
