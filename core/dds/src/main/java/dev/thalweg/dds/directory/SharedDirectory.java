package dev.thalweg.dds.directory;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.directory.internal.DirectoryOperation;
import dev.thalweg.dds.internal.LazyChannelType;
import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A collaborative tree of directories, each with its own keys and values. Each key is last-writer-wins in the total
 * order. An operation on a directory that was deleted concurrently has no effect, even if another directory has been
 * created at that path. Local changes apply optimistically.
 *
 * <p>Compatible with Fluid's SharedDirectory. This handle is the root directory. Its listeners receive the events of
 * the whole tree.
 *
 * <p>It differs from Fluid's in these points:
 * <ul>
 * <li>Names that a path cannot represent (empty, {@code .} and {@code ..}) and paths of 250 or more levels are
 *     rejected, and a remote operation of such a depth quarantines the channel. Fluid accepts them, but the names then
 *     refer to other subdirectories, and not every client can load the summary.
 * <li>Fluid reports a subdirectory once for each creation of a parent, and Thalweg reports it once.
 * <li>Fluid's summaries include the writer's pending changes of subdirectories. Thalweg's have only the sequenced
 *     state.
 * </ul>
 *
 * <p>A directory that was deleted accepts no edits, even if another one with its name is created later.
 */
public final class SharedDirectory extends SharedObject<DirectoryOperation, DirectoryEvent> implements Directory {
    /** The channel type. */
    public static final ChannelType<SharedDirectory> TYPE = new LazyChannelType<>(ChannelType.of(
            "https://graph.microsoft.com/types/directory", "0.1",
            (id, replica) -> new SharedDirectory(id, new DirectoryKernel()),
            (id, replica, summary) -> new SharedDirectory(id, DirectorySummary.read(summary))));

    private final DirectoryKernel kernel;
    private final SubDirectory root;

    private SharedDirectory(String id, DirectoryKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
        this.root = new SubDirectory(kernel, kernel.root());
        kernel.bind(this);
    }

    @Override
    public ChannelType<SharedDirectory> type() {
        return TYPE;
    }

    @Override
    public String path() {
        return root.path();
    }

    /** Returns false, because the root cannot be deleted. */
    @Override
    public boolean disposed() {
        return false;
    }

    @Override
    public @Nullable JsonValue get(String key) {
        return root.get(key);
    }

    @Override
    public boolean has(String key) {
        return root.has(key);
    }

    @Override
    public int size() {
        return root.size();
    }

    @Override
    public List<String> keys() {
        return root.keys();
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super JsonValue> visitor) {
        root.forEach(visitor);
    }

    @Override
    public boolean pending(String key) {
        return root.pending(key);
    }

    @Override
    public void set(String key, JsonValue value) {
        root.set(key, value);
    }

    @Override
    public boolean delete(String key) {
        return root.delete(key);
    }

    @Override
    public void clear() {
        root.clear();
    }

    @Override
    public Directory createSubDirectory(String name) {
        return root.createSubDirectory(name);
    }

    @Override
    public @Nullable Directory getSubDirectory(String name) {
        return root.getSubDirectory(name);
    }

    @Override
    public boolean hasSubDirectory(String name) {
        return root.hasSubDirectory(name);
    }

    @Override
    public boolean pendingSubDirectory(String name) {
        return root.pendingSubDirectory(name);
    }

    @Override
    public boolean deleteSubDirectory(String name) {
        return root.deleteSubDirectory(name);
    }

    @Override
    public int countSubDirectory() {
        return root.countSubDirectory();
    }

    @Override
    public void forEachSubDirectory(BiConsumer<? super String, ? super Directory> visitor) {
        root.forEachSubDirectory(visitor);
    }

    @Override
    public @Nullable Directory getWorkingDirectory(String relativePath) {
        return root.getWorkingDirectory(relativePath);
    }

    @Override
    public String toString() {
        return root.toString();
    }

    /**
     * Notifies listeners of directories that became visible again when operations were resubmitted. For the container.
     */
    @Override
    public void connectionChanged(boolean connected, @Nullable String clientId) {
        tell(kernel.takeUnreported());
    }

    @Override
    protected void onEvent(DirectoryEvent event) {
        if (event.directory() instanceof SubDirectory directory) {
            directory.tell(event);
        }
    }

    void submitOperation(DirectoryOperation operation) {
        submit(operation);
    }

    boolean isAttached() {
        return attached();
    }

    void revive(DirectoryNode node) {
        tell(kernel.revive(node));
    }
}
