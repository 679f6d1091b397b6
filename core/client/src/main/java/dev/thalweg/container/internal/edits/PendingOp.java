package dev.thalweg.container.internal.edits;

import dev.thalweg.container.internal.format.EditMarks;
import dev.thalweg.container.internal.format.OutboundMessage;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonObject;
import org.jspecify.annotations.Nullable;

/** An operation that this container has submitted and that is not acknowledged yet. */
public sealed interface PendingOp extends OutboundMessage.Operation {
    /** The part of the container that submitted an operation. */
    interface Owner {
        /** Called when the operation has been sequenced. It is the oldest pending one. */
        void acknowledge(PendingOp operation, OperationContext context);

        /** Submits the operation again, or drops it. */
        void resubmit(PendingOp operation);

        /** Rolls the operation back. It is the newest pending one. */
        void rollback(PendingOp operation);
    }

    /** Returns the part that submitted the operation. */
    Owner owner();

    /** Returns the envelope without encoding anything. Its positions may be outdated. */
    default String knownText() {
        return text();
    }

    /** Returns whether it is no edit of the application, which therefore does not receive it if it cannot be sent. */
    default boolean automatic() {
        return this instanceof Allocate || this instanceof Edit edit && edit.operation().automatic()
                || this instanceof Alias || this instanceof AttachStore attach && attach.store().addsPart
                || this instanceof Stored stored && stored.operation().automatic;
    }

    /**
     * An operation of a DDS.
     *
     * @param knownText the envelope, or an earlier one if the edit is lazy
     * @param undoes    see {@link dev.thalweg.dds.internal.EditContext#undoes}
     * @param lazy      whether the edit is only encoded when its text is needed
     * @param marks     what {@code knownText} lacks
     */
    record Edit(Channel owner, ChannelOperation operation, String knownText, int undoes, boolean lazy, EditMarks marks)
            implements
                PendingOp {
        @Override
        public String text() {
            return marks.addTo(lazy ? owner.envelope(operation.toJson()) : knownText);
        }

        /** Returns the edit with another operation and its envelope. */
        public Edit with(ChannelOperation other, String text) {
            return new Edit(owner, other, text, undoes, false, marks);
        }
    }

    /** The creation of a channel. */
    record Attach(DataStores owner, DataStore store, Channel channel, String text) implements PendingOp {}

    /** The creation of a data store. */
    record AttachStore(DataStores owner, DataStore store, String text) implements PendingOp {}

    /** The assignment of an alias to a data store. It has no effect until it is sequenced. */
    record Alias(DataStores owner, String alias, String storeId, String text) implements PendingOp {}

    /** An allocation of compressed ids. */
    record Allocate(Owner owner, String text) implements PendingOp {}

    /** The addition of a blob to the document. */
    record AttachBlob(AttachmentBlobs owner, String localId, String storageId) implements PendingOp {
        @Override
        public String text() {
            return "{\"type\":\"blobAttach\"}";
        }

        @Override
        public JsonObject metadata() {
            return JsonObject.builder().put("localId", localId).put("blobId", storageId).build();
        }
    }

    /** An operation in a store that has no effect until it is sequenced. */
    record Stored(Owner owner, StoredOperation operation) implements PendingOp {
        @Override
        public String text() {
            return operation.text;
        }

        @Override
        public @Nullable JsonObject metadata() {
            return operation.metadata;
        }
    }

    /**
     * An operation of a container that this one replaces. Its effect is visible when it has been sequenced.
     *
     * @param edit the original operation
     */
    record Repeated(Owner owner, PendingOp edit) implements PendingOp {
        @Override
        public String text() {
            return edit.text();
        }
    }

    /** Returns the edit that an operation is or repeats, or null. */
    static @Nullable Edit editOf(PendingOp operation) {
        return operation instanceof Repeated repeated ? editOf(repeated.edit())
                : operation instanceof Edit edit ? edit : null;
    }

    /** Returns the path of what it edits or creates. */
    default String path() {
        return switch (this) {
            case Edit change -> change.owner().path();
            case Attach attach -> attach.channel().path();
            case AttachStore attach -> "/" + attach.store().id();
            case Alias alias -> "/" + alias.storeId();
            case Allocate ignored -> "/";
            case AttachBlob blob -> Handle.blob(blob.localId()).path();
            case Stored stored -> stored.operation().path();
            case Repeated repeated -> repeated.edit().path();
        };
    }
}
