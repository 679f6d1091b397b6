package dev.thalweg.storage.internal;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.lz4.internal.Lz4Frame;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.SummaryNode;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads summaries that Fluid's clients have written with the option {@code summaryCompression}. Their root has a
 * {@link #MARKER}, and a blob can begin with the byte {@code 0xB0} plus an algorithm: 0 for none, 1 for an LZ4 frame. No
 * text in UTF-8 begins like that, so uncompressed blobs can be added to such a summary.
 */
public final class CompressedSummary {
    /** The name of the empty blob that marks such a summary. */
    public static final String MARKER = ".metadata.blobHeaders";

    private static final int HEADER = 0xB0;
    private static final int LZ4 = HEADER + 1;
    /** The maximum total size of the decompressed blobs in bytes. */
    private static final int MAX_BYTES = 128 * 1024 * 1024;

    private int available;

    private CompressedSummary(int available) {
        this.available = available;
    }

    /**
     * Returns a summary with its blobs decompressed. The marker stays, because later summaries can refer to these blobs.
     *
     * @throws ProtocolException if a blob is damaged or has an unknown algorithm, or if they exceed 128 MiB
     */
    public static SummaryNode.Tree expand(SummaryNode.Tree summary) throws ProtocolException {
        return summary.get(MARKER) == null ? summary : new CompressedSummary(MAX_BYTES).tree(summary, "");
    }

    /** Does the same, and also throws if the blobs exceed a lower limit in bytes. */
    public static SummaryNode.Tree expand(SummaryNode.Tree summary, long limit) throws ProtocolException {
        return summary.get(MARKER) == null ? summary
                : new CompressedSummary((int) Math.min(limit, MAX_BYTES)).tree(summary, "");
    }

    private SummaryNode.Tree tree(SummaryNode.Tree tree, String folder) throws ProtocolException {
        Map<String, SummaryNode> entries = new LinkedHashMap<>();
        for (Map.Entry<String, SummaryNode> entry : tree.entries().entrySet()) {
            String path = folder + entry.getKey();
            SummaryNode node = entry.getValue();
            if (node instanceof SummaryNode.Tree inner) {
                node = tree(inner, path + "/");
            } else if (node instanceof SummaryNode.Blob blob && blob.base64()
                    && !SummaryNode.Attachment.standsAt(path)) {
                node = blob(blob, path);
            }
            entries.put(entry.getKey(), node);
        }
        return new SummaryNode.Tree(entries);
    }

    private SummaryNode blob(SummaryNode.Blob blob, String path) throws ProtocolException {
        byte[] bytes = blob.bytes();
        int header = bytes.length == 0 ? 0 : bytes[0] & 0xFF;
        if ((header & 0xF0) != HEADER) {
            return blob;
        }
        if (header > LZ4) {
            throw new ProtocolException(path + " is compressed with the unknown algorithm " + (header - HEADER));
        }
        byte[] content = Arrays.copyOfRange(bytes, 1, bytes.length);
        if (header == LZ4) {
            try {
                content = Lz4Frame.decode(content, available);
            } catch (ProtocolException e) {
                throw new ProtocolException(path + " cannot be decompressed: " + e.getMessage());
            }
            available -= content.length;
        }
        return new GitBlob(content).leaf();
    }
}
