package dev.thalweg.dds.directory;

import dev.thalweg.dds.directory.internal.DirectoryOperation;
import dev.thalweg.dds.directory.internal.DirectoryOperation.CreateSubDirectory;
import dev.thalweg.dds.directory.internal.DirectoryOperation.DeleteSubDirectory;
import dev.thalweg.dds.internal.KeyedOperation;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The withdrawal of a directory tree. Kept operations return to their nodes, so handles stay valid. An operation needs
 * the creation of its directory, and a creation needs the deletion of the previous directory with its name.
 */
final class DirectoryWithdrawal extends Withdrawal<DirectoryOperation, DirectoryEvent> {
    /** An operation, its directory, and the subdirectory that it creates or deletes. */
    private record Target(DirectoryOperation operation, DirectoryNode node, @Nullable DirectoryNode child) {}

    private final DirectoryKernel kernel;
    /* The operations that are set aside. The next ones are near the end. */
    private final List<Target> targets = new ArrayList<>();
    private final Set<DirectoryNode> lost = new HashSet<>();

    DirectoryWithdrawal(DirectoryKernel kernel) {
        super(kernel);
        this.kernel = kernel;
    }

    @Override
    protected List<DirectoryEvent> setAside(DirectoryOperation operation) {
        DirectoryNode node = kernel.pending.getLast().node();
        DirectoryNode made = operation instanceof CreateSubDirectory create ? node.latest(create.name()) : null;
        List<DirectoryEvent> events = super.setAside(operation);
        targets.add(new Target(operation, node,
                operation instanceof DeleteSubDirectory delete ? node.latest(delete.name()) : made));
        return events;
    }

    @Override
    protected @Nullable DirectoryOperation again(DirectoryOperation operation) {
        Target target = targets.get(indexOf(operation));
        DirectoryNode child = target.child;
        for (DirectoryNode node = child == null ? target.node : child; node != null; node = node.parent) {
            if (lost.contains(node)) {
                return null;
            }
        }
        DirectoryNode existing = operation instanceof CreateSubDirectory create ? target.node.latest(create.name())
                : null;
        return existing == null || existing == child ? operation : null;
    }

    @Override
    protected DirectoryOperation writing(DirectoryOperation operation, @Nullable JsonValue value) {
        String key = DirectoryKernel.key(operation);
        DirectoryOperation other = value == null ? new DirectoryOperation.Delete(operation.path(), key)
                : new DirectoryOperation.Set(operation.path(), key, value);
        int index = indexOf(operation);
        targets.set(index, new Target(other, targets.get(index).node, null));
        return other;
    }

    @Override
    protected List<DirectoryEvent> putBack(DirectoryOperation operation) {
        Target target = targets.remove(indexOf(operation));
        kernel.pending.addLast(new DirectoryKernel.Pending(operation, target.node));
        if (operation instanceof KeyedOperation keyed) {
            target.node.values.local(keyed);
        } else if (operation instanceof DeleteSubDirectory delete) {
            target.node.add(delete.name(), new DirectoryNode.Deletion());
        } else if (target.child != null) {
            target.node.add(target.child.name, new DirectoryNode.Creation(target.child));
        }
        return List.of();
    }

    @Override
    protected void discard(DirectoryOperation operation) {
        Target target = targets.remove(indexOf(operation));
        DirectoryNode child = target.child;
        // Another client may have created the same directory.
        if (operation instanceof CreateSubDirectory && child != null && target.node.children.get(child.name) != child) {
            lost.add(child);
        }
    }

    @Override
    protected boolean isSilent(DirectoryOperation operation) {
        return true;
    }

    /* Compares by identity: two pending operations can be equal. */
    private int indexOf(DirectoryOperation operation) {
        int index = targets.size() - 1;
        while (targets.get(index).operation != operation) {
            index--;
        }
        return index;
    }
}
