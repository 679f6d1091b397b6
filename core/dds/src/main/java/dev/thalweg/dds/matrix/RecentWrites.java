package dev.thalweg.dds.matrix;

import dev.thalweg.dds.internal.OperationContext;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** The cells that were written after the minimum sequence number. Only the replica of a service keeps them. */
final class RecentWrites {
    private record Key(Line row, Line column) {}

    /** @param otherAt the sequence number of the last write of another client than this one, or 0 */
    private record Last(String clientId, int sequenceNumber, int otherAt) {}

    /** Whether the last write was concurrent to one of another client in its cell. */
    boolean overwrote;

    /* Oldest first. */
    private final Map<Key, Last> cells = new LinkedHashMap<>();

    /** Called for each sequenced write. */
    void add(Line row, Line column, OperationContext context) {
        Iterator<Last> oldest = cells.values().iterator();
        while (oldest.hasNext() && oldest.next().sequenceNumber <= context.minimumSequenceNumber()) {
            oldest.remove();
        }
        Key key = new Key(row, column);
        Last last = cells.remove(key);
        int otherAt = last == null ? 0 : last.clientId.equals(context.clientId()) ? last.otherAt : last.sequenceNumber;
        cells.put(key, new Last(context.clientId(), context.sequenceNumber(), otherAt));
        overwrote = otherAt > context.referenceSequenceNumber();
    }
}
