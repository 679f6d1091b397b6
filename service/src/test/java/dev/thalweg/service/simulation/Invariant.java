package dev.thalweg.service.simulation;

/** What must hold in every run. */
enum Invariant {
    /** Each item is in the document, was removed by an edit that accounts for it, or was returned to its author. */
    NOTHING_VANISHES,
    /** Each item occurs at most once, and comes back only through an undo, a redo, a move or a restore. */
    NOTHING_DOUBLES,
    /** Each item is where it was put or to where it was moved. */
    NOTHING_STRAYS,
    /** What a rule, a role or a lock forbids reaches nobody else, and what was erased is not stored. */
    NOTHING_FORBIDDEN,
    /** All who read a point of the document see the same, and a restore gives the content of its point. */
    ALL_AGREE,
    /** An undo or redo takes effect completely, and never writes a rejected item. */
    UNDO_IS_WHOLE,
    /** The service rejects an edit only for a reason. */
    PERMITTED_IS_ACCEPTED,
    /** Once the faults stop, every call completes, and the document opens and accepts edits. */
    ENDS,
    /** No program throws, closes the document or quarantines a structure. */
    NO_ERRORS
}
