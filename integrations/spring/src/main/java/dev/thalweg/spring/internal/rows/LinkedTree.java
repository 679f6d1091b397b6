package dev.thalweg.spring.internal.rows;

import dev.thalweg.container.Container;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.dds.tree.internal.SchemaConflicts;
import dev.thalweg.dds.tree.internal.SchemaRules;
import dev.thalweg.dds.tree.internal.TreeRebuild;
import dev.thalweg.rules.Change;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TreeType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.schema.internal.Declarations;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.Table;
import dev.thalweg.spring.internal.rows.text.LinkedTexts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The part of a link's documents that has the record. */
public final class LinkedTree {
    /** The whole document, so that the link creates all its parts. */
    public final DocumentType<Container> documents;
    public final String part;
    public final LinkedTexts texts;
    public final LinkMarks marks;
    private final TreeType<Object> type;
    private final TreeSchema schema;
    private final Table table;
    private final List<Declarations.Part> parts;

    @SuppressWarnings("unchecked") // The table creates only records of this type.
    LinkedTree(LinkDefinition link, Table table) {
        this.table = table;
        parts = Objects.requireNonNullElse(Declarations.get().parts(link.type), List.of());
        List<Declarations.Part> trees = parts.stream()
                .filter(each -> each.root() != null && Declarations.get().values(each.root()) == link.record).toList();
        Table.require(trees.size() == 1 && trees.getFirst().initial() == null, link.record.getName(),
                "must be the root of exactly one tree of the document's type, without an initial value");
        part = trees.getFirst().key();
        type = (TreeType<Object>) Objects.requireNonNull(trees.getFirst().root());
        schema = type.schema();
        texts = new LinkedTexts(link, table);
        marks = new LinkMarks(part, table, parts);
        // A release may have renamed the only part.
        documents = DocumentType.of(LinkMarks.schemaOf(link.type).forAnyDocument());
    }

    public TypedTree<Object> in(Container container) {
        return TypedTree.over(container.object(part, SharedTree.TYPE), type);
    }

    /**
     * Returns the rows that a document shows, or null if the record cannot represent its tree.
     *
     * @see LinkedTexts#read
     */
    public @Nullable Row read(Container container, @Nullable Row earlier, Set<String> editedTexts) {
        try {
            Row rows = table.read(in(container).root().value());
            texts.read(container, rows, earlier, editedTexts);
            return rows;
        } catch (RuntimeException e) {
            return null;
        }
    }

    /** Returns the node that an applied change has set or inserted, or null. The change's own values have expired. */
    @Nullable
    TreeNode added(Container container, Change change) {
        boolean adds = change.kind() == Change.Kind.SET || change.kind() == Change.Kind.INSERT;
        TreeNode node = adds ? in(container).tree().root() : null;
        for (String key : change.path()) {
            node = node == null || node.kind() == TreeNode.Kind.LEAF ? null
                    : node.kind() == TreeNode.Kind.ARRAY ? node.get(Integer.parseInt(key)) : node.get(key);
        }
        return node;
    }

    /** Returns the record that a document needs for stored rows, or throws if they are unreadable. */
    public Object record(Row stored) {
        return table.record(stored, row -> row.isRoot() ? row.key() : row.id);
    }

    public void initialize(Container container, Object record) {
        in(container).initialize(record);
    }

    /** Returns the differences between a document's schema and the record for which its tree must be rebuilt. */
    List<String> conflicts(Container container) {
        return SchemaConflicts.of(schema, in(container).tree().schema());
    }

    /** Returns whether a document has exactly the record's schema, and so no other fields. */
    boolean hasOwnSchema(Container container) {
        return in(container).tree().schema().equals(schema);
    }

    /** Gives a document the record's schema, and removes the values that have no component. With rows, an update must follow. */
    void rebuild(Container container, @Nullable Row stored) {
        TreeRebuild.apply(in(container).tree(), schema,
                type.content(stored == null ? in(container).root().value() : record(stored)));
    }

    /** Returns a text that differs between two releases if one of them has a field or a part that the other lacks. */
    String fingerprint() {
        return schema.toJson().toJson() + parts.stream().map(Declarations.Part::key).sorted().toList()
                + texts.scope.scope();
    }

    /** Returns whether a document has all parts of the type, and a tree that needs neither a rebuild nor an upgrade. */
    public boolean isComplete(Container container) {
        Map<String, SharedObject<?, ?>> present = container.initialObjects();
        if (!parts.stream().allMatch(each -> present.containsKey(each.key())
                && present.get(each.key()).type().equals(each.type()))) {
            return false;
        }
        TreeSchema stored = in(container).tree().schema();
        return conflicts(container).isEmpty()
                && SchemaRules.missing(stored, SchemaConflicts.upgrade(schema, stored)) == null;
    }

    /** Returns why the tree of a document must be rebuilt, for the log. It is empty if an upgrade is enough. */
    public List<String> changes(Container container) {
        List<String> conflicts = conflicts(container);
        if (!conflicts.isEmpty()) {
            return conflicts;
        }
        try {
            Object _ = in(container).root().value();
            return List.of();
        } catch (RuntimeException e) {
            // Its message can have a user's value.
            return List.of("a value no longer fits its component");
        }
    }

    /**
     * Makes a document show stored rows. Values keep their spelling, such as 12.5 for 12.50.
     *
     * @return the {@link #changes} for which it has rebuilt the tree
     */
    public List<String> update(Container container, Row stored) {
        TypedTree<Object> tree = in(container);
        List<String> changes = changes(container);
        if (changes.isEmpty()) {
            tree.tree().upgradeSchema(SchemaConflicts.upgrade(schema, tree.tree().schema()));
        } else if (tree.tree().initialized()) {
            rebuild(container, stored);
        } else {
            tree.initialize(record(stored));
        }
        Map<String, Row> rows = stored.byId();
        tree.root().update(old -> {
            table.read(old).all().forEach(shown -> {
                Row row = rows.get(shown.id);
                if (row != null) {
                    row.table.columns.forEach(column -> row.set(column, row.shownOver(shown, column)));
                }
            });
            return record(stored);
        });
        return changes;
    }
}
