package dev.thalweg.container.internal.replica;

import dev.thalweg.container.internal.format.ChunkReassembler;
import dev.thalweg.container.internal.format.MessageDecoder;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayList;
import java.util.List;

/** Finds the attachments that the messages of one log add, also in compressed and chunked batches. */
public final class DecodingAttachmentScan {
    private final ChunkReassembler chunks = new ChunkReassembler();

    /**
     * Returns the storage ids of the attachments that a message adds, or none if it cannot be decoded. The chunks of a
     * batch must be passed in order.
     */
    public List<String> addedBy(SequencedMessage message) {
        List<String> ids = new ArrayList<>();
        try {
            if (MessageDecoder.decode(message, String.valueOf(message.clientId()),
                    chunks) instanceof MessageDecoder.Content.Envelopes content) {
                for (MessageDecoder.Envelope envelope : content.envelopes()) {
                    if (envelope.metadata().get("blobId") instanceof JsonString id) {
                        ids.add(id.value());
                    }
                }
            }
            return ids;
        } catch (ProtocolException e) {
            // Clients ignore it as well.
            return new ArrayList<>();
        }
    }
}
