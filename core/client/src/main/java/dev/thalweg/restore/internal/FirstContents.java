package dev.thalweg.restore.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.Resolved;
import dev.thalweg.container.internal.replica.ReplicaObserver;
import dev.thalweg.container.internal.replica.ReplicaOperation;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.internal.TreeKernel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds in the log with which content trees were initialized. Until its first edit stores it, a tree shows the initial value
 * of its type, which only the application knows.
 */
final class FirstContents implements ReplicaObserver {
    /**
     * The first content of a tree.
     *
     * @param copy     a detached tree that has it
     * @param withEdit whether an edit has followed in the same message, as it does for an initial value
     */
    record First(SharedTree copy, int sequenceNumber, boolean withEdit) {}

    private final Container follower;
    private final BiConsumer<SharedTree, SharedTree> copied;
    /* The paths of the trees that have had a root. */
    private final Set<String> filled = new HashSet<>();
    private final Map<String, First> found = new HashMap<>();

    /** @param copied receives each copy and the follower's tree, while both show the same content */
    FirstContents(Container follower, BiConsumer<SharedTree, SharedTree> copied) {
        this.follower = follower;
        this.copied = copied;
    }

    /** Returns the first content of the tree at a path, or null if the log has none that can be an initial value. */
    @Nullable
    First at(String path) {
        return found.get(path);
    }

    @Override
    public void before(ReplicaOperation operation) {
        String path = operation.path();
        if (path == null) {
            return;
        }
        First first = found.get(path);
        if (first != null && first.sequenceNumber == operation.sequenceNumber()) {
            found.put(path, new First(first.copy, first.sequenceNumber, true));
        }
        // This root is older than the log that is followed.
        onFirstRoot(path, root -> {});
    }

    @Override
    public void after(ReplicaOperation operation) {
        String path = operation.path();
        if (path == null) {
            return;
        }
        onFirstRoot(path, root -> {
            if (!hasHandle(root)) {
                SharedTree copy = (SharedTree) Structures.empty(root.tree());
                try {
                    copy.initialize(root.tree().schema(), content(root));
                } catch (IllegalArgumentException e) {
                    // Its author has violated the schema. The restore then names the tree as left out.
                    return;
                }
                copied.accept(copy, root.tree());
                found.put(path, new First(copy, operation.sequenceNumber(), false));
            }
        });
    }

    private void onFirstRoot(String path, Consumer<TreeNode> action) {
        if (!filled.contains(path) && follower.resolve(new Handle(path)) instanceof Resolved.Structure structure
                && structure.object() instanceof SharedTree tree
                && ChannelDriver.positional(tree) instanceof TreeKernel kernel) {
            kernel.readSequenced(() -> {
                TreeNode root = tree.root();
                if (root != null) {
                    filled.add(path);
                    action.accept(root);
                }
            });
        }
    }

    /* An initial value is the same in all documents, so it has none. */
    private static boolean hasHandle(TreeNode node) {
        return node.kind() == TreeNode.Kind.LEAF ? Handle.read(node.value()) != null
                : node.children().stream().anyMatch(FirstContents::hasHandle);
    }

    private static TreeContent content(TreeNode node) {
        return switch (node.kind()) {
            case LEAF -> TreeContent.of(node.value());
            case ARRAY ->
                    new TreeContent.Elements(node.type(),
                            node.children().stream().map(FirstContents::content).toList());
            case OBJECT, MAP -> {
                Map<String, TreeContent> fields = new LinkedHashMap<>();
                node.children().forEach(child -> fields.put(String.valueOf(child.key()), content(child)));
                yield new TreeContent.Fields(node.type(), fields);
            }
        };
    }
}
