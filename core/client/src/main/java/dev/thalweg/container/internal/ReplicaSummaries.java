package dev.thalweg.container.internal;

import dev.thalweg.json.JsonValue;
import dev.thalweg.storage.SummaryNode;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes the summaries of a {@link Replica}, and compares those of clients with it. */
public interface ReplicaSummaries {
    /** Returns the commit of the summary from which the replica was loaded. */
    String loadedFrom();

    /** Returns why a summary of this replica would lose a part that it cannot read, or null if none would. */
    @Nullable
    String unreadable();

    /**
     * Prepares a summary.
     *
     * @param previous the sequence number of the summary that it follows
     * @return why none can be written before further messages have been applied, or null if one can
     */
    @Nullable
    String prepare(int previous);

    /**
     * Returns a summary whose unchanged parts are handles. Requires that {@link #unreadable} and {@link #prepare} have
     * returned null.
     *
     * @param outline the root of the previous summary, with handles in the place of data stores and other large parts
     */
    SummaryNode.Tree write(int previous, SummaryNode.Tree outline);

    /** Returns the blob with the {@linkplain Replica#keepPlaces last places}, or null if a summary needs none. */
    @Nullable
    String places();

    /** A data store, or one of its channels. */
    record Part(String store, @Nullable String channel) {
        @Override
        public String toString() {
            return "/" + store + (channel == null ? "" : "/" + channel);
        }
    }

    /**
     * The content of some parts of a document. It does not change with the replica.
     *
     * @param parts          those that were asked for; all others are left out
     * @param values         by the name of a part. Those that the document lacks are missing
     * @param complete       false if the replica has ignored operations that can have changed any part
     * @param sequenceNumber of the last applied message
     */
    record Content(Set<Part> parts, Map<String, JsonValue> values, boolean complete, int sequenceNumber) {}

    /** Returns the content of some parts, of their data stores, and of all that have changed after a sequence number. */
    Content content(Set<Part> parts, int changedAfter);

    /**
     * Compares this replica with the content of another one at the same sequence number. It needs only the parts of
     * that content.
     *
     * @return the first difference, or null. Formats that Thalweg does not know never differ
     */
    @Nullable
    String difference(Content expected);
}
