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
    /** An edit, a merge, a migration or a restore has its result, except where others have edited, and no other. */
    AS_INTENDED,
    /** The history of the retention time can be read, and what was removed is not collected within its grace time. */
    HISTORY_IS_KEPT,
    /** All who read a point of the document see the same. */
    ALL_AGREE,
    /** An undo or redo reverts its whole step and nothing else, and never writes a rejected item. */
    UNDO_IS_WHOLE,
    /** The service rejects an edit only for a reason. */
    PERMITTED_IS_ACCEPTED,
    /** Once the faults stop, every call completes, and the document opens and accepts edits. */
    ENDS,
    /** No program throws, closes the document or quarantines a structure. */
    NO_ERRORS
}
