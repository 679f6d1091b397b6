package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.restore.internal.LinkedParts;
import dev.thalweg.server.storage.DocumentKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the edits of some documents to another store, which is the source of their content. It is a check with side
 * effects: {@link #check} is called only for a batch that is applied and that nothing else can refuse any more, and has a
 * time limit of its own. The service can still fail to store the batch afterwards.
 */
public interface WriteThrough extends BatchCheck {
    /** Together with {@code doc:manage}, the scope of a client that copies content from the source. No rules apply to it. */
    String REFRESH = "doc:refresh";

    /** Returns whether a document has its source in the other store. */
    boolean applies(DocumentKey document);

    /** Decides on a batch before any check does, and so before it is applied. It takes the place of {@link #prepare}. */
    default Decision admit(Submission submission) {
        prepare(submission);
        return Decision.ACCEPT;
    }

    /** Brings a document up to date for one restore or preview, and returns what makes its edits. Null if it cannot yet. Blocks. */
    @Nullable
    LinkedParts prepareRestore(DocumentKey document);

    /** Returns the places of a document that no user can change, as {@link LinkedParts#recalculated} does. */
    default List<String> readOnly(DocumentKey document) {
        return List.of();
    }

    /** Returns whether a client with some scopes copies content from the source. */
    static boolean isRefresh(List<String> scopes) {
        return scopes.contains(REFRESH) && scopes.contains(Scopes.MANAGE);
    }
}
