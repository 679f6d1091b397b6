package dev.thalweg.container.internal.edits;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A data store: a group of channels with a common id. Its purpose is defined by the programs that use it. */
public final class DataStore {
    /** Whether this client has created it for a missing initial object, without an edit of the application. */
    public boolean addsPart;
    private final String id;
    private final Map<String, Channel> channels = new LinkedHashMap<>();
    private String component;
    private int changedAt;
    private int unsupportedChangeAt;

    /**
     * Creates a data store without channels.
     *
     * @param component the content of its {@code .component}
     * @param createdAt the sequence number at which it was added to the document, or -1 if other clients cannot see it
     *                  yet
     */
    public DataStore(String id, String component, int createdAt) {
        this.id = id;
        this.component = component;
        this.changedAt = createdAt;
    }

    public String id() {
        return id;
    }

    /** Returns the channels by id, in the order in which they were added. */
    public Map<String, Channel> channels() {
        return channels;
    }

    public @Nullable Channel channel(String channelId) {
        return channels.get(channelId);
    }

    public void add(Channel channel) {
        channels.put(channel.id(), channel);
    }

    void remove(Channel channel) {
        // A channel of another client may have taken its place.
        if (channels.get(channel.id()) == channel) {
            channels.remove(channel.id());
        }
    }

    /** Returns the content of its {@code .component}. */
    public String component() {
        return component;
    }

    /** Returns the sequence number at which its {@code .component} was last changed. */
    public int changedAt() {
        return changedAt;
    }

    /** Returns whether other clients can see the data store. */
    public boolean attached() {
        return changedAt >= 0;
    }

    /** Sets the sequence number at which the data store and its channels were added to the document. */
    void attachedAt(int sequenceNumber) {
        changedAt = sequenceNumber;
        for (Channel channel : channels.values()) {
            if (channel.attachedAt() < 0 && channel.withStore()) {
                channel.attachedAt(sequenceNumber);
            }
        }
    }

    /** Records an operation that changed something this program does not support. */
    void unsupportedChange(int sequenceNumber) {
        unsupportedChangeAt = sequenceNumber;
    }

    /** Returns the sequence number of the last such operation, or 0 if there was none. */
    public int unsupportedChangeAt() {
        return unsupportedChangeAt;
    }

    /** Marks the data store as a root after it has got an alias. Fluid's garbage collection never deletes roots. */
    void makeRoot(int sequenceNumber) {
        try {
            if (JsonValue.parse(component) instanceof JsonObject object) {
                component = object.with("isRootDataStore", JsonValue.of(true)).toJson();
                changedAt = sequenceNumber;
            }
        } catch (ProtocolException e) {
            // An unreadable component is kept unchanged.
        }
    }
}
