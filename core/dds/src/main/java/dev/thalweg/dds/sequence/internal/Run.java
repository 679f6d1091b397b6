package dev.thalweg.dds.sequence.internal;

import dev.thalweg.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adjacent units of a sequence that have the same history. A removed run stays in the sequence as a tombstone until no
 * operation can refer to it.
 */
public final class Run extends Item {
    private static final int MANY_ANCHORS = 32;

    /** A string, or an object that stands for all units of one insertion. The run is a part of it. */
    Object content;
    int start;
    int length;
    Stamp insertion;
    @Nullable
    Link removals;
    /** The annotations in the window and the pending ones. The newest pending one comes before the others. */
    @Nullable
    Link annotations;
    int pendingAnnotations;
    /** The properties at the start of the window. */
    JsonObject oldProperties;
    JsonObject sequencedProperties;
    JsonObject properties;
    Tracked.@Nullable Tag tags;
    @Nullable
    List<Anchor> anchors;
    /** Whether the first sequenced removal is one that this client cannot undo. */
    boolean removedByOthers;
    /** Whether it is a pending copy of units that another client has removed first. */
    boolean superseded;
    /** Whether it is a pending copy of units that another client has brought back first. */
    boolean overtaken;
    /** Whether this client has written to one of its units. */
    boolean written;
    /** Its neighbours in a chain of {@link Copies}. */
    @Nullable
    Run original;
    @Nullable
    Run copy;
    /** Its neighbours in the {@link LogicalOrder}. */
    Run previous = this;
    Run next = this;
    /** Its key in {@link RunTree#named}. */
    @Nullable
    Long name;
    /** Temporary state while an acknowledgement compares two sets of runs. */
    byte mark;

    Run(Object content, int start, int length, JsonObject properties, Stamp insertion) {
        this.content = content;
        this.start = start;
        this.length = length;
        this.insertion = insertion;
        this.oldProperties = properties;
        this.sequencedProperties = properties;
        this.properties = properties;
    }

    /** Returns the content of which this run is a part. */
    public Object content() {
        return content;
    }

    /** Returns the index of the first unit in the content. */
    public int start() {
        return start;
    }

    /** Returns the number of units. */
    public int length() {
        return length;
    }

    /** Returns the properties that this client shows. */
    public JsonObject properties() {
        return properties;
    }

    /** Returns whether this is a tombstone. */
    public boolean removed() {
        return removals != null;
    }

    /** Returns whether the insertion has not been sequenced yet. */
    boolean pending() {
        return insertion.pending();
    }

    @Override
    int lengthIn(View view) {
        if (!view.includes(insertion)) {
            return 0;
        }
        for (Link link = removals; link != null; link = link.next) {
            if (view.includes(link.stamp)) {
                return 0;
            }
        }
        return length;
    }

    /** Returns whether it has so many anchors that each cut would take long. */
    boolean isCrowded() {
        return anchors != null && anchors.size() >= MANY_ANCHORS;
    }

    /** Returns the end of its chain of copies. */
    Run newest() {
        Run last = this;
        while (last.copy != null) {
            last = last.copy;
        }
        return last;
    }

    /** Returns whether an edit has inserted, removed or annotated it. */
    boolean has(Stamp stamp) {
        Link link = stamp.edit instanceof SequenceEdit.Annotate ? annotations : removals;
        while (link != null && link.stamp != stamp) {
            link = link.next;
        }
        return link != null || insertion == stamp;
    }

    /** Returns the removal that takes effect first, or null if there is none. */
    @Nullable
    Stamp firstRemoval() {
        Stamp first = null;
        for (Link link = removals; link != null; link = link.next) {
            if (first == null || link.stamp.order < first.order) {
                first = link.stamp;
            }
        }
        return first;
    }

    /** Returns the sequence number of the first removal, or {@link Stamp#PENDING} if none has been sequenced. */
    int removedAt() {
        Stamp first = firstRemoval();
        return first == null ? Stamp.PENDING : first.sequenceNumber;
    }

    /** Computes the measures from the stamps. */
    void recount() {
        shown = removals == null ? length : 0;
        sequenced = insertion.pending() ? 0 : length;
        live = removals == null || removedAt() == Stamp.PENDING ? sequenced : 0;
    }

    /** Shortens this run and returns the rest, which belongs to the same sets but is not in the tree yet. */
    Run cut(int offset) {
        Run rest = new Run(content, start + offset, length - offset, properties, insertion);
        length = offset;
        rest.removals = removals;
        rest.annotations = annotations;
        rest.pendingAnnotations = pendingAnnotations;
        rest.oldProperties = oldProperties;
        rest.sequencedProperties = sequencedProperties;
        rest.tags = tags;
        rest.removedByOthers = removedByOthers;
        rest.superseded = superseded;
        rest.overtaken = overtaken;
        rest.written = written;
        insertion.add(rest);
        Units.added(rest);
        for (Link link = removals; link != null; link = link.next) {
            link.stamp.add(rest);
        }
        for (Link link = annotations; link != null; link = link.next) {
            link.stamp.add(rest);
        }
        for (Tracked.Tag tag = tags; tag != null; tag = tag.next()) {
            tag.set().add(rest);
        }
        if (anchors != null) {
            for (Anchor anchor : takeAnchors()) {
                boolean stays = anchor.offset < offset;
                anchor.attach(stays ? this : rest, stays ? anchor.offset : anchor.offset - offset);
            }
        }
        recount();
        rest.recount();
        return rest;
    }

    /** Removes and returns the anchors. The caller attaches each of them again. */
    List<Anchor> takeAnchors() {
        List<Anchor> taken = anchors;
        anchors = null;
        return taken == null ? Anchor.NONE : taken;
    }
}
