package dev.thalweg.container.internal.versions;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStore;
import dev.thalweg.container.internal.format.DocumentFormat;
import dev.thalweg.container.internal.format.RootDirectory;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.container.internal.summary.SummaryWriter;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.IdCompressor;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Outcome;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.Blobs;
import dev.thalweg.storage.internal.CompressedSummary;
import java.util.LinkedHashMap;
import java.util.Map;

/** Converts a summary to the initial content of a new document. */
/*
 * Sequence numbers begin again in the new document, and its quorum is empty. A copied register with sequence number 900
 * would reject all writes until the new document has reached that number, and the task of a client that never leaves
 * would never be free. Therefore all clients leave first, and then all sequence numbers are set to 0.
 */
final class VersionCopy {
    private VersionCopy() {}

    /**
     * Lets all clients leave, and sets the sequence numbers to 0.
     *
     * @param container loaded from the summary and not used otherwise; it is changed
     * @throws ProtocolException if this program does not support a part whose sequence numbers must change, or that has
     *                           changed since the summary
     */
    static void restart(ContainerRuntime container, StoredSummary stored) throws ProtocolException {
        String refusal = container.writer.refusal(SummaryBase.of(stored));
        if (refusal != null) {
            throw new ProtocolException(refusal);
        }
        for (String clientId : container.quorum.clientIds()) {
            container.quorum.leave(clientId, container.sequenceNumber());
            container.stores.memberLeft(clientId, container.sequenceNumber());
        }
        for (DataStore store : container.stores.all().values()) {
            for (Channel channel : store.channels().values()) {
                restart(channel);
            }
        }
        container.parts.metadata.load(restarted(container.parts.metadata.value(), container.services.timers().now(),
                container.services.ids().uuid()));
    }

    /** Returns the content after {@link #restart}, in which attachment blobs are represented by their ids. */
    static SummaryNode.Tree write(ContainerRuntime container, StoredSummary stored) throws ProtocolException {
        Map<String, SummaryNode> entries = new LinkedHashMap<>(container.writer.create().entries());
        if (container.parts.blobs.changedAt() > 0) {
            entries.put(DocumentFormat.BLOBS, container.parts.blobs.write());
        }
        IdCompressor ids = container.parts.ids;
        if (ids != null && ids.changedAt() > 0) {
            entries.put(DocumentFormat.ID_COMPRESSOR, SummaryNode.Blob.of(ids.write()));
        }
        SummaryNode.Tree source = CompressedSummary.expand(stored.tree());
        SummaryNode deleted = SummaryWriter.deletedNodes(source);
        if (deleted != null) {
            entries.put(DocumentFormat.GC, SummaryWriter.collected(deleted));
        }
        source.entries().forEach((part, node) -> {
            boolean temporary = part.equals(DocumentFormat.RECENT_BATCHES) || part.equals(DocumentFormat.CHUNKS)
                    || part.equals(DocumentFormat.GC) || part.equals(CompressedSummary.MARKER)
                    || ProtocolState.ofService(part);
            if (!temporary) {
                entries.putIfAbsent(part, node);
            }
        });
        return new SummaryNode.Tree(entries);
    }

    private static void restart(Channel channel) throws ProtocolException {
        SharedObject<?, ?> object = channel.object();
        if (object != null && channel.quarantine() == null) {
            ChannelDriver.restart(object);
        } else if (!channel.id().equals(RootDirectory.CHANNEL_ID)) {
            throw new ProtocolException("channel " + channel.path() + " of type " + channel.attributes().type()
                    + " is not supported here" + channel.whyUnreadable());
        }
    }

    private static JsonObject restarted(JsonObject metadata, double now, String telemetryId) {
        JsonObject.Builder copy = JsonObject.builder();
        for (int i = 0; i < metadata.size(); i++) {
            String name = metadata.name(i);
            JsonValue value = metadata.value(i);
            switch (name) {
                case "summaryNumber" -> copy.put(name, 1);
                case "createContainerTimestamp" -> copy.put(name, Math.floor(now));
                case "telemetryDocumentId" -> copy.put(name, telemetryId);
                case "documentSchema" -> copy.put(name,
                        value instanceof JsonObject schema ? schema.with("refSeq", JsonValue.of(0)) : value);
                case "lastMessage" -> {}
                case "message" -> {
                    if (DocumentFormat.hasExplicitSchema(metadata)) {
                        copy.put(name, JsonObject.of("sequenceNumber", JsonValue.of(-1)));
                    }
                }
                default -> copy.put(name, value);
            }
        }
        return copy.build();
    }

    /** Reads the attachment blobs and adds their content. */
    static void addBlobs(SummaryNode.Tree tree, DocumentService source, Outcome<SummaryNode.Tree> outcome) {
        SummaryNode.Tree blobs = tree.tree(DocumentFormat.BLOBS);
        if (blobs == null) {
            outcome.succeeded(tree);
            return;
        }
        for (Map.Entry<String, SummaryNode> entry : blobs.entries().entrySet()) {
            if (entry.getValue() instanceof SummaryNode.Attachment attachment) {
                source.readBlob(attachment.id(), Outcome.then(outcome, bytes -> addBlobs(
                        with(tree, DocumentFormat.BLOBS,
                                with(blobs, entry.getKey(), new SummaryNode.Blob(Blobs.encode(bytes), true))),
                        source, outcome)));
                return;
            }
        }
        outcome.succeeded(tree);
    }

    private static SummaryNode.Tree with(SummaryNode.Tree tree, String name, SummaryNode node) {
        Map<String, SummaryNode> entries = new LinkedHashMap<>(tree.entries());
        entries.put(name, node);
        return new SummaryNode.Tree(entries);
    }
}
