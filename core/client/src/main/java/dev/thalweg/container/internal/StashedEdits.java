package dev.thalweg.container.internal;

import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStore;
import dev.thalweg.container.internal.edits.DataStores;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.Objects;

/** Makes the pending operations of an earlier container pending in another one. */
public final class StashedEdits {
    private StashedEdits() {}

    /**
     * Applies and submits an edit, or the creation of a channel or data store. The container must show the state for
     * which it was made, and must resubmit it before it is sent.
     *
     * @return false if that is impossible
     */
    public static boolean apply(ContainerRuntime container, StoredOperation operation) {
        JsonObject envelope = operation.envelope();
        return apply(container, operation, envelope, StoredOperation.path(envelope));
    }

    /** Does the same with an envelope that has been parsed, and its path. */
    static boolean apply(ContainerRuntime container, StoredOperation operation, JsonObject envelope, String path) {
        String text = operation.text;
        Submissions submissions = container.submissions;
        DataStores stores = container.stores;
        JsonValue edit = StoredOperation.edit(envelope);
        try {
            if (edit != null) {
                Channel channel = stores.resolve(path);
                SharedObject<?, ?> object = channel == null || channel.quarantine() != null ? null : channel.object();
                if (channel == null || object == null) {
                    return false;
                }
                channel.reuse(edit, operation);
                return restore(object, edit, operation.undoes);
            }
            // The sequence number -1 marks what other clients cannot see yet.
            OperationContext unsequenced = new OperationContext(-1, -1, -1, "", container.quorum);
            int slash = path.indexOf('/', 1);
            if (slash < 0) {
                stores.attach(envelope.require("contents"), unsequenced);
                DataStore store = Objects.requireNonNull(stores.all().get(path.substring(1)));
                store.channels().values().forEach(Channel::attachWithStore);
                store.addsPart = operation.automatic;
                submissions.submit(new PendingOp.AttachStore(stores, store, text));
            } else {
                stores.process(envelope.require("contents"), unsequenced);
                Channel channel = Objects.requireNonNull(stores.resolve(path));
                submissions.submit(new PendingOp.Attach(stores,
                        Objects.requireNonNull(stores.all().get(channel.dataStoreId())), channel, text));
            }
            return true;
        } catch (ProtocolException | RuntimeException e) {
            return false;
        }
    }

    private static boolean restore(SharedObject<?, ?> object, JsonValue edit, int undoes) {
        boolean[] restored = {false};
        ChannelDriver.currentEdit(object).undoing(undoes, () -> {
            try {
                restored[0] = ChannelDriver.restore(object, edit);
            } catch (ProtocolException e) {
                throw new IllegalArgumentException(e.getMessage(), e);
            }
        });
        return restored[0];
    }
}
