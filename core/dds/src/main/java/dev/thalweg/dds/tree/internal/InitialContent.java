package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonString;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The content that a tree shows until it is initialized, and the merging of equal initializations.
 *
 * <p>If another client's initialization has the same content as this client's, it is read with this client's nodes. So
 * pending edits, the undo history and the application's references stay valid, in any order.
 */
final class InitialContent {
    private static final int UUID_LENGTH = 36;

    private final Timeline timeline;
    private final Forest forest;
    private final Contents contents;
    private final Duplicates duplicates;
    private TreeSchema schema = TreeSchema.EMPTY;
    private @Nullable TreeContent content;
    /* The nodes of the content, from when it is first shown until a commit is sequenced. */
    private @Nullable Node root;

    InitialContent(Timeline timeline, Contents contents, Duplicates duplicates) {
        this.timeline = timeline;
        this.contents = contents;
        this.duplicates = duplicates;
        forest = timeline.forest;
    }

    /** Sets the content, unless there is one. */
    void declare(TreeSchema declaredSchema, TreeContent declared) {
        if (content == null) {
            schema = declaredSchema;
            content = declared;
        }
    }

    /** Adds the content to the present view if that is not initialized. Forgets it if it violates its schema. */
    void show() {
        TreeContent declared = content;
        if (declared != null && uninitialized()) {
            content = null;
            timeline.initial = apply(new Revision(timeline.revisions.local(), 0), declared);
            timeline.initial.showFinalSchema();
            root = forest.root.node;
            content = declared;
        }
    }

    /** Takes the content out of the view, and returns the changes that store it with the same nodes. */
    List<Change> store(Revision revision) {
        timeline.hideInitial();
        return apply(revision, content).finish();
    }

    private Editor apply(Revision revision, @Nullable TreeContent declared) {
        Editor editor = new Editor(forest, contents, duplicates, revision);
        editor.reused = root;
        editor.run(running -> running.initialize(schema, declared));
        return editor;
    }

    /** Called after each sequenced commit. No other one may get the nodes that it has taken. */
    void sequenced() {
        if (timeline.initial == null) {
            root = null;
        }
    }

    /** Returns the nodes to use for a tree that another client's commit builds. The forest shows that client's view. */
    Node adopt(Node built) {
        Commit initializing = null;
        Node own = root;
        for (Commit commit : timeline.pending) {
            if (commit.changes.size() > 1 && commit.droppedAt == Commit.NEVER && !commit.stale) {
                initializing = commit;
                List<Name> builds = commit.changes.get(1).builds;
                own = builds.isEmpty() ? null : builds.get(0).built;
            }
        }
        List<Runnable> identifiers = new ArrayList<>();
        if (own == null || own.exists() || !same(own, built, identifiers)) {
            return built;
        }
        identifiers.forEach(Runnable::run);
        if (initializing != null) {
            // Its schema may allow more than the other client's, so it remains as an upgrade.
            List<Change> changes = initializing.changes;
            initializing.changes = List.of(changes.get(changes.size() > 2 ? 2 : 0));
        }
        return own;
    }

    /** Returns whether the present view has no schema. */
    boolean uninitialized() {
        return forest.schema.schema().root().kind() == FieldSchema.Kind.FORBIDDEN;
    }

    /* Generated identifiers differ between clients. `identifiers` gets what gives those of the other one to the own nodes. */
    private boolean same(Node own, Node other, List<Runnable> identifiers) {
        List<Node> ours = own.children();
        List<Node> theirs = other.children();
        boolean same = own.type().equals(other.type()) && own.kind() == other.kind() && ours.size() == theirs.size()
                && Objects.equals(own.value(), other.value());
        for (int i = 0; same && i < ours.size(); i++) {
            Node child = theirs.get(i);
            String key = child.key();
            FieldSchema field = key == null ? null : forest.fieldOf(other, key);
            same = Objects.equals(key, ours.get(i).key());
            if (key != null && field != null && field.kind() == FieldSchema.Kind.IDENTIFIER && isUuid(child)
                    && isUuid(ours.get(i))) {
                identifiers.add(() -> own.put(key, child));
            } else {
                same &= same(ours.get(i), child, identifiers);
            }
        }
        return same;
    }

    private static boolean isUuid(Node leaf) {
        return leaf.value() instanceof JsonString text && text.value().length() == UUID_LENGTH;
    }
}
