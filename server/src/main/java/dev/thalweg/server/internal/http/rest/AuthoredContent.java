package dev.thalweg.server.internal.http.rest;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.internal.Reload;
import dev.thalweg.server.internal.http.history.Redaction;
import dev.thalweg.server.internal.http.history.ReplacedAuthor;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the replacement of a user changes in the content of one document, at any of its points. */
public final class AuthoredContent {
    private final ReplacedAuthor author;
    private final Set<String> deleting = new HashSet<>();
    private boolean changes;

    private AuthoredContent(ReplacedAuthor author) {
        this.author = author;
    }

    /** Reads the whole history. Blocks. */
    public static AuthoredContent read(DocumentStore store, DocumentKey key, ReplacedAuthor author)
            throws StoreException, ProtocolException {
        AuthoredContent content = new AuthoredContent(author);
        Redaction.readContent(store, key, content::add);
        return content;
    }

    private void add(JsonValue value) {
        ReplacedAuthor.findDeleting(value, deleting);
        changes = changes || !author.replaceInComments(author.replace(value)).equals(value);
    }

    /** Returns the replacement for suggestions. */
    public ReplacedAuthor suggestions() {
        return author.among(deleting);
    }

    /** Returns the {@link Reload} for clients that have the former content, or null if that stays. */
    @Nullable
    public String reload() {
        // Operations name the key of a deletion, so they miss it where it has the other id.
        return deleting.contains(author.id()) && !author.id().equals(author.newId()) ? Reload.REQUIRED
                : changes ? Reload.OPTIONAL : null;
    }
}
