package dev.thalweg.dds.directory;

import dev.thalweg.dds.Listener;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.EventSource;
import dev.thalweg.platform.Subscription;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A directory of a {@link SharedDirectory}, with keys, values and subdirectories (Fluid's IDirectory).
 *
 * <p>An instance represents one creation of a directory. If a subdirectory is deleted and created again, the new one is
 * another instance. A disposed directory does not accept edits.
 */
public sealed interface Directory extends EventSource<DirectoryEvent> permits SharedDirectory, SubDirectory {
    /** Returns the absolute path, {@code /} for the root. */
    String path();

    /** Returns whether this directory or one of its ancestors has been deleted. */
    boolean disposed();

    /**
     * Adds a listener for events of this directory until the returned subscription is cancelled; see
     * {@link DirectoryEvent}.
     */
    Subscription subscribe(Listener<? super DirectoryEvent> listener);

    @Override
    default Subscription listen(Consumer<? super DirectoryEvent> listener) {
        return subscribe(listener::accept);
    }

    /** Returns the visible value of a key, or null if there is none. */
    @Nullable
    JsonValue get(String key);

    /** Returns whether a key has a value. */
    boolean has(String key);

    /** Returns the number of keys. */
    int size();

    /** Returns a copy of the keys in iteration order. */
    List<String> keys();

    /** Calls a visitor for each entry in iteration order. The visitor must not change the directory. */
    void forEach(BiConsumer<? super String, ? super JsonValue> visitor);

    /** Returns whether the result of {@link #get} for a key depends on an unacknowledged operation of this client. */
    boolean pending(String key);

    /**
     * Sets the value of a key.
     *
     * @throws IllegalStateException if the directory is disposed or the channel does not accept edits
     */
    void set(String key, JsonValue value);

    /**
     * Deletes a key. The operation is sent even if the key is not visible, because a concurrent operation may set it.
     *
     * @return whether an operation was applied: false only if the channel is detached and the directory does not
     *         contain the key
     * @throws IllegalStateException if the directory is disposed or the channel does not accept edits
     */
    boolean delete(String key);

    /**
     * Deletes all keys. Subdirectories remain.
     *
     * @throws IllegalStateException if the directory is disposed or the channel does not accept edits
     */
    void clear();

    /**
     * Returns the subdirectory with a name, and creates it if necessary.
     *
     * @param name not empty, not {@code .} or {@code ..}, and without {@code /}
     * @throws IllegalArgumentException if the name is invalid or the subdirectory would be 250 or more levels below the
     *                                  root
     * @throws IllegalStateException    if the directory is disposed or the channel does not accept edits
     */
    Directory createSubDirectory(String name);

    /** Returns the subdirectory with a name, or null if there is none. */
    @Nullable
    Directory getSubDirectory(String name);

    /** Returns whether there is a subdirectory with a name. */
    boolean hasSubDirectory(String name);

    /**
     * Returns whether the result of {@link #hasSubDirectory} for a name depends on an unacknowledged operation of this
     * client.
     */
    boolean pendingSubDirectory(String name);

    /**
     * Deletes a subdirectory and everything in it.
     *
     * @return false if there is none; no operation is sent then
     * @throws IllegalStateException if the directory is disposed or the channel does not accept edits
     */
    boolean deleteSubDirectory(String name);

    /** Returns the number of subdirectories. */
    int countSubDirectory();

    /**
     * Calls a visitor for each subdirectory: first the sequenced ones in their total order, then the pending ones in
     * the order of their creation. The visitor must not change the tree.
     */
    void forEachSubDirectory(BiConsumer<? super String, ? super Directory> visitor);

    /**
     * Returns the directory at a path, or null if there is none. A path without a leading {@code /} is relative to this
     * directory.
     */
    @Nullable
    Directory getWorkingDirectory(String relativePath);
}
