package dev.thalweg.spring.internal.rows;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.internal.rows.model.NormalizedValues;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.text.TextColumns;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of a linked document that this instance has loaded, and so owns. Edits, polls, refreshes and requests for
 * tokens report their results here, each from its own thread. Thread-safe.
 */
public final class OpenForm {
    /* Longer than a document stays loaded without clients, which the attempts to merge would otherwise prevent. */
    private static final int MAX_PAUSE = 60;
    /* Fewer are normal while another transaction has a lock. */
    private static final int REPORTED_DEFERRALS = 3;

    private final DocumentKey document;
    private final TextColumns texts;
    private @Nullable Row shown;
    /* Whether the stored document has all parts and the record's schema. Only a refresh can take these away. */
    private boolean complete;
    private NormalizedValues normalized = NormalizedValues.NONE;
    /* Null until a token or a poll has compared the texts. */
    private @Nullable Set<String> uneditable;
    private boolean revoked;
    private boolean unreadable;
    private boolean refreshing;
    private int urgentRefreshes;
    private int deferrals;
    /* In polls: the pause after the last refresh, and how much of it is left. */
    private int pause;
    private int remaining;

    public OpenForm(DocumentKey document) {
        this.document = document;
        texts = new TextColumns(document);
    }

    public DocumentKey document() {
        return document;
    }

    public TextColumns texts() {
        return texts;
    }

    /** Returns the rows that the document shows, or null if these are unknown. */
    public synchronized @Nullable Row shown() {
        return shown;
    }

    /** Notes the rows after an accepted edit. All edits of the document pass through this instance. */
    public synchronized void edited(@Nullable Row rows) {
        shown = rows;
    }

    /** Notes the rows after an accepted refresh, which may be that of another release, and is not stored yet. */
    public synchronized void refreshAccepted(@Nullable Row rows) {
        shown = rows;
        complete = false;
    }

    /** Returns {@link #shown}, or null unless a refresh could change nothing but these rows. */
    public synchronized @Nullable Row shownIfComplete() {
        return complete ? shown : null;
    }

    /**
     * Notes that the stored document has all parts and the record's schema, unless it has been edited meanwhile.
     *
     * @param earlier what {@link #shown} returned before the document was read
     * @param rows    those that it has shown then
     */
    public synchronized void foundComplete(@Nullable Row earlier, Row rows) {
        if (shown == earlier && (earlier == null || earlier.matches(rows))) {
            shown = earlier == null ? rows : earlier;
            complete = true;
        }
    }

    /**
     * Notes the rows after a refresh, unless an edit has set later ones meanwhile.
     *
     * @param earlier what {@link #shown} returned before the refresh
     */
    public synchronized void refreshed(@Nullable Row earlier, Row rows) {
        if (shown == earlier) {
            shown = rows;
        }
    }

    public synchronized NormalizedValues normalized() {
        return normalized;
    }

    /** Notes the values that the tables have stored differently, after the commit of an edit. */
    synchronized void committed(NormalizedValues values) {
        normalized = values;
        deferrals = 0;
    }

    /** Notes that a write has failed and will be repeated. Returns true once for several of them without a commit. */
    synchronized boolean deferred() {
        return ++deferrals == REPORTED_DEFERRALS;
    }

    /** Returns whether this poll may start a refresh. */
    public synchronized boolean beginRefresh() {
        if (refreshing || remaining-- > 0) {
            return false;
        }
        refreshing = true;
        return true;
    }

    /** @param refused whether the service has not stored it, after which further attempts become rarer */
    public synchronized void endRefresh(boolean refused) {
        refreshing = false;
        pause = refused ? Math.min(2 * pause + 1, MAX_PAUSE) : 0;
        remaining = pause;
    }

    /** Runs a refresh for which typing has left no pause. Edits of texts are deferred meanwhile. */
    public <T> T refreshUrgently(Supplier<T> refresh) {
        synchronized (this) {
            urgentRefreshes++;
        }
        try {
            return refresh.get();
        } finally {
            synchronized (this) {
                urgentRefreshes--;
            }
        }
    }

    synchronized boolean defersTexts() {
        return urgentRefreshes > 0;
    }

    /** Returns whether its rows must be loaded alone, because they might make the query for all documents fail. */
    public synchronized boolean isUnreadable() {
        return unreadable;
    }

    public synchronized void readFailed() {
        unreadable = true;
    }

    public synchronized void readSucceeded() {
        unreadable = false;
    }

    /** Returns whether the caller must revoke the tokens. That is true once, until {@link #allowRevocation}. */
    public synchronized boolean beginRevocation() {
        boolean first = !revoked;
        revoked = true;
        return first;
    }

    /** Returns whether its rows are missing or unreadable, or its tokens have just been revoked for another reason. */
    public synchronized boolean isClosed() {
        return revoked || unreadable;
    }

    /** Notes that valid tokens may exist, because a poll has found the root or a revocation has failed. */
    public synchronized void allowRevocation() {
        revoked = false;
    }

    /** Returns the texts for which tokens have no rights. */
    public synchronized Set<String> uneditable() {
        return uneditable == null ? Set.of() : uneditable;
    }

    /** Notes the texts that a new token lacks. Earlier tokens count first, so that the next poll finds a difference. */
    synchronized void tokenIssued(Set<String> withheld) {
        if (uneditable == null) {
            uneditable = withheld;
        }
    }

    /** Notes the texts that an edit would damage now, and returns whether existing tokens have other rights. */
    public synchronized boolean updateUneditable(Set<String> current) {
        boolean changed = uneditable != null && !uneditable.equals(current);
        uneditable = current;
        return changed;
    }
}
