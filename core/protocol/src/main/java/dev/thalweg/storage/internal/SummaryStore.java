package dev.thalweg.storage.internal;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ObjectInfo;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Stores summaries as git objects: writes trees, resolves handles to the previous summary, and reads trees back. */
public final class SummaryStore {
    /** The maximum depth of a stored tree. */
    public static final int MAX_DEPTH = 64;
    /** The maximum total number of entries that are read from a tree. */
    public static final int MAX_ENTRIES = 200_000;

    private final ObjectStore objects;

    /**
     * An entry at any level of a tree.
     *
     * @param path   the path from the root with stored names, separated by slashes
     * @param folder whether the entry is a tree
     * @param id     the id of its object
     * @param size   the size of a blob in bytes, 0 for a tree and for a missing attachment
     */
    public record Listed(String path, boolean folder, String id, int size) {
        /** Returns {@code 40000} for a tree and {@code 100644} for a blob. */
        public String mode() {
            return folder ? "40000" : "100644";
        }

        /** Returns {@code tree} or {@code blob}. */
        public String kind() {
            return folder ? "tree" : "blob";
        }
    }

    /** Creates a summary store on top of an object store. */
    public SummaryStore(ObjectStore objects) {
        this.objects = objects;
    }

    /** Returns the object store. */
    public ObjectStore objects() {
        return objects;
    }

    /** Stores a blob. */
    public GitBlob putBlob(byte[] bytes) {
        GitBlob blob = new GitBlob(bytes);
        objects.put(blob);
        return blob;
    }

    /**
     * Stores a tree whose entries are already stored, so everything below a stored tree is readable.
     *
     * @throws ProtocolException if an entry is missing, has another type or violates a rule of {@link GitTree#of}
     */
    public GitTree putTree(List<GitTree.Entry> entries) throws ProtocolException {
        GitTree tree = GitTree.of(entries);
        for (GitTree.Entry entry : tree.entries()) {
            require(entry.name(), entry, objects.info(entry.id()));
        }
        objects.put(tree);
        return tree;
    }

    /**
     * Stores a tree whose blobs may still be missing. Fluid's client sends equal blobs once and does not wait for them
     * before it sends the trees. Callers that use the tree call {@link #requireComplete} first.
     *
     * @throws ProtocolException if a tree in it is missing, an entry has another type or violates a rule of
     *         {@link GitTree#of}
     */
    public GitTree putIncompleteTree(List<GitTree.Entry> entries) throws ProtocolException {
        GitTree tree = GitTree.of(entries);
        for (GitTree.Entry entry : tree.entries()) {
            ObjectInfo part = objects.info(entry.id());
            if (part != null || entry.folder()) {
                require(entry.name(), entry, part);
            }
        }
        objects.put(tree);
        return tree;
    }

    /**
     * Requires that every entry of a tree is stored, at all levels. Attachments may be missing, so that a document
     * remains usable after it has lost one.
     *
     * @param like a complete tree, or null. Entries that are equal in both are not checked again
     * @throws ProtocolException with the first entry that is missing or has another type
     */
    public void requireComplete(String treeId, @Nullable String like) throws ProtocolException {
        requireComplete(tree(treeId), like == null ? null : tree(like), "", 0, new int[1]);
    }

    private void requireComplete(GitTree tree, @Nullable GitTree like, String path, int depth, int[] count)
            throws ProtocolException {
        requireDepth(depth);
        for (GitTree.Entry entry : tree.entries()) {
            requireCount(++count[0]);
            GitTree.Entry known = like == null ? null : like.entry(entry.name());
            if (known != null && known.id().equals(entry.id()) && known.folder() == entry.folder()) {
                continue;
            }
            String here = path + entry.name();
            requireUnlessLost(here, entry);
            if (entry.folder()) {
                requireComplete(tree(entry.id()), known != null && known.folder() ? tree(known.id()) : null, here + "/",
                        depth + 1, count);
            }
        }
    }

    private void requireUnlessLost(String path, GitTree.Entry entry) throws ProtocolException {
        ObjectInfo part = objects.info(entry.id());
        if (part != null || entry.folder() || !SummaryNode.Attachment.standsAt(path)) {
            require(path, entry, part);
        }
    }

    private static void require(String name, GitTree.Entry entry, @Nullable ObjectInfo part) throws ProtocolException {
        if (part == null || !part.kind().equals(entry.kind())) {
            throw new ProtocolException("tree entry " + name + " must be a " + entry.kind() + " in store, "
                    + entry.id() + " is " + (part == null ? "not there" : "a " + part.kind()));
        }
    }

    /**
     * Stores a summary.
     *
     * @param tree   names are not encoded; may contain handles and attachments
     * @param parent the commit that handles refer to, or null if there are none
     * @return the id of the stored tree
     * @throws ProtocolException if the target of a handle does not exist, or that of an attachment outside of the
     *         folder {@code .blobs}
     */
    public String write(SummaryNode.Tree tree, @Nullable String parent) throws ProtocolException {
        return write(tree, parent == null ? null : new Folder(tree(commit(parent).tree())), "", 0);
    }

    private String write(SummaryNode.Tree tree, @Nullable Folder parent, String path, int depth)
            throws ProtocolException {
        requireDepth(depth);
        List<GitTree.Entry> entries = new ArrayList<>();
        for (Map.Entry<String, SummaryNode> part : tree.entries().entrySet()) {
            String name = Percent.encode(part.getKey());
            GitTree.Entry entry = switch (part.getValue()) {
                case SummaryNode.Tree folder ->
                        new GitTree.Entry(name, true, write(folder, parent, path + name + "/", depth + 1));
                case SummaryNode.Blob leaf -> new GitTree.Entry(name, false, putBlob(leaf.bytes()).id());
                case SummaryNode.Attachment attachment -> new GitTree.Entry(name, false, attachment.id());
                case SummaryNode.Handle handle -> resolve(name, handle, parent);
            };
            // Everything else was just stored, or is a part of the previous summary.
            if (part.getValue() instanceof SummaryNode.Attachment) {
                requireUnlessLost(path + name, entry);
            }
            entries.add(entry);
        }
        GitTree written = GitTree.of(entries);
        objects.put(written);
        return written.id();
    }

    /** Reads a whole summary, with decoded names. */
    public SummaryNode.Tree read(String treeId) throws ProtocolException {
        return read(tree(treeId), null, 0, new int[1]);
    }

    /** Reads a whole summary, with decoded names. Attachments are represented by their ids. */
    public SummaryNode.Tree readWithoutAttachments(String treeId) throws ProtocolException {
        return read(tree(treeId), "", 0, new int[1]);
    }

    private SummaryNode.Tree read(GitTree tree, @Nullable String path, int depth, int[] count)
            throws ProtocolException {
        requireDepth(depth);
        Map<String, SummaryNode> parts = new LinkedHashMap<>();
        for (GitTree.Entry entry : tree.entries()) {
            requireCount(++count[0]);
            String here = path == null ? null : path + entry.name();
            SummaryNode part;
            if (entry.folder()) {
                part = read(tree(entry.id()), here == null ? null : here + "/", depth + 1, count);
            } else {
                part = here != null && SummaryNode.Attachment.standsAt(here)
                        ? new SummaryNode.Attachment(entry.id())
                        : blob(entry.id()).leaf();
            }
            parts.put(plain(entry.name()), part);
        }
        return new SummaryNode.Tree(parts);
    }

    /**
     * Lists the entries of a tree, each tree before its entries.
     *
     * @param recursive whether to include all levels
     */
    public List<Listed> list(String treeId, boolean recursive) throws ProtocolException {
        return list(treeId, recursive, null);
    }

    /**
     * Lists the entries of a tree and offers each blob for inclusion in a response.
     *
     * @param along selects the blobs to include, or null
     */
    public List<Listed> list(String treeId, boolean recursive, @Nullable SmallBlobs along) throws ProtocolException {
        List<Listed> listed = new ArrayList<>();
        list(tree(treeId), "", recursive, 0, along, listed);
        return listed;
    }

    private void list(GitTree tree, String path, boolean recursive, int depth, @Nullable SmallBlobs along,
            List<Listed> listed) throws ProtocolException {
        requireDepth(depth);
        for (GitTree.Entry entry : tree.entries()) {
            requireCount(listed.size() + 1);
            String here = path + entry.name();
            if (entry.folder()) {
                listed.add(new Listed(here, true, entry.id(), 0));
                if (recursive) {
                    list(tree(entry.id()), here + "/", true, depth + 1, along, listed);
                }
            } else {
                ObjectInfo leaf = objects.info(entry.id());
                if (leaf == null && SummaryNode.Attachment.standsAt(here)) {
                    listed.add(new Listed(here, false, entry.id(), 0));
                    continue;
                }
                if (leaf == null || !leaf.kind().equals("blob")) {
                    throw missing("blob", entry.id());
                }
                listed.add(new Listed(here, false, entry.id(), leaf.size()));
                if (along != null && along.wants(here, entry.id(), leaf.size())) {
                    along.add(entry.id(), blob(entry.id()));
                }
            }
        }
    }

    /**
     * Returns a commit.
     *
     * @throws ProtocolException if there is none with this id
     */
    public GitCommit commit(String id) throws ProtocolException {
        if (objects.get(id) instanceof GitCommit commit) {
            return commit;
        }
        throw missing("commit", id);
    }

    /**
     * Returns a tree.
     *
     * @throws ProtocolException if there is none with this id
     */
    public GitTree tree(String id) throws ProtocolException {
        if (objects.get(id) instanceof GitTree tree) {
            return tree;
        }
        throw missing("tree", id);
    }

    /**
     * Returns a blob.
     *
     * @throws ProtocolException if there is none with this id
     */
    public GitBlob blob(String id) throws ProtocolException {
        if (objects.get(id) instanceof GitBlob blob) {
            return blob;
        }
        throw missing("blob", id);
    }

    /** A tree of the previous summary. It is read once, however many handles lead through it. */
    private final class Folder {
        /* By decoded name, because clients encode different characters. */
        final Map<String, GitTree.Entry> entries = new HashMap<>();
        private final Map<String, Folder> folders = new HashMap<>();

        Folder(GitTree tree) {
            tree.entries().forEach(entry -> entries.put(plain(entry.name()), entry));
        }

        Folder open(GitTree.Entry entry) throws ProtocolException {
            Folder folder = folders.get(entry.id());
            if (folder == null) {
                folder = new Folder(tree(entry.id()));
                folders.put(entry.id(), folder);
            }
            return folder;
        }
    }

    /** Finds the target of a handle. */
    private static GitTree.Entry resolve(String name, SummaryNode.Handle handle, @Nullable Folder parent)
            throws ProtocolException {
        Folder folder = parent;
        String path = handle.path();
        int from = path.startsWith("/") ? 1 : 0;
        while (folder != null) {
            int slash = path.indexOf('/', from);
            String segment = plain(slash < 0 ? path.substring(from) : path.substring(from, slash));
            GitTree.Entry found = folder.entries.get(segment);
            if (slash < 0 && found != null && found.folder() != handle.blob()) {
                return new GitTree.Entry(name, found.folder(), found.id());
            }
            folder = slash < 0 || found == null || !found.folder() ? null : folder.open(found);
            from = slash + 1;
        }
        throw new ProtocolException("handle " + path + " must lead to a " + (handle.blob() ? "leaf" : "folder")
                + " of the summary before, which has none there");
    }

    private static String plain(String name) {
        String plain = Percent.decode(name);
        return plain == null ? name : plain;
    }

    private static void requireDepth(int depth) throws ProtocolException {
        if (depth > MAX_DEPTH) {
            throw new ProtocolException("tree with " + depth + " levels, the limit is " + MAX_DEPTH);
        }
    }

    private static void requireCount(int count) throws ProtocolException {
        if (count > MAX_ENTRIES) {
            throw new ProtocolException("tree with " + count + " entries, the limit is " + MAX_ENTRIES);
        }
    }

    private static ProtocolException missing(String kind, String id) {
        return new ProtocolException("no " + kind + " " + id);
    }
}
