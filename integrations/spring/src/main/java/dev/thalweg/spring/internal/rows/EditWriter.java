package dev.thalweg.spring.internal.rows;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.internal.ChangeRecorder;
import dev.thalweg.server.internal.session.BatchCheck.Submission;
import dev.thalweg.spring.internal.rows.model.Difference;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.refresh.Polls;
import dev.thalweg.spring.internal.rows.refresh.Refresher;
import dev.thalweg.spring.internal.rows.text.MarkupRemovals;
import dev.thalweg.spring.internal.rows.text.TextBatch;
import dev.thalweg.spring.internal.rows.text.TextColumns;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes the edits of one link's documents to its tables, after all checks. */
final class EditWriter {
    static final Decision AFTER_REFRESH = new Decision.Defer("A change from the database is being merged", 0.25);

    private static final int UPDATE_RETRY_SECONDS = 5;

    /** The rows that a replica shows. A replica is discarded if it has applied a batch that is refused. */
    private static final class Shown {
        /** Null if the record cannot read a value. */
        @Nullable
        Row rows;
        /** Whether its schema differs from the record's by more than an upgrade. */
        boolean schemaConflicts;

        Shown(@Nullable Row rows, boolean schemaConflicts) {
            this.rows = rows;
            this.schemaConflicts = schemaConflicts;
        }

        boolean needsRebuild() {
            return rows == null || schemaConflicts;
        }
    }

    private final LinkedTree tree;
    private final LinkedTables tables;
    private final Polls polls;

    EditWriter(LinkedTree tree, LinkedTables tables, Polls polls) {
        this.tree = tree;
        this.tables = tables;
        this.polls = polls;
    }

    /**
     * Called before a batch is applied. After a deployment, it lets the rebuild of a tree go first, because rules would
     * reject even the edits of unchanged fields.
     */
    Decision admit(Submission submission, ReplicaBatch batch, boolean isRefresh) {
        if (isRefresh && addsPart(batch)) {
            // That may be the tree.
            return Decision.ACCEPT;
        }
        Shown shown = batch.replica().companion(Shown.class, replica -> new Shown(
                tree.read(replica.container(), null, Set.of()), !tree.conflicts(replica.container()).isEmpty()));
        return !isRefresh && shown.needsRebuild() && polls.rebuildSoon(submission.document())
                ? AFTER_REFRESH : Decision.ACCEPT;
    }

    Decision write(Submission submission, ReplicaBatch batch, boolean isRefresh) {
        long began = System.nanoTime();
        List<Change> all = isRefresh ? List.of() : ChangeRecorder.apply(batch).changes();
        if (all.stream().anyMatch(each -> each.part().equals(LinkMarks.PART))) {
            return new Rejected(null, Rejected.READ_ONLY,
                    Reason.of("You are not permitted to make this change", "reasonForbidden")).decision("");
        }
        List<Change> changes = all.stream().filter(each -> each.part().equals(tree.part)).toList();
        Set<String> texts = tree.texts.edited(all);
        boolean linked = !changes.isEmpty() || !texts.isEmpty();
        LinkedScope author = LinkedScope.in(submission.claims().scopes());
        String unwritten = unwrittenPart(all, author, batch.replica().container());
        int release = tree.documents.schema().release();
        if (batch.release() > release && (linked || unwritten != null)) {
            // It may have components or texts that this instance would not write.
            return new Decision.Defer(Reasons.laterRelease(batch.release(), release), UPDATE_RETRY_SECONDS);
        } else if (unwritten != null) {
            return new Rejected(unwritten, Rejected.READ_ONLY,
                    Reason.of("This page has another version of the application, and must be reloaded",
                            "reasonFormChanged"))
                    .decision("");
        } else if (isRefresh ? addsPart(batch) : !linked) {
            return Decision.ACCEPT;
        } else if (!texts.isEmpty() && polls.form(submission.document()).defersTexts()) {
            return AFTER_REFRESH;
        }
        Shown shown = batch.replica().companion(Shown.class, replica -> {
            throw new IllegalStateException("the link has started during the checks of this edit");
        });
        Container container = batch.replica().container();
        boolean schemaConflicts = !tree.conflicts(container).isEmpty();
        if (!texts.isEmpty()) {
            polls.formWithMarkup(submission.document()).texts().editing(batch, all);
        }
        Row after = tree.read(container, isRefresh ? null : shown.rows, texts);
        if (isRefresh && wouldRevert(container, new Shown(after, schemaConflicts), author)) {
            return new Decision.Reject(Refresher.OTHER_RECORD);
        }
        Decision decision = isRefresh ? Decision.ACCEPT : write(submission, container, changes, shown.rows, after);
        if (decision instanceof Decision.Accept) {
            shown.rows = after;
            shown.schemaConflicts = schemaConflicts;
            polls.shows(submission.document(), schemaConflicts ? null : after, isRefresh);
            if (!texts.isEmpty()) {
                polls.afterTextEdit(submission.document(),
                        new MarkupRemovals.Batch(submission.messages().getFirst().sequenceNumber(),
                                submission.messages().getLast().sequenceNumber()),
                        began);
            }
        }
        return decision;
    }

    /*
     * Returns whether this link's next refresh would take back the one that has been applied. This link writes all edits,
     * and if each release could rebuild the parts, they would alternate during a deployment.
     */
    private boolean wouldRevert(Container container, Shown refreshed, LinkedScope author) {
        // The rows are also missing if a text cannot be exported, which no rebuild changes.
        return author.contradicts(tree.texts.scope) || (refreshed.needsRebuild() && !tree.changes(container).isEmpty());
    }

    /* Returns an edited part that the author's release may link, and that this one would not write in the same way. */
    private @Nullable String unwrittenPart(List<Change> changes, LinkedScope author, Container container) {
        // A page without the tag names no parts. The next refresh of a release that links the text would drop its words.
        List<String> marked = tree.marks.onlyDeclared(container);
        return changes.stream()
                .filter(change -> change.kind() != Change.Kind.INTERVAL && change.kind() != Change.Kind.SCHEMA)
                .map(Change::part).distinct()
                .filter(part -> author.expectsInVain(part, tree.texts.scope) || marked.contains(part)).findFirst()
                .orElseGet(() -> tree.texts.editedUnknown(changes));
    }

    /* A refresh adds each missing part in a batch of its own, before it can rebuild the tree. The part is still empty. */
    private static boolean addsPart(ReplicaBatch batch) {
        return batch.operations().stream().anyMatch(operation -> operation.type().equals("alias"));
    }

    private Decision write(Submission submission, Container container, List<Change> changes, @Nullable Row before,
            @Nullable Row after) {
        try {
            if (before == null || after == null || !tables.hasKey(submission.document())) {
                throw new Rejected(null, Rejected.UNREADABLE,
                        Reason.of("This form does not fit its record", "linkNotSaved"));
            }
            for (Change change : changes) {
                if (change.path().isEmpty() && change.kind() == Change.Kind.SET) {
                    throw new Rejected(null, Rejected.READ_ONLY,
                            Reason.of("This record cannot be replaced as a whole", "linkReadOnly"));
                }
                List<String> unknown = tables.root.undeclared(change.path(), tree.added(container, change));
                if (unknown != null) {
                    throw new Rejected(String.join(".", unknown), Rejected.READ_ONLY,
                            Reason.of("This field has no column in the database", "reasonFormChanged"));
                }
            }
            Difference edit = new Difference(before, after, submission.client());
            return edit.isEmpty() ? Decision.ACCEPT
                    : tables.write(polls.form(submission.document()), Author.of(submission), edit,
                            edit.changesTexts() ? TextBatch.of(submission) : null);
        } catch (Rejected e) {
            return e.decision("");
        } catch (TextColumns.Outdated e) {
            polls.refreshSoon(polls.form(submission.document()));
            return AFTER_REFRESH;
        }
    }
}
