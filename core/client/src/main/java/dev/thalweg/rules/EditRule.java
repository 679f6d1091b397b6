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
 * <p>The type is a rule, too: a changed value that it cannot read is rejected before the function is called. That holds
 * for the values of typed maps, directories, registers and cells, and for the nodes of typed trees:
 *
 * <ul>
 * <li>The constructor of a record runs for each new node. For an edit of a field, it runs if the record has at most 100
 *     nodes. Check conditions of larger records in the function.
 * <li>Parts and fields that the type does not declare are accepted. A tree can be without a root until it is
 *     initialized. Data structures behind handles have no declared type.
 * <li>A new document must have at least one part of the type of each rule, unless it is an internal one, or the type is
 *     that of {@code Comments.rule}.
 * </ul>
 *
 * <p>An older value that does not fit the type stays until an edit corrects it. {@code before()} of a field and
 * {@code get} return null for it, and {@code value()} throws an exception that names the document, the field and the
 * value. If the rule does not catch that, the edit is rejected with the code {@code unreadable-value}, and so is every
 * edit that leaves such a value in what the rule reads.
 *
 * <p>If an edit has a higher release than the types of all of the document's rules, the service defers it for five
 * seconds instead of rejecting it. That holds for a rejection by a function or by a type, and for an edit that the
 * service cannot describe. {@code Comments.rule}, limited tokens and locks reject for every release. The creation of a
 * document has no release, and is never deferred for this reason.
 *
 * <p>Other edits of the same document wait while a rule runs, but other documents do not. The check of a new document
 * may take five times the {@code check-time}. If that check fails, {@code open} fails with the code 503, and can be
 * called again.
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
