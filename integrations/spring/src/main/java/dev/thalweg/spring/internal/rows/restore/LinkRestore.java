package dev.thalweg.spring.internal.rows.restore;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.restore.internal.LinkedParts;
import dev.thalweg.restore.internal.Omissions;
import dev.thalweg.restore.internal.RestoreMemory;
import dev.thalweg.restore.internal.RestoreRefused;
import dev.thalweg.restore.internal.Selection;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.LinkMarks;
import dev.thalweg.spring.internal.rows.LinkedTables;
import dev.thalweg.spring.internal.rows.LinkedTree;
import dev.thalweg.spring.internal.rows.OpenForm;
import dev.thalweg.spring.internal.rows.model.Difference;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.Table;
import dev.thalweg.spring.internal.rows.restore.Omission.Cause;
import dev.thalweg.spring.internal.rows.text.HtmlText;
import dev.thalweg.spring.internal.rows.transaction.Failures;
import java.lang.System.Logger.Level;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the edits of one restore in the form of a link, and tells which texts stay. One thread at a time uses it. */
public final class LinkRestore implements LinkedParts {
    private static final System.Logger LOG = SafeLog.of(RowLink.class);

    /** What the latest edit has done with the form. */
    private record Plan(VersionRow earlier, Row before, RestoredRows rows) {}

    private final LinkedTree tree;
    private final LinkedTables tables;
    private final Table table;
    private final OpenForm form;
    private @Nullable RefreshesSince refreshes;
    private @Nullable Plan plan;
    /* The state that a revert restores is a draft of the present one, but its content returns from this point. */
    private int followedFrom = Integer.MAX_VALUE;
    /* Counts the states that are loaded for the rows which return. */
    private RestoreMemory.Item pastStates = RestoreMemory.unlimited().item();

    public LinkRestore(LinkedTree tree, LinkedTables tables, OpenForm form) {
        this.tree = tree;
        this.tables = tables;
        this.form = form;
        table = tables.root;
    }

    @Override
    public void countIn(RestoreMemory memory) {
        pastStates = memory.item();
    }

    @Override
    public List<String> recalculated() {
        return readOnly(table, tree.part + ".").toList();
    }

    /** Returns the read-only places of some rows, whose fields begin with a prefix. */
    public static Stream<String> readOnly(Table rows, String prefix) {
        return Stream.concat(
                rows.columns.stream().filter(column -> !column.updatable && !column.isKey)
                        .map(column -> column.text != null ? column.text.name() : prefix + column.field),
                rows.children.stream().flatMap(list -> list.readOnly ? Stream.of(prefix + list.field)
                        : readOnly(list, prefix + list.field + ".*.")));
    }

    @Override
    public void follow(ContainerReplica follower) {
        followedFrom = follower.sequenceNumber();
        refreshes = new RefreshesSince(follower.container(), table, tree.part);
        follower.observe(refreshes);
    }

    @Override
    public boolean restore(String part, @Nullable Selection only, Container earlier, Container present,
            Consumer<Reason> omit) {
        SharedObject<?, ?> now = present.initialObjects().get(part);
        RefreshesSince log = refreshes != null && refreshes.hasReached(present) ? refreshes : null;
        VersionRow.Widened widened = log == null ? VersionRow.Widened.NONE : log::hasLeftEqual;
        if (part.equals(tree.part) && now instanceof SharedTree) {
            restoreForm(VersionRow.earlier(table, part, earlier, widened), only, present, widened, omit);
            return true;
        }
        if (!(now instanceof SharedString string)) {
            return part.equals(LinkMarks.PART);
        }
        for (Map.Entry<Table.Text, Table.Column> text : table.texts.entrySet()) {
            if (text.getKey().name().equals(part)) {
                boolean onlyByUsers = log != null && !log.hasEdited(part);
                boolean stays = new RestoredText(text.getKey(), string,
                        text.getValue().updatable && !form.uneditable().contains(part), onlyByUsers,
                        reason -> omit.accept(Omissions.text(part, reason)))
                        .restore(earlier, VersionRow.earlier(table, tree.part, earlier, widened));
                if (!stays && mayLackMarkup(text.getKey(), earlier, string, onlyByUsers)) {
                    omit.accept(
                            Reason.of(part + ": the hidden markup of content that returns", Omissions.INEXACT, part));
                }
                return stays;
            }
        }
        return keepsUnlinked(part, earlier, present, string, omit);
    }

    /* Returns whether content returns whose markup the history of the column may lack. */
    private boolean mayLackMarkup(Table.Text text, Container earlier, SharedString now, boolean onlyByUsers) {
        if (!(text.format() instanceof HtmlText format)
                || !(earlier.initialObjects().get(text.name()) instanceof SharedString then)) {
            return false;
        }
        String export = format.export(now);
        Row stored = HtmlText.gainsContent(export, format.export(then)) ? load() : null;
        if (stored == null) {
            return false;
        }
        // Nothing records which markup other code or an earlier release has removed.
        boolean isRecorded = onlyByUsers && LinkMarks.exist(earlier);
        return form.texts().forgotten(text, export, stored.text(text))
                .hasAfter(Math.min(followedFrom, earlier.sequenceNumber()))
                || (!isRecorded && (LinkMarks.hadHiddenMarkup(earlier, text.name())
                        || HtmlText.hidesMarkup(stored.text(text), export)));
    }

    /* The text of another release may be linked there, or may have been removed because it is secret. */
    private boolean keepsUnlinked(String part, Container earlier, Container present, SharedString now,
            Consumer<Reason> omit) {
        if (tree.texts.isDeclared(part) && !LinkMarks.wasLinked(present, part)) {
            return false;
        }
        String before = earlier.initialObjects().get(part) instanceof SharedString then ? then.getText() : "";
        boolean isField = table.columns.stream().anyMatch(column -> column.field.equals(part));
        if (!before.equals(now.getText()) && !isField) {
            omit.accept(Omissions.text(part, Cause.REMOVED.words));
        }
        return true;
    }

    private void restoreForm(VersionRow earlier, @Nullable Selection only, Container container,
            VersionRow.Widened widened, Consumer<Reason> omit) {
        if (!tree.changes(container).isEmpty()) {
            // As in a rolling deployment, when another release owns the document.
            omit.accept(Reason.of(tree.part + ": the tree, which does not fit the record of this instance",
                    Omissions.INEXACT, tree.part));
            return;
        }
        VersionRow present = VersionRow.present(table, tree.part, container);
        RestoreScope scope = RestoreScope.of(only, earlier);
        Row before = table.read(tree.in(container).root().value());
        RestoredRows rows;
        plan = null;
        pastStates.set(0);
        try {
            rows = new RestoredRows(earlier, present, before, scope, tables.store,
                    tables.deletedRows(form.document(), container.sequenceNumber(), widened, pastStates::add));
        } catch (RuntimeException e) {
            throw Failures.isTransient(e)
                    ? new RestoreRefused(Reasons.busy(LinkedTables.UNAVAILABLE).permanent(503))
                    : e;
        }
        rows.omitted.forEach(each -> omit.accept(each.reason(tree.part)));
        plan = new Plan(earlier, before, rows);
        Object record;
        try {
            record = table.record(rows.root, row -> row.isRoot() ? present.identifier() : row.id);
        } catch (RuntimeException e) {
            // A constructor can check several values together.
            LOG.log(Level.DEBUG, "The record refuses the values of a restore", e);
            throw new RestoreRefused(
                    Reason.of("This form does not fit its record", "linkNotSaved").permanent(403));
        }
        tree.in(container).root().update(old -> record);
    }

    /** Hooks can give a read-only field its earlier value, and a restored one another. */
    @Override
    public List<Reason> written(List<Reason> omitted) {
        Row stored = plan == null ? null : load();
        if (plan == null || stored == null) {
            return omitted;
        }
        Set<Reason> result = new LinkedHashSet<>(omitted);
        Map<String, VersionRow> earlier = plan.earlier.byId();
        Map<String, Row> before = plan.before.byId();
        Map<String, Row> after = stored.byId();
        for (Row planned : plan.rows.root.all().toList()) {
            VersionRow then = earlier.get(planned.id);
            Row row = after.get(planned.id);
            if (then == null || row == null) {
                continue;
            }
            for (Table.Column column : then.components().toList()) {
                if (then.value(column) instanceof VersionRow.Decoded(Object wanted)) {
                    correct(result, new Difference.Cell(planned, column), before.get(planned.id), wanted,
                            row.get(column));
                }
            }
        }
        return List.copyOf(result);
    }

    /** @param old null for a row that has returned */
    private void correct(Set<Reason> omitted, Difference.Cell planned, @Nullable Row old, @Nullable Object wanted,
            @Nullable Object stored) {
        Row row = planned.row();
        Table.Column column = planned.column();
        if (Row.same(stored, planned.value())) {
            return;
        }
        boolean wasOmitted = omitted.remove(new Omission(row, column.field, Cause.READ_ONLY).reason(tree.part));
        boolean wasRestored = old == null || !Row.same(old.get(column), planned.value());
        // Keys, versions and audit columns are expected to differ.
        if ((wasOmitted || wasRestored) && !Row.same(stored, wanted) && tables.store.keeps(row.table, column)) {
            omitted.add(new Omission(row, column.field, Cause.REWRITTEN).reason(tree.part));
        }
    }

    private @Nullable Row load() {
        DocumentKey document = form.document();
        try {
            return tables.load(List.of(document)).get(document);
        } catch (RuntimeException e) {
            // The rows only complete the omissions, and the write reports its own failure.
            LOG.log(Level.DEBUG, "Cannot read the rows of " + document + " for a restore", e);
            return null;
        }
    }
}
