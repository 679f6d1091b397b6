package dev.thalweg.spring.internal.rows;

import dev.thalweg.server.storage.DocumentKey;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** What the polls know about a linked document that this instance has loaded, and so owns. */
final class OpenForm {
    /* Longer than a document stays loaded without clients, which the attempts to merge would otherwise prevent. */
    private static final int MAX_PAUSE = 60;

    final DocumentKey document;
    /** The rows that it shows, or null if these are unknown. All its edits pass through this instance. */
    final AtomicReference<@Nullable Row> shown = new AtomicReference<>();
    /** Whether its tokens were revoked, because its root is missing or unreadable. */
    final AtomicBoolean closed = new AtomicBoolean();
    /** Whether its rows are loaded alone, because they might make the query for all documents fail. */
    volatile boolean unreadable;
    volatile NormalizedValues normalized = NormalizedValues.NONE;
    final TextColumns texts = new TextColumns();
    /** The texts for which its tokens have no rights, or null if these are unknown. */
    final AtomicReference<@Nullable Set<String>> uneditable = new AtomicReference<>();
    /** The number of refreshes for which edits of texts are deferred, because typing has left them no pause. */
    final AtomicInteger urgentRefreshes = new AtomicInteger();
    private boolean refreshing;
    /* In polls: the pause after the last refresh, and how much of it is left. */
    private int pause;
    private int remaining;

    OpenForm(DocumentKey document) {
        this.document = document;
    }

    /** Returns whether this poll may start a refresh. */
    synchronized boolean beginRefresh() {
        if (refreshing || remaining-- > 0) {
            return false;
        }
        refreshing = true;
        return true;
    }

    /** @param refused whether the service has not stored it, after which further attempts become rarer */
    synchronized void endRefresh(boolean refused) {
        refreshing = false;
        pause = refused ? Math.min(2 * pause + 1, MAX_PAUSE) : 0;
        remaining = pause;
    }
}
