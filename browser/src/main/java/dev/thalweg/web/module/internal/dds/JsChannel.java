package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Subscription;
import dev.thalweg.undo.UndoRedoStackManager;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.PendingWrites;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListeners;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/**
 * The JavaScript class {@code SharedObject}: the base class of all data structures.
 *
 * @param <E> the type of its events
 */
@JSClass(name = "SharedObject")
public abstract class JsChannel<E extends ChannelEvent> {
    private final JsContainer container;
    private final SharedObject<?, E> object;
    private final JsListeners listeners = new JsListeners();

    public JsChannel(JsContainer container, SharedObject<?, E> object) {
        this.container = container;
        this.object = object;
    }

    /** Converts an event to a plain JavaScript object. */
    public abstract JsonObject describe(E event);

    /** Returns the data structure that this object wraps. */
    public SharedObject<?, E> object() {
        return object;
    }

    /** Starts to record edits for an undo that covers the whole document, or returns null if they cannot be undone. */
    public @Nullable Subscription trackInDocument(UndoRedoStackManager manager) {
        return Structures.track(manager, object);
    }

    final PendingWrites writes() {
        return container.writes;
    }

    /** Returns the id of the data structure within its data store. */
    @JSExport
    @JSProperty
    public String getId() {
        return object.id();
    }

    /** Returns a reference that can be stored in a value. */
    @JSExport
    @JSProperty
    public JSObject getHandle() {
        return Js.out(container.container().handle(object).toJson());
    }

    /** Returns the number of unacknowledged local operations. */
    @JSExport
    @JSProperty
    public int getPendingCount() {
        return container.container().pendingCount(object);
    }

    /**
     * Registers a listener.
     *
     * @return a function that removes it
     */
    @JSExport
    public JSObject on(JSObject event, JSObject listener) {
        return listeners.add(event, listener,
                target -> object.subscribe(happened -> target.dispatch(describe(happened))));
    }

    /** Removes a listener that was added with {@link #on}. */
    @JSExport
    public void off(JSObject event, JSObject listener) {
        listeners.remove(event, listener);
    }
}
