package dev.thalweg.dds;

import dev.thalweg.dds.internal.AbstractChannel;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.Kernel;
import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.EventSource;
import dev.thalweg.platform.Subscription;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The base class of DDS handles. Applications use the methods of the DDS, {@link #id}, {@link #type}, {@link
 * #subscribe} and {@link #snapshot}. Like the container, a handle must be used from one thread.
 *
 * <p>Implementations of a DDS can override {@link #connectionChanged}, {@link #memberLeft} and {@link #attaching},
 * which the container calls.
 *
 * @param <O> the operations
 * @param <E> the events
 */
public abstract class SharedObject<O extends ChannelOperation, E extends ChannelEvent> extends AbstractChannel<O, E>
        implements
        EventSource<E> {
    private final String id;
    private final Kernel<O, E> kernel;
    private final Listeners<E> listeners = new Listeners<>();

    /** Creates the handle of a channel. */
    protected SharedObject(String id, Kernel<O, E> kernel) {
        super(kernel);
        this.id = id;
        this.kernel = kernel;
    }

    /** Returns the channel type. */
    @Override
    public abstract ChannelType<?> type();

    /** Returns the channel's id in its data store. */
    @Override
    public final String id() {
        return id;
    }

    /** Adds a listener for changes until the returned subscription is cancelled. */
    public final Subscription subscribe(Listener<? super E> listener) {
        return listeners.add(listener);
    }

    @Override
    public final Subscription listen(Consumer<? super E> listener) {
        return subscribe(listener::accept);
    }

    /** Returns the visible state in a canonical form. It is equal on all replicas when nothing is pending. */
    public final JsonValue snapshot() {
        return kernel.snapshot();
    }

    /** Called when the container connects or disconnects. Does nothing by default. */
    public void connectionChanged(boolean connected, @Nullable String clientId) {}

    /**
     * Called when a client has left the quorum, which no longer contains it. Does nothing by default. An override that
     * changes the summary must call {@link #changed}.
     */
    public void memberLeft(String clientId, int sequenceNumber) {}

    /** Called before the summary of a detached channel is uploaded. Does nothing by default. */
    public void attaching() {}

    /** Returns whether the channel has listeners. A DDS can omit the work for events that nobody receives. */
    protected final boolean hasListeners() {
        return !listeners.isEmpty();
    }

    /**
     * Called for each event before the listeners. Handles override it to complete pending results. Does nothing by
     * default.
     */
    protected void onEvent(E event) {}

    @Override
    protected final void notifyListeners(E event) {
        try {
            onEvent(event);
        } finally {
            listeners.tell(event);
        }
    }
}
