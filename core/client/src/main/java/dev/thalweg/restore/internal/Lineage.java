package dev.thalweg.restore.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.Resolved;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.sequence.internal.Survivors;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells which characters, nodes, rows and columns of an earlier state still exist, and where. Their content cannot tell
 * that: it may be equal in several, or have changed completely.
 */
/*
 * A second replica, the follower, begins in the earlier state and applies the log up to the present one. So its trees
 * have the shape of the earlier ones at first, and that of the present ones in the end, while its nodes stay the same
 * objects. Its strings and matrices follow their units through the copies that name them.
 *
 * Text, rows and columns that an undo or an earlier restore has brought back count as the originals if they have
 * exactly the earlier content and place. In rich text, the marker and the line feed of a block belong to the text that
 * they enclose, also after a split or a join.
 */
public final class Lineage {
    /** Knows nothing, for a restore that only serves to list the differences of two states. */
    static final Lineage COMPARISON = new Lineage(null, true);

    private final Map<SharedObject<?, ?>, SharedTree> trees = new HashMap<>();
    private final IdentityHashMap<TreeNode, TreeNode> earlierByFollowing = new IdentityHashMap<>();
    private final Map<SharedObject<?, ?>, List<Survivors>> sequences = new HashMap<>();
    private final @Nullable String unknownBecause;
    private final boolean comparesOnly;
    private @Nullable FirstContents firstContents;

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
    public static Lineage of(Container earlier, ContainerReplica follower) {
        Lineage lineage = empty();
        for (SharedObject<?, ?> object : Structures.all(earlier)) {
            if (follower.container().resolve(earlier.handle(object)) instanceof Resolved.Structure following) {
                lineage.watch(object, following.object());
            }
        }
        FirstContents firsts = new FirstContents(follower.container(), lineage::watch);
        follower.observe(firsts);
        lineage.firstContents = firsts;
        return lineage;
    }

    private void watch(SharedObject<?, ?> earlier, SharedObject<?, ?> following) {
        if (earlier instanceof SharedTree then && following instanceof SharedTree tree) {
            trees.put(earlier, tree);
            pair(tree.root(), then.root(), earlierByFollowing::put);
        } else if (ChannelDriver.positional(following) instanceof Survivors.Source source) {
            sequences.put(earlier, source.sequences().stream().map(Survivors::new).toList());
        }
    }

    /** Returns the content with which the tree at a path has been initialized since the earlier state, or null. */
    FirstContents.@Nullable First firstContent(String path) {
        return firstContents == null ? null : firstContents.at(path);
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
        IdentityHashMap<TreeNode, TreeNode> nodes = new IdentityHashMap<>();
        pair(following.root(), present.root(), (node, now) -> {
            TreeNode then = earlierByFollowing.get(node);
            if (then != null) {
                nodes.put(then, now);
            }
        });
        return nodes;
    }

    /**
     * Returns what has become of a sequence, or {@link Origins#UNKNOWN}.
     *
     * @param index 0 for a string and for the rows of a matrix, 1 for its columns
     */
    Origins origins(SharedObject<?, ?> earlier, int index) {
        List<Survivors> followed = sequences.get(earlier);
        return followed == null ? Origins.UNKNOWN : new Origins(followed.get(index).ranges());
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
}
