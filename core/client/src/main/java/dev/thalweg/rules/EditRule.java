package dev.thalweg.rules;

import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.schema.DocumentType;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Decides about each edit of some service documents, before it is stored or anybody else sees it:
 *
 * <pre>{@code
 * EditRule<Request> approvals = EditRule.of(Request.TYPE, id -> id.startsWith("request-"), edit -> {
 *     for (var status : edit.changed(Header.class, "status", Status.class)) {
 *         if (status.after() == Status.APPROVED && !approvers.contains(edit.userId())) {
 *             edit.reject("status", "Only approvers decide");
 *         }
 *     }
 * });
 * }</pre>
 *
 * <p>The type is a rule, too: a changed value that it cannot read is rejected before the function is called.
 *
 * <p>The function does not see upgrades: the addition of a part that the type declares, and a schema of a tree that allows
 * nothing new except what the type declares. It is not called for an edit that only upgrades, unless that creates the
 * document. It still sees the content of a new part.
 *
 * <p>Pass rules to the builder of the embedded service or to the in-memory service, or declare them as Spring beans.
 *
 * @param <T> the objects of the documents
 */
public final class EditRule<T> {
    private final DocumentType<T> type;
    private final Predicate<String> documents;
    private final Consumer<Edit<T>> check;

    private EditRule(DocumentType<T> type, Predicate<String> documents, Consumer<Edit<T>> check) {
        this.type = Objects.requireNonNull(type, "type");
        this.documents = Objects.requireNonNull(documents, "documents");
        this.check = Objects.requireNonNull(check, "check");
    }

    /**
     * Returns a rule.
     *
     * @param documents selects documents by their ids. It must return at once, and always the same for one id
     * @param check     accepts an edit unless it {@linkplain Edit#reject rejects} it. It is called for one edit of a
     *                  document at a time, and for different documents concurrently. It can be called again for the same
     *                  edit, and an accepted edit can still be lost, so it should have no side effects. If it throws, the
     *                  author keeps the edit and sends it again. But if the cause is a stored value that the type cannot
     *                  read, the edit is rejected
     */
    public static <T> EditRule<T> of(DocumentType<T> type, Predicate<String> documents, Consumer<Edit<T>> check) {
        return new EditRule<>(type, documents, check);
    }

    /** Returns the type of the documents. */
    public DocumentType<T> type() {
        return type;
    }

    /** Returns whether the rule decides about the edits of a document. */
    public boolean appliesTo(String documentId) {
        return ReservedIds.selects(documents, documentId);
    }

    /** Calls the function of the rule, for example from another rule. */
    public void check(Edit<T> edit) {
        check.accept(edit);
    }
}
