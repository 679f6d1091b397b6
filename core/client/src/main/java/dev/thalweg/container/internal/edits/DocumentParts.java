package dev.thalweg.container.internal.edits;

import dev.thalweg.container.internal.format.ChunkReassembler;
import dev.thalweg.container.internal.format.DocumentFormat;
import dev.thalweg.container.internal.format.DocumentMetadata;
import dev.thalweg.container.internal.format.MessageDecoder;
import dev.thalweg.container.internal.format.RecentBatches;
import dev.thalweg.dds.internal.IdCompressor;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import org.jspecify.annotations.Nullable;

/** The parts of a document other than its data stores. */
public final class DocumentParts {
    public final DocumentMetadata metadata;
    public final RecentBatches recent;
    public final ChunkReassembler chunks = new ChunkReassembler();
    /* Null if the program has no ID compressor. */
    public final @Nullable IdCompressor ids;
    public final AttachmentBlobs blobs;

    public DocumentParts(DocumentMetadata metadata, RecentBatches recent, @Nullable IdCompressor ids,
            AttachmentBlobs blobs) {
        this.metadata = metadata;
        this.ids = ids;
        this.recent = recent;
        this.blobs = blobs;
    }

    /**
     * Loads the parts from a summary.
     *
     * @throws ProtocolException if a required part is missing or invalid
     */
    public void load(SummaryNode.Tree tree) throws ProtocolException {
        metadata.load(DocumentMetadata.read(tree));
        recent.load(tree.text(DocumentFormat.RECENT_BATCHES));
        chunks.load(tree.text(DocumentFormat.CHUNKS));
        blobs.load(tree.tree(DocumentFormat.BLOBS));
        if (ids != null && tree.get(DocumentFormat.ID_COMPRESSOR) != null) {
            ids.loadOrGiveUp(tree.text(DocumentFormat.ID_COMPRESSOR));
        }
    }

    /**
     * Applies an operation that changes a part.
     *
     * @param part the name of the part in the root of a summary
     * @return false if this program does not support the part
     * @throws ProtocolException if the operation is invalid
     */
    public boolean process(String part, MessageDecoder.Envelope operation, int sequenceNumber)
            throws ProtocolException {
        JsonObject envelope = JsonCasts.object(operation.value(), "envelope");
        switch (part) {
            case DocumentFormat.ID_COMPRESSOR -> {
                if (ids == null) {
                    return false;
                }
                ids.allocate(envelope.object("contents"), sequenceNumber);
            }
            case DocumentFormat.METADATA -> metadata.change(envelope.object("contents"), sequenceNumber);
            case DocumentFormat.BLOBS -> blobs.attached(operation.metadata(), sequenceNumber);
            default -> throw new IllegalArgumentException(part);
        }
        return true;
    }
}
