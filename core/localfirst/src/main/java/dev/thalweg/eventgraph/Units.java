package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.ByteSource;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/** All units that the events of a document inserted, in the order of these events. */
abstract class Units {
    int length;

    /** The marks of a text, in the order of the events that added them. Empty in other kinds of documents. */
    final List<TextMark> marks = new ArrayList<>(0);

    /** Removes all marks but the first {@code count}. */
    final void truncateMarks(int count) {
        while (marks.size() > count) {
            marks.remove(marks.size() - 1);
        }
    }

    /** Returns the number of units. */
    final int length() {
        return length;
    }

    /** Returns an empty container of the same kind. */
    abstract Units none();

    /** Appends units of another container of the same kind. */
    abstract void append(Units source, int from, int count);

    /** Removes all units but the first {@code count}. */
    abstract void truncate(int count);

    /** Returns whether units equal those of another container of the same kind. */
    abstract boolean same(int at, Units other, int otherAt, int count);

    /** Returns whether a unit and the previous one are inseparable, as a surrogate pair. */
    boolean isWithin(int at) {
        return false;
    }

    /** Returns why no valid author inserts these units together, or an empty string. */
    abstract String flaw(int from, int end);

    /** Returns the estimated memory of the units in a document, in bytes. */
    abstract double memory();

    /** Returns the number that identifies the kind of events in files. */
    abstract int mark();

    abstract void write(ByteSink out);

    /** Reads and adds units that {@link #write} wrote. */
    abstract void read(ByteSource in) throws ProtocolException;
}
