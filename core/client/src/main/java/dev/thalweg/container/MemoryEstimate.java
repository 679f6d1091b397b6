package dev.thalweg.container;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.SummaryNode;

/** Estimates how many bytes of a JVM's heap data takes in a replica, without parsing it. */
final class MemoryEstimate {
    private static final int PER_CHARACTER = 2;
    /* For each member, element, array or object. */
    private static final int PER_VALUE = 48;
    /* For each folder of a summary: a channel with an empty structure. */
    private static final int PER_FOLDER = 1024;
    /* What the envelope of an operation adds to the estimate of its text. It is not kept. */
    private static final int ENVELOPE = 500;
    private static final int PER_MESSAGE = 64;

    private MemoryEstimate() {}

    static long of(String json) {
        long values = 0;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            values += c == ',' || c == '{' || c == '[' ? 1 : 0;
        }
        return (long) PER_CHARACTER * json.length() + PER_VALUE * values;
    }

    static long ofContent(SharedObject<?, ?> object) {
        return PER_FOLDER + of(object.snapshot().toJson());
    }

    static long of(SequencedMessage message) {
        RawJson contents = message.contents();
        return contents == null ? 0 : Math.max(PER_MESSAGE, of(contents.text()) - ENVELOPE);
    }

    static long of(SummaryNode.Tree tree) {
        long bytes = PER_FOLDER;
        for (SummaryNode node : tree.entries().values()) {
            if (node instanceof SummaryNode.Tree folder) {
                bytes += of(folder);
            } else if (node instanceof SummaryNode.Blob blob) {
                bytes += of(blob.content());
            }
        }
        return bytes;
    }
}
