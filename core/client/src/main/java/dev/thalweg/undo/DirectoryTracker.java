package dev.thalweg.undo;

import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.directory.internal.DirectoryOperation;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.KeyedOperation;
import dev.thalweg.json.JsonValue;
import dev.thalweg.undo.UndoOutcome.Reason;
import dev.thalweg.undo.WriteHistory.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the edits of a directory tree: the keys of all directories, and the creation and deletion of subdirectories.
 * {@link KeyedTracker} describes the handling of keys.
 */
/*
 * Undoing a creation deletes the subdirectory only if it is empty and no other client has created it as well.
 *
 * Undoing a deletion creates the subdirectory again with its previous content. For the service, this is another
 * directory. The previous content includes the edits that other clients made before the deletion was sequenced. If the
 * subdirectory is restored before that, these edits are repeated in the new directory as they arrive, except for
 * deletions of subdirectories: this client may have written to them since.
 */
final class DirectoryTracker extends KeyedTracker<DirectoryOperation> {
    private final SharedDirectory root;
    /** The creations in the undo and redo stacks, by path. */
    private final Map<String, CreationPart> created = new HashMap<>();
    /** The pending deletions. */
    private final Set<PendingDeletion> deletions = new LinkedHashSet<>();
    /** The histories by the path of their directory, and again by that of each directory above it. */
    private final Map<String, Set<WriteHistory>> below = new HashMap<>();

    DirectoryTracker(UndoRedoStackManager manager, SharedDirectory root) {
        super(manager, root);
        this.root = root;
    }

    @Override
    PendingEdit record(DirectoryOperation operation) {
        return switch (operation) {
            case DirectoryOperation.Set set -> pendingWrite(location(set.path(), set.key()), set.value());
            case DirectoryOperation.Delete delete -> pendingWrite(location(delete.path(), delete.key()), null);
            case DirectoryOperation.Clear clear -> {
                Set<String> locations = new LinkedHashSet<>();
                Directory directory = root.getWorkingDirectory(clear.path());
                if (directory != null) {
                    directory.forEach((key, value) -> locations.add(location(clear.path(), key)));
                }
                forEachIn(clear.path(), history -> locations.add(history.location));
                yield pendingClear(clear.path(), locations);
            }
            case DirectoryOperation.CreateSubDirectory create -> {
                if (manager.offStack()) {
                    share(create);
                    yield new PendingEdit();
                }
                yield new PendingPart(manager.step(), new CreationPart(create.path(), create.name()));
            }
            case DirectoryOperation.DeleteSubDirectory delete -> new PendingDeletion(manager.step(),
                    new DeletionPart(delete.path(), delete.name()));
        };
    }

    @Override
    boolean canRecord(DirectoryOperation operation) {
        Directory directory = root.getWorkingDirectory(operation.path());
        return deletions.isEmpty() && directory != null && switch (operation) {
            case DirectoryOperation.Set set ->
                    !isPending(location(set.path(), set.key())) && !directory.pending(set.key());
            case DirectoryOperation.Delete delete ->
                    !isPending(location(delete.path(), delete.key())) && !directory.pending(delete.key());
            case DirectoryOperation.Clear clear -> !hasPendingEdits();
            case DirectoryOperation.CreateSubDirectory create ->
                    root.getWorkingDirectory(join(create.path(), create.name())) == null;
            case DirectoryOperation.DeleteSubDirectory delete -> !hasPendingEdits();
        };
    }

    @Override
    void untracked(DirectoryOperation operation) {
        if (deletions.isEmpty() && operation instanceof DirectoryOperation.Set set) {
            untracked(location(set.path(), set.key()), set.value());
        } else if (deletions.isEmpty() && operation instanceof DirectoryOperation.Delete delete) {
            untracked(location(delete.path(), delete.key()), null);
        }
    }

    @Override
    void remote(DirectoryOperation operation) {
        boolean deleted = false;
        boolean restored = false;
        for (PendingDeletion deletion : deletions) {
            if (within(operation.path(), deletion.deleted.path)) {
                deletion.deleted.content.apply(operation, deletion.deleted.path);
                deleted |= deletion.deleted.restored == null;
                restored = !deleted;
            }
        }
        if (deleted && operation instanceof KeyedOperation) {
            // The visible directory at that path, if any, is another one.
            return;
        }
        if (restored) {
            prepareRepeat(operation);
        }
        switch (operation) {
            case DirectoryOperation.Set set -> remote(location(set.path(), set.key()), set.value());
            case DirectoryOperation.Delete delete -> remote(location(delete.path(), delete.key()), null);
            case DirectoryOperation.Clear clear -> forEachIn(clear.path(), history -> remote(history, null));
            case DirectoryOperation.CreateSubDirectory create -> share(create);
            case DirectoryOperation.DeleteSubDirectory delete -> deleted(delete.path(), delete.name());
        }
        if (restored) {
            forEachIn(operation.path(), this::repair);
        }
    }

    /* Keeps an undo from deleting a directory that has also been created by an edit which it must keep. */
    private void share(DirectoryOperation.CreateSubDirectory create) {
        CreationPart part = created.get(join(create.path(), create.name()));
        if (part != null) {
            part.shared = true;
        }
    }

    /* While another deletion is in effect, remote edits are not repeated. */
    @Override
    public boolean repairs(Object operation) {
        boolean found = false;
        for (PendingDeletion deletion : deletions) {
            if (deletion.deleted.restored == null) {
                return false;
            }
            found |= deletion.operation == operation;
        }
        return found;
    }

    /** Prepares to repeat a remote edit of a deleted directory in the one that has replaced it. */
    private void prepareRepeat(DirectoryOperation operation) {
        if (operation instanceof DirectoryOperation.Set set) {
            requireHistory(location(set.path(), set.key()));
        } else if (operation instanceof DirectoryOperation.CreateSubDirectory create) {
            ChannelDriver.of(channel).afterThisMessage(() -> {
                Directory above = root.getWorkingDirectory(create.path());
                if (!closed && above != null && !above.hasSubDirectory(create.name())) {
                    perform(new PendingEdit(), () -> above.createSubDirectory(create.name()));
                }
            });
        }
    }

    /*
     * Processes a remote deletion. If a directory is still visible at the path, it is another one, which this client
     * created after the deletion. If this client's creation is pending, the directory will exist again, but only with
     * this client's pending edits.
     */
    private void deleted(String parent, String child) {
        String path = join(parent, child);
        // Otherwise a repair would delete what others write to a new directory at that path.
        endClears(scope -> within(scope, path));
        Directory above = root.getWorkingDirectory(parent);
        if (above != null && above.hasSubDirectory(child)) {
            return;
        }
        if (above == null || !above.pendingSubDirectory(child)) {
            resetHistories(path);
            return;
        }
        for (WriteHistory history : historiesWithin(path)) {
            remote(history, null);
        }
    }

    /**
     * Resets the histories of all keys in a deleted subdirectory, so that its writes can no longer be undone.
     *
     * @return the previous tops of the histories
     */
    private Map<WriteHistory, Write> resetHistories(String path) {
        Map<WriteHistory, Write> tops = new HashMap<>();
        for (WriteHistory history : historiesWithin(path)) {
            tops.put(history, history.top);
            history.top = new Write(null, null, null);
        }
        return tops;
    }

    /** Returns the histories of the keys in a directory and its subdirectories. */
    private Iterable<WriteHistory> historiesWithin(String path) {
        return path.equals("/") ? all() : below.getOrDefault(path, Set.of());
    }

    private void forEachIn(String directory, Consumer<WriteHistory> visitor) {
        for (WriteHistory history : historiesWithin(directory)) {
            if (path(history.location).equals(directory)) {
                visitor.accept(history);
            }
        }
    }

    /* The undo of a later deletion must not bring the value back. */
    @Override
    void writeWithdrawn(WriteHistory history, Write write) {
        String path = path(history.location);
        String key = key(history.location, path);
        Write below = Write.remaining(write);
        for (PendingDeletion deletion : deletions) {
            DeletionPart part = deletion.deleted;
            if (below != null && part.tops.get(history) == write) {
                part.tops.put(history, below);
                part.content.put(path, key, below.value, part.path);
            }
        }
    }

    @Override
    void historyChanged(WriteHistory history, boolean added) {
        for (String path = path(history.location); path.length() > 1; path = parent(path)) {
            Set<WriteHistory> histories = below.computeIfAbsent(path, absent -> new LinkedHashSet<>());
            if (added) {
                histories.add(history);
            } else if (histories.remove(history) && histories.isEmpty()) {
                below.remove(path);
            }
        }
    }

    /** The creation of a subdirectory. */
    private final class CreationPart extends Part {
        private final String parent;
        private final String child;
        private final String path;
        private boolean shared;
        /* Whether the latest undo has deleted the directory. A redo must not bring back one that others have deleted. */
        private boolean reverted;
        /* The directory that the latest redo has created. */
        private @Nullable Directory redone;

        CreationPart(String parent, String child) {
            super(DirectoryTracker.this, join(parent, child));
            this.parent = parent;
            this.child = child;
            this.path = join(parent, child);
            created.put(path, this);
        }

        @Override
        @Nullable
        Reason revert(List<Runnable> back) {
            Directory above = root.getWorkingDirectory(parent);
            Directory directory = above == null ? null : above.getSubDirectory(child);
            reverted = false;
            if (above == null || directory == null) {
                return Reason.GONE;
            }
            if (shared || directory.size() > 0 || directory.countSubDirectory() > 0) {
                return Reason.OVERWRITTEN;
            }
            perform(new PendingEdit(), () -> above.deleteSubDirectory(child));
            reverted = true;
            return null;
        }

        @Override
        @Nullable
        Reason reapply(List<Runnable> back) {
            Directory above = root.getWorkingDirectory(parent);
            if (!reverted || above == null || above.hasSubDirectory(child)) {
                return Reason.GONE;
            }
            perform(new PendingEdit(), () -> redone = above.createSubDirectory(child));
            return null;
        }

        @Override
        void forget() {
            if (created.get(path) == this) {
                created.remove(path);
            }
        }
    }

    /** The deletion of a subdirectory. */
    private final class DeletionPart extends Part {
        private final String parent;
        private final String child;
        private final String path;
        private final Map<WriteHistory, Write> tops;
        private final Subtree content;
        private @Nullable Directory restored;

        DeletionPart(String parent, String child) {
            super(DirectoryTracker.this, join(parent, child));
            this.parent = parent;
            this.child = child;
            this.path = join(parent, child);
            Directory directory = root.getWorkingDirectory(path);
            this.content = directory == null ? new Subtree() : Subtree.of(directory);
            this.tops = resetHistories(path);
        }

        @Override
        @Nullable
        Reason revert(List<Runnable> back) {
            Directory above = root.getWorkingDirectory(parent);
            if (above == null || above.hasSubDirectory(child)) {
                return Reason.GONE;
            }
            back.add(() -> restored = null);
            restored = make(above, child, content, back);
            tops.forEach((history, top) -> {
                Write previousTop = history.top;
                if (previousTop.step == null) {
                    back.add(() -> history.top = previousTop);
                    setTop(history, top);
                }
            });
            return null;
        }

        @Override
        @Nullable
        Reason reapply(List<Runnable> back) {
            Directory above = root.getWorkingDirectory(parent);
            Directory directory = above == null ? null : above.getSubDirectory(child);
            if (above == null || directory == null) {
                return Reason.GONE;
            }
            CreationPart creation = created.get(path);
            boolean own = directory == restored || creation != null && directory == creation.redone;
            if (!own || !Subtree.of(directory).same(content)) {
                return Reason.OVERWRITTEN;
            }
            perform(new PendingDeletion(null, this), () -> above.deleteSubDirectory(child));
            Map<WriteHistory, Write> previousTops = resetHistories(path);
            restored = null;
            back.add(() -> {
                restored = directory;
                previousTops.forEach((history, top) -> history.top = top);
            });
            return null;
        }

        private Directory make(Directory above, String name, Subtree subtree, List<Runnable> back) {
            List<Directory> made = new ArrayList<>(1);
            perform(new PendingEdit(), () -> made.add(above.createSubDirectory(name)));
            Directory directory = made.get(0);
            subtree.values.forEach((key, value) -> {
                String location = location(directory.path(), key);
                restore(location, value, tops.get(history(location)), back);
            });
            subtree.children.forEach((below, deeper) -> make(directory, below, deeper, back));
            return directory;
        }
    }

    /** A pending deletion. Until it is sequenced, remote edits can change the content to restore. */
    private final class PendingDeletion extends PendingEdit {
        private final @Nullable Step step;
        private final DeletionPart deleted;

        /**
         * Creates a pending deletion.
         *
         * @param step the step to which its part is added, or null if the deletion is redone
         */
        PendingDeletion(@Nullable Step step, DeletionPart part) {
            this.step = step;
            this.part = part;
            deleted = part;
            if (step != null) {
                step.parts.add(part);
            }
        }

        @Override
        void submitted(Object operation) {
            super.submitted(operation);
            deletions.add(this);
        }

        @Override
        void completed() {
            deletions.remove(this);
            // The undo of the deletion brings the earlier writes back, so later ones do not supersede them.
            deleted.tops.keySet().forEach(history -> history.acknowledged = null);
        }

        @Override
        void withdrawn() {
            deletions.remove(this);
            historiesWithin(deleted.path).forEach(history -> setTop(history, deleted.tops.get(history)));
        }

        @Override
        void rolledBack() {
            deletions.remove(this);
            if (step != null) {
                deleted.tops.forEach((history, top) -> history.top = top);
                manager.removePart(step, deleted);
            }
        }
    }

    @Override
    @Nullable
    JsonValue read(String location) {
        String path = path(location);
        Directory directory = root.getWorkingDirectory(path);
        return directory == null ? null : directory.get(key(location, path));
    }

    @Override
    void write(String location, @Nullable JsonValue value) {
        String path = path(location);
        Directory directory = root.getWorkingDirectory(path);
        if (directory == null) {
            return;
        }
        if (value == null) {
            directory.delete(key(location, path));
        } else {
            directory.set(key(location, path), value);
        }
    }

    @Override
    @Nullable
    Reason unavailable(String location) {
        return root.getWorkingDirectory(path(location)) == null ? Reason.GONE : null;
    }

    @Override
    String scope(String location) {
        return path(location);
    }

    @Override
    String name(String location) {
        String path = path(location);
        return path + " " + key(location, path);
    }

    /* Keys can contain any character, so the length of the path marks where the key begins. */
    private static String location(String path, String key) {
        return path.length() + ":" + path + key;
    }

    private static String path(String location) {
        int colon = location.indexOf(':');
        return location.substring(colon + 1, colon + 1 + Integer.parseInt(location.substring(0, colon)));
    }

    private static String key(String location, String path) {
        return location.substring(location.indexOf(':') + 1 + path.length());
    }

    /* Returns an empty string for a subdirectory of the root. */
    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    private static String join(String path, String name) {
        return path.equals("/") ? path + name : path + "/" + name;
    }

    static boolean within(String path, String above) {
        return path.equals(above) || path.startsWith(above + "/");
    }
}
