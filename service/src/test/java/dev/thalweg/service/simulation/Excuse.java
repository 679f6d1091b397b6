package dev.thalweg.service.simulation;

/** The results that the oracle tolerates. {@code tools/testkit/README.md} has their reasons. */
enum Excuse {
    /** A concurrent item is next to content that a restore has replaced as a whole, because the history is deleted. */
    REPLACED("A restore has replaced the text around this edit"),
    /** An undo and a restore without names have doubled an item, or brought back rows or columns in another order. */
    DOUBLE("Another user may have brought back the same content as this undo"),
    /** A value never appears, because a later write to its removed or doubled card, or one from another tab, has replaced it. */
    LATER_WRITE(null),
    /** A restore has reverted what was written to a removed card that was about to return. */
    REVERTED(null),
    /** A word has passed one that its page has shown in a provisional place. */
    PROVISIONAL(null),
    /** A word has changed sides together with its left neighbour. */
    NEIGHBOUR(null),
    /** A word whose block is removed is in the block that this had divided. */
    OUTER_BLOCK(null),
    /** A row or column is back without cells, because its author has undone its insertion while it was removed. */
    EMPTY_LINE(null),
    /** The undo of a restore has changed an item in a card that the restore had brought back or edited. */
    RESTORED_CARD(null),
    /** An undo has put a card back into a column that was removed. */
    REMOVED_PLACE(null);

    private static final String REFUSED = System.getProperty("thalweg.simulation.refuse", "");

    /** The reason that a user must receive, or null. */
    final String notice;

    Excuse(String notice) {
        this.notice = notice;
    }

    /** Returns whether the caller of the test wants the scripts that need this excuse. */
    boolean isRefused() {
        return REFUSED.contains(name());
    }
}
