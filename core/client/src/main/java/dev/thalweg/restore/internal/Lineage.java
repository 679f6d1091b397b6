package dev.thalweg.restore.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.Resolved;
import dev.thalweg.container.internal.Replica;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.matrix.MatrixEvent;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEdit;
import dev.thalweg.dds.string.StringEvent;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.platform.Subscription;
import dev.thalweg.restore.internal.MatrixMatch.Common;
import dev.thalweg.restore.internal.MatrixMatch.Grid;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells which characters, nodes, rows and columns of an earlier state still exist, and where. Their content cannot tell
 * that: it may be equal in several, or have changed completely.
 */
/*
 * A second replica, the follower, begins in the earlier state and applies the log up to the present one. So its trees
 * have the shape of the earlier ones at first, and that of the present ones in the end, while its nodes stay the same
 * objects. The events of its strings and matrices tell which positions are inserted and removed.
 *
 * A restore can only insert copies of what was removed. They are recognized directly after it, before further edits
 * change them, and count as the originals from then on.
 */
public final class Lineage {
    /** Knows nothing, for a restore that only serves to list the differences of two states. */
    static final Lineage COMPARISON = new Lineage(null, true);

    private final Map<SharedObject<?, ?>, SharedTree> trees = new HashMap<>();
    private final Map<TreeNode, TreeNode> earlierByFollowing = new HashMap<>();
    private final Map<SharedObject<?, ?>, FollowedMatrix> matrices = new HashMap<>();
    private final Map<SharedObject<?, ?>, FollowedString> strings = new HashMap<>();
    private final @Nullable String unknownBecause;
    private final boolean comparesOnly;
    /* The client whose restore is being applied, and what it has edited. */
    private @Nullable String restorer;
    private final Set<Followed> restored = new LinkedHashSet<>();

    private Lineage(@Nullable String unknownBecause, boolean comparesOnly) {
        this.unknownBecause = unknownBecause;
        this.comparesOnly = comparesOnly;
    }

    /** Returns one that knows nothing, and needs nothing. */
    public static Lineage empty() {
        return new Lineage(null, false);
    }

    /**
     * Returns one that knows nothing, because the log cannot be followed.
     *
     * @param reason a clause for the result of the restore
     */
    public static Lineage unknown(String reason) {
        return new Lineage(reason, false);
    }

    /** Returns whether a document has data structures whose restore needs the log. */
    public static boolean isNeeded(Container earlier) {
        return Structures.all(earlier).stream().anyMatch(Lineage::isNeeded);
    }

    static boolean isNeeded(SharedObject<?, ?> object) {
        return object instanceof SharedString || object instanceof SharedTree || object instanceof SharedMatrix;
    }

    /** Returns one that follows the edits of a second replica, which is in the earlier state now. */
    public static Lineage of(Container earlier, Replica follower) {
        Lineage lineage = empty();
        for (SharedObject<?, ?> object : Structures.all(earlier)) {
            if (follower.container().resolve(earlier.handle(object)) instanceof Resolved.Structure following) {
                lineage.watch(object, following.object());
            }
        }
        follower.observe(new Replica.Observer() {
            @Override
            public void before(Replica.Operation operation) {
                lineage.applying(operation.clientId(), follower.container());
            }
        });
        return lineage;
    }

    private void watch(SharedObject<?, ?> earlier, SharedObject<?, ?> following) {
        if (earlier instanceof SharedTree then && following instanceof SharedTree tree) {
            trees.put(earlier, tree);
            pair(tree.root(), then.root(), earlierByFollowing::put);
        } else if (earlier instanceof SharedMatrix then && following instanceof SharedMatrix matrix) {
            FollowedMatrix followed = new FollowedMatrix(then, matrix);
            matrices.put(earlier, followed);
            Subscription unused = matrix.subscribe(event -> edited(followed.follow(event)));
        } else if (earlier instanceof SharedString then && following instanceof SharedString string) {
            FollowedString followed = new FollowedString(then, string);
            strings.put(earlier, followed);
            Subscription unused = string.subscribe(event -> edited(followed.follow(event)));
        }
    }

    private void applying(String clientId, Container follower) {
        if (!clientId.equals(restorer)) {
            restored.forEach(Followed::recognizeCopies);
            restored.clear();
            restorer = Turn.restores(follower.quorum().member(clientId)) ? clientId : null;
        }
    }

    private void edited(Followed structure) {
        if (restorer != null) {
            restored.add(structure);
        }
    }

    /** Returns why the log could not be followed, or null. */
    @Nullable
    String unknownBecause() {
        return unknownBecause;
    }

    /** Returns whether nobody edits concurrently, so that whatever is similar may be kept. */
    boolean comparesOnly() {
        return comparesOnly;
    }

    /** Returns the present nodes by the earlier ones, or null if that is unknown. The tree must not have been edited. */
    @Nullable
    Map<TreeNode, TreeNode> nodes(SharedTree earlier, SharedTree present) {
        SharedTree following = trees.get(earlier);
        if (following == null) {
            return null;
        }
        Map<TreeNode, TreeNode> nodes = new HashMap<>();
        pair(following.root(), present.root(), (node, now) -> {
            TreeNode then = earlierByFollowing.get(node);
            if (then != null) {
                nodes.put(then, now);
            }
        });
        return nodes;
    }

    /** Returns the lines that a matrix still has, or null if that is unknown. */
    @Nullable
    Common lines(SharedMatrix earlier) {
        FollowedMatrix followed = matrices.get(earlier);
        return followed == null ? null : followed.kept();
    }

    /** Returns the characters and markers that a string still has, or null if that is unknown. */
    @Nullable
    Lines characters(SharedString earlier) {
        FollowedString followed = strings.get(earlier);
        return followed == null ? null : followed.origins.kept();
    }

    /** Passes on the nodes that are in the same places of two subtrees with the same shape. */
    static void pair(@Nullable TreeNode one, @Nullable TreeNode other, BiConsumer<TreeNode, TreeNode> pairs) {
        if (one != null && other != null) {
            pairs.accept(one, other);
            List<TreeNode> children = one.children();
            List<TreeNode> others = other.children();
            for (int i = 0; i < Math.min(children.size(), others.size()); i++) {
                pair(children.get(i), others.get(i), pairs);
            }
        }
    }

    /** A string or a matrix of the follower. */
    private interface Followed {
        void recognizeCopies();
    }

    private static final class FollowedString implements Followed {
        private final SharedString earlier;
        private final SharedString string;
        private Origins origins;

        FollowedString(SharedString earlier, SharedString string) {
            this.earlier = earlier;
            this.string = string;
            origins = new Origins(string.getLength());
        }

        Followed follow(StringEvent event) {
            for (StringEdit edit : event instanceof StringEvent.SequenceDelta delta ? delta.edits()
                    : List.<StringEdit>of()) {
                if (edit instanceof StringEdit.Insert insert) {
                    origins.changed(insert.position(), 0, insert.segment().length());
                } else if (edit instanceof StringEdit.Remove remove) {
                    origins.changed(remove.start(), remove.end() - remove.start(), 0);
                }
            }
            return this;
        }

        @Override
        public void recognizeCopies() {
            origins = new Origins(Lines.of(KeptText.complete(new Characters(earlier, properties -> properties),
                    new Characters(string, properties -> properties), origins.kept().matching(earlier.getLength()))),
                    string.getLength());
        }
    }

    private static final class FollowedMatrix implements Followed {
        private final SharedMatrix earlier;
        private final SharedMatrix matrix;
        private Origins rows;
        private Origins columns;

        FollowedMatrix(SharedMatrix earlier, SharedMatrix matrix) {
            this.earlier = earlier;
            this.matrix = matrix;
            rows = new Origins(matrix.rowCount());
            columns = new Origins(matrix.colCount());
        }

        Followed follow(MatrixEvent event) {
            if (event instanceof MatrixEvent.RowsChanged edit) {
                rows.changed(edit.start(), edit.removed(), edit.inserted());
            } else if (event instanceof MatrixEvent.ColsChanged edit) {
                columns.changed(edit.start(), edit.removed(), edit.inserted());
            }
            return this;
        }

        Common kept() {
            return new Common(rows.kept(), columns.kept());
        }

        @Override
        public void recognizeCopies() {
            Common common = MatrixMatch.complete(Grid.of(earlier, value -> value), Grid.of(matrix, value -> value),
                    kept());
            rows = new Origins(common.rows(), matrix.rowCount());
            columns = new Origins(common.columns(), matrix.colCount());
        }
    }
}
