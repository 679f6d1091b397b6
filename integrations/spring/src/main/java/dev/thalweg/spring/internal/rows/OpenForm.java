package dev.thalweg.spring.internal.rows;

import dev.thalweg.server.storage.DocumentKey;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** What the polls know about a linked document that this instance has loaded, and so owns. */
final class OpenForm {
    final DocumentKey document;
    /** The rows that it shows, or null if these are unknown. All its edits pass through this instance. */
    final AtomicReference<@Nullable Row> shown = new AtomicReference<>();
    final AtomicBoolean refreshing = new AtomicBoolean();
    /** Whether its tokens were revoked, because its root is missing or unreadable. */
    final AtomicBoolean closed = new AtomicBoolean();
    /** Whether its rows are loaded alone, because they might make the query for all documents fail. */
    volatile boolean unreadable;

    OpenForm(DocumentKey document) {
        this.document = document;
    }
}
