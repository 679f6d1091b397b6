package dev.thalweg.dds.string;

/**
 * A feature that a {@link SharedString} always reads, but writes only on request. Fluid's clients close the document
 * when they receive an operation whose option they have not enabled, so enable it in all of them first.
 *
 * <p>{@code obliterateRange} removes a range together with the text that other users insert there concurrently.
 * {@code annotateAdjustRange} changes a number so that concurrent changes add up.
 */
public enum WriteOption {
    /**
     * Obliterates. Fluid's options are {@code mergeTreeEnableObliterate} and
     * {@code mergeTreeEnableObliterateReconnect}.
     */
    OBLITERATE,
    /** Obliterates with sides. Fluid's clients also need {@code mergeTreeEnableSidedObliterate}. */
    SIDED_OBLITERATE,
    /** Adjustments of numeric properties. Fluid's option is {@code mergeTreeEnableAnnotateAdjust}. */
    ANNOTATE_ADJUST,
    /** Intervals with sides. Fluid's option is {@code intervalStickinessEnabled}. */
    INTERVAL_STICKINESS,
    /**
     * Version 1 of the summary format. Fluid's option is {@code newMergeTreeSnapshotFormat}. Its clients without the
     * option can load such a summary, but may lose recent edits in the next one that they write.
     *
     * <p>While some client has not acknowledged an obliterate, the default format is written instead, because version 1
     * cannot describe what the obliterate does to insertions that are still to come.
     */
    SNAPSHOT_V1
}
