package dev.thalweg.dds.sequence.internal;

import dev.thalweg.json.JsonObject;

/** Applies {@link Sequence#rename} to edits that were made, or that bring back what was made, under an earlier name. */
public final class Renaming {
    private Renaming() {}

    /** Returns an edit that writes the present name, or the edit itself if it does so already. */
    static SequenceEdit of(Sequence sequence, SequenceEdit edit) {
        JsonObject values = edit instanceof SequenceEdit.Insert insert ? insert.properties()
                : edit instanceof SequenceEdit.Annotate annotate ? annotate.values() : JsonObject.EMPTY;
        JsonObject renamed = sequence.rename.apply(values);
        if (renamed != values && edit instanceof SequenceEdit.Insert insert) {
            return new SequenceEdit.Insert(insert.position(), insert.content(), insert.length(), renamed,
                    insert.original());
        }
        return renamed != values && edit instanceof SequenceEdit.Annotate annotate
                ? new SequenceEdit.Annotate(annotate.start(), annotate.end(), renamed, annotate.adjustments()) : edit;
    }

    /** Changes a pending edit that is about to be resubmitted, and what is shown of it. */
    public static void pending(Sequence sequence, Stamp stamp) {
        SequenceEdit renamed = stamp.edit == null ? null : of(sequence, stamp.edit);
        if (renamed != stamp.edit) {
            stamp.edit = renamed;
            for (Run run : stamp.inOrder()) {
                if (renamed instanceof SequenceEdit.Insert insert) {
                    run.oldProperties = insert.properties();
                    run.sequencedProperties = insert.properties();
                }
                sequence.show(run, Sequence.withPending(run));
            }
        }
    }
}
