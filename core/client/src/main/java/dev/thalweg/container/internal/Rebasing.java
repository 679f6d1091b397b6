package dev.thalweg.container.internal;

/** How a client and its service agree that a batch is sent again after its author has caught up. */
public final class Rebasing {
    /**
     * The scope with which a client declares that its edits follow the copies of removed content. Every service replaces
     * the scopes that a client states, whereas released clients compare each other's environment.
     */
    public static final String SCOPE = "thalweg:rebase";

    /** The scope with which a client declares that it returns its edits if they would destroy what it has not seen. */
    public static final String RETURNS_LATE = "thalweg:late";

    private Rebasing() {}
}
