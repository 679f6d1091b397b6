package dev.thalweg.container.internal;

/** How a client and its service agree that a batch is sent again after its author has caught up. */
public final class Rebasing {
    /**
     * The scope with which a client declares that its edits follow the copies of removed content. Every service replaces
     * the scopes that a client states, whereas released clients compare each other's environment.
     */
    public static final String SCOPE = "thalweg:rebase";
    /** Why the service defers a batch that only has to be rebased. */
    public static final String OUTDATED = "Another client has removed or brought back content meanwhile";
    /** Why it defers an attachment that has to be uploaded again. For clients without the scope, that is a rejection. */
    public static final String MISSING_BYTES = "The service lacks the bytes of the attachment";

    private Rebasing() {}
}
