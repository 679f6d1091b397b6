package dev.thalweg.dds.sequence.internal;

import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads and writes the sequenced state of a sequence with its window, for summaries. */
public final class History {
    /* Anchors are found by a scan of their run, so long texts are loaded as several runs. */
    private static final int MAX_LOADED = 4096;

    /** An edit in the window, with a reference sequence number that is not before its start. */
    public record Message(SequenceEdit edit, String clientId, int reference, int sequenceNumber) {}

    /** Who has inserted or removed units in the window, and when. */
    public record Author(String clientId, int sequenceNumber) {}

    /** Receives runs. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * Called for each run.
         *
         * @param insertion null if the run is older than the window
         * @param removals  the oldest first
         */
        void visit(Run run, JsonObject properties, @Nullable Author insertion, List<Author> removals);
    }

    private final Sequence sequence;
    private final Window window;
    private final List<Stamp> loaded = new ArrayList<>();
    private @Nullable Run last;

    /** Gives access to a sequence that is empty, or that is not edited meanwhile. */
    public History(Sequence sequence) {
        this.sequence = sequence;
        this.window = sequence.window;
        sequence.compact();
    }

    /** Returns the sequence number at which the window starts. */
    public int start() {
        return window.start;
    }

    /** Returns whether the window has obliterates, which cannot be described by the stamps of units. */
    public boolean hasObliterates() {
        return sequence.obliterations.anySequenced();
    }

    /** Visits the runs of the state at the start of the window. */
    public void forEachAtStart(Visitor visitor) {
        for (Run run = sequence.tree.first(); run != null; run = RunTree.adjacent(run, true)) {
            if (run.insertion.sequenceNumber <= window.start && run.removedAt() > window.start) {
                visitor.visit(run, run.oldProperties, null, List.of());
            }
        }
    }

    /** Visits the sequenced runs, including the tombstones of the window. */
    public void forEachSequenced(Visitor visitor) {
        for (Run run = sequence.tree.first(); run != null; run = RunTree.adjacent(run, true)) {
            if (run.pending() || run.removedAt() <= window.start) {
                continue;
            }
            List<Author> removals = new ArrayList<>(0);
            for (Link link = run.removals; link != null; link = link.next) {
                if (!link.stamp.pending()) {
                    // The links start with the newest, and loaded removals of a run can have equal sequence numbers.
                    removals.add(0, author(link.stamp));
                }
            }
            removals.sort((one, other) -> one.sequenceNumber() - other.sequenceNumber());
            visitor.visit(run, run.sequencedProperties,
                    run.insertion.sequenceNumber <= window.start ? null : author(run.insertion), removals);
        }
    }

    private static Author author(Stamp stamp) {
        return new Author(stamp.sender.clientId, stamp.sequenceNumber);
    }

    /**
     * Returns the edits of the window. They keep their reference sequence number where possible, because it decides
     * the place of insertions among tombstones. Consecutive insertions of text in a batch are joined.
     */
    public List<Message> messages() {
        List<Message> messages = new ArrayList<>();
        for (int i = 0; i < window.size(); i++) {
            Stamp stamp = window.get(i);
            int reference = Math.max(stamp.reference, window.start);
            List<SequenceEdit> edits = reference == stamp.reference && !stamp.reconstructed ? stamp.sent()
                    : Rewriting.in(new View(stamp.sender, reference, false, stamp.order), stamp, sequence.positions());
            for (SequenceEdit edit : edits) {
                // A name may count edits that the summary lacks.
                SequenceEdit unnamed = edit instanceof SequenceEdit.Insert copy ? copy.at(copy.position(), null) : edit;
                add(messages, new Message(unnamed, stamp.sender.clientId, reference, stamp.sequenceNumber));
            }
        }
        return messages;
    }

    /* Every view has all edits of a batch or none, so an insertion that continues the previous one can be a part of it. */
    private static void add(List<Message> messages, Message next) {
        Message last = messages.isEmpty() ? null : messages.get(messages.size() - 1);
        if (last != null && last.sequenceNumber() == next.sequenceNumber() && last.reference() == next.reference()
                && last.clientId().equals(next.clientId())
                && last.edit() instanceof SequenceEdit.Insert one && one.content() instanceof String start
                && next.edit() instanceof SequenceEdit.Insert other && other.content() instanceof String end
                && other.position() == one.position() + one.length() && one.length() + other.length() <= MAX_LOADED
                && one.properties().equals(other.properties())) {
            messages.set(messages.size() - 1, new Message(
                    new SequenceEdit.Insert(one.position(), start + end, one.length() + other.length(),
                            one.properties()),
                    last.clientId(), last.reference(), last.sequenceNumber()));
        } else {
            messages.add(next);
        }
    }

    /** Begins to load a summary whose window starts at a sequence number. */
    public void startAt(int sequenceNumber) {
        window.start = sequenceNumber;
        window.expiredAt = sequenceNumber;
        window.newest = sequenceNumber;
    }

    /** Appends loaded units, with the parameters of {@link Visitor#visit}. */
    public void append(SequenceEdit.Insert units, @Nullable Author insertion, List<Author> removals) {
        boolean recent = insertion != null && insertion.sequenceNumber() > window.start;
        int removedAt = Stamp.PENDING;
        for (Author removal : removals) {
            removedAt = Math.min(removedAt, removal.sequenceNumber());
        }
        if (removedAt <= window.start) {
            return;
        }
        int most = recent || !removals.isEmpty() || units.content() instanceof Units ? units.length() : MAX_LOADED;
        for (int start = 0; start < units.length(); start += most) {
            Run run = new Run(units.content(), start, Math.min(most, units.length() - start), units.properties(),
                    Stamp.OLD);
            if (recent && insertion != null) {
                run.insertion = stamp(units, insertion, insertion.sequenceNumber() - 1, run);
            }
            for (Author removal : removals) {
                // All who removed the units saw them, so none had received the first removal.
                Stamp stamp = stamp(new SequenceEdit.Remove(0, 0), removal, removedAt - 1, run);
                run.removals = new Link(stamp, run.removals);
            }
            sequence.markers.add(run);
            Units.added(run);
            sequence.tree.insertAfter(last, run, null);
            sequence.order.place(last, run);
            last = run;
        }
    }

    private Stamp stamp(SequenceEdit edit, Author author, int reference, Run run) {
        Stamp stamp = new Stamp(edit, reference);
        stamp.reconstructed = true;
        stamp.sequenceNumber = author.sequenceNumber();
        stamp.sender = new Sender(author.clientId());
        stamp.order = edit instanceof SequenceEdit.Insert ? 0 : 1;
        stamp.add(run);
        loaded.add(stamp);
        return stamp;
    }

    /** Ends the loading of units. */
    public void finish() {
        for (Stamp stamp : loaded) {
            if (stamp.edit instanceof SequenceEdit.Insert) {
                inferView(stamp);
            }
        }
        loaded.sort((one, other) -> one.sequenceNumber != other.sequenceNumber
                ? one.sequenceNumber - other.sequenceNumber
                : one.order - other.order);
        for (Stamp stamp : loaded) {
            window.add(stamp, window.sender(stamp.sender.clientId), stamp.reference, stamp.sequenceNumber);
            RunTree.update(stamp.get(0), stamp);
            if (stamp.edit instanceof SequenceEdit.Insert) {
                window.bar(stamp.reference + 1, stamp.sequenceNumber);
            }
        }
    }

    /*
     * The author of an insertion saw the unit to its left, so it had neither received a removal of that unit nor made
     * one. Summaries have the sequence number of the first removal only, which is the last of the list.
     */
    private static void inferView(Stamp insertion) {
        Run left = RunTree.adjacent(insertion.get(0), false);
        while (left != null && left.insertion.sequenceNumber > insertion.sequenceNumber) {
            left = RunTree.adjacent(left, false);
        }
        for (Link link = left == null ? null : left.removals; link != null; link = link.next) {
            Stamp removal = link.stamp;
            insertion.reference = Math.min(insertion.reference, removal.reference);
            if (link.next != null && removal.sender.clientId.equals(insertion.sender.clientId)) {
                removal.sequenceNumber = Math.max(removal.sequenceNumber, insertion.sequenceNumber);
            }
        }
    }

    /** Forgets the window, and sets all sequence numbers to 0. Nothing may be pending. */
    public void restart() {
        window.advance(View.LATEST);
        sequence.compact();
        sequence.tree.named.clear();
        for (Run run = sequence.tree.first(); run != null; run = RunTree.adjacent(run, true)) {
            run.name = null;
            if (run.removals != null) {
                run.removals = new Link(Stamp.OLD, null);
            }
        }
        startAt(0);
    }
}
