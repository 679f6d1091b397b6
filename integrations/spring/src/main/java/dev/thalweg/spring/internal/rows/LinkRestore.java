package dev.thalweg.spring.internal.rows;

import dev.thalweg.container.Container;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.restore.internal.LinkedParts;
import dev.thalweg.spring.RowLink;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Makes the edits of a restore in the form of a link, and tells which texts stay. Thread-safe. */
final class LinkRestore implements LinkedParts {
    private static final System.Logger LOG = SafeLog.of(RowLink.class);
    private static final Pattern END_TAG = Pattern.compile("</\\w+>");
    private static final Pattern BLOCK_START = Pattern
            .compile("(?i)\\s*<(?:p|div|h[1-6]|[ou]l|table|pre|blockquote)[\\s>]");

    private final LinkedTree tree;
    private final Table table;

    LinkRestore(LinkedTree tree, Table table) {
        this.tree = tree;
        this.table = table;
    }

    @Override
    public boolean restore(String part, Container earlier, Container present, Consumer<String> omit) {
        Object then = earlier.initialObjects().get(part);
        Object now = present.initialObjects().get(part);
        if (part.equals(tree.part) && now instanceof SharedTree form) {
            restoreForm(VersionRow.root(table, then instanceof SharedTree old ? old : null), present, form, omit);
            return true;
        }
        Table.Text text = table.texts.keySet().stream().filter(each -> each.name().equals(part)).findFirst()
                .orElse(null);
        return text != null && now instanceof SharedString string
                && keepsText(text, then instanceof SharedString old ? old : null, string, omit);
    }

    private void restoreForm(VersionRow earlier, Container container, SharedTree form, Consumer<String> omit) {
        if (!tree.changes(container).isEmpty()) {
            // As in a rolling deployment, when another release owns the document.
            omit.accept("the tree, which does not fit the record of this instance");
            return;
        }
        VersionRow present = VersionRow.root(table, form);
        tree.in(container).root().update(record -> {
            RestoredRows rows = new RestoredRows(earlier, present, table.read(record));
            rows.omitted().forEach(omit);
            try {
                return table.record(rows.root, row -> row.isRoot() ? present.identifier() : row.id);
            } catch (RuntimeException e) {
                // A constructor can check several values together.
                LOG.log(Level.DEBUG, "The record refuses the values of a restore", e);
                throw new Refused("This form does not fit its record");
            }
        });
    }

    private boolean keepsText(Table.Text text, @Nullable SharedString then, SharedString now, Consumer<String> omit) {
        String before = then == null ? "" : text.format().export(then);
        if (before.equals(text.format().export(now))) {
            // Only suggestions can differ.
            return then == null;
        }
        String reason = then == null ? RestoredRows.NEW
                : !Objects.requireNonNull(table.texts.get(text)).updatable ? RestoredRows.READ_ONLY
                        : before.isEmpty() ? "was empty then and stays as it is"
                                : hadOtherFormat(text, then, now) ? RestoredRows.OTHER_TYPE : null;
        if (reason != null) {
            omit.accept("the linked text, which " + reason);
        }
        return reason != null;
    }

    /* No document records the format. A rich text with one paragraph needs no marker, so tags must tell the rest. */
    private static boolean hadOtherFormat(Table.Text text, SharedString then, SharedString now) {
        if (text.format() instanceof HtmlText) {
            return !hasMarkers(then) && hasTags(then) && !hasTags(now);
        }
        return !hasMarkers(now)
                && (hasMarkers(then) || (!hasTags(then) && BLOCK_START.matcher(now.getText()).lookingAt()));
    }

    private static boolean hasTags(SharedString text) {
        return END_TAG.matcher(text.getText()).find();
    }

    private static boolean hasMarkers(SharedString text) {
        return text.getSegments(0, text.getLength()).stream().anyMatch(segment -> !(segment instanceof Segment.Text));
    }
}
