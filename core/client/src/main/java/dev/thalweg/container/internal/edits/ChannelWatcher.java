package dev.thalweg.container.internal.edits;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;

/** What a {@link Channel} asks and tells the layer that finds late edits and returns unsaved work. */
public interface ChannelWatcher {
    /** Returns the marks of a new edit, given those that its DDS proposes. */
    JsonObject marks(Channel channel, ChannelOperation operation, JsonObject proposed);

    /** Called when a channel gets its first pending edit. */
    void edited(Channel channel);

    /** Called for an edit that a store has marked as late. */
    void restoredLate();

    /** Called before a channel processes an operation of another client. */
    void receiving(Channel channel);

    /** Called after that. */
    void received(Channel channel);

    /** Called for an operation that is not applied, because this program lacks its DDS. */
    void skipping(Channel channel, JsonValue contents, OperationContext context);

    /** Called before a DDS applies an operation that is not pending in it. */
    void applying(Channel channel, SharedObject<?, ?> object, JsonValue contents, OperationContext context);

    /** Called after a DDS has applied any operation. */
    void applied(Channel channel, SharedObject<?, ?> object);
}
