package dev.thalweg.container.internal.replica;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.Creation;
import dev.thalweg.container.internal.Loader;
import dev.thalweg.container.internal.Unconnected;
import dev.thalweg.container.internal.edits.EditTooLarge;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.format.OutboundMessage;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Ids;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A document without a connection, which makes one edit that only a {@link ContainerReplica} in the same state applies. */
public final class SimulatedEdit implements Ids {
    /* It differs from that of replicas, which would take the edits of trees for their own. */
    private static final String SESSION = "d7af7000-0000-4000-8000-000000000000";

    private final ContainerRuntime container;
    private int minimum;
    private @Nullable String nextId;

    /** Loads a document in the state of a summary. */
    public SimulatedEdit(ChannelTypes types, String documentId, StoredSummary summary) throws ProtocolException {
        Unconnected surroundings = new Unconnected(documentId);
        container = Loader.read(new ContainerServices(surroundings, surroundings, this, types,
                ContainerOptions.DEFAULT, ContainerServices.WRITER), ContainerSchema.builder().build(), summary);
        minimum = SummaryBase.protocol(summary).minimumSequenceNumber();
        container.begin(surroundings, SummaryBase.of(summary), minimum, List.of(), null);
        for (SequencedMessage message : SummaryBase.logTail(summary)) {
            if (message.sequenceNumber() == container.sequenceNumber() + 1) {
                apply(message);
            }
        }
    }

    /** Applies the next message of the log. Call it only before the edit. */
    public void apply(SequencedMessage message) {
        container.deltas.receive(List.of(message));
        minimum = message.minimumSequenceNumber();
    }

    /** Returns the state, which accepts edits. */
    public ContainerRuntime container() {
        return container;
    }

    /** Chooses the id of the next channel or data store that is created. */
    public void nextId(String id) {
        nextId = id;
        container.stores.channelIds.endSeries();
    }

    @Override
    public String uuid() {
        String id = nextId;
        nextId = null;
        return id == null ? SESSION : id;
    }

    @Override
    public double fraction() {
        return 0;
    }

    /**
     * Makes the edit, and returns it as the next message of the document.
     *
     * @param later a later state. The data stores that the edit has added get the aliases that they have there
     * @throws EditTooLarge if it is larger than a transaction may be
     */
    public SequencedMessage edit(Runnable edits, Container later) {
        List<PendingOp> operations = new ArrayList<>(container.submissions.collect(edits));
        ContainerRuntime.of(later).stores.aliases().forEach((alias, id) -> {
            if (!container.stores.aliases().containsKey(alias) && container.stores.all().containsKey(id)) {
                operations.add(new PendingOp.Alias(container.stores, alias, id, Creation.envelope("alias",
                        JsonObject.builder().put("internalId", id).put("alias", alias).build())));
            }
        });
        OutboundMessage message = OutboundMessage.grouped(operations, null);
        int point = container.sequenceNumber();
        return new SequencedMessage("draft", point + 1, minimum, 1, point, message.type(), message.contents(),
                message.metadata(), null, null, 0);
    }
}
