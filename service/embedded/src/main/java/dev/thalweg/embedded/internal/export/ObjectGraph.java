package dev.thalweg.embedded.internal.export;

import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The ids of some objects of a document, and those of their parts. */
public final class ObjectGraph {
    private final Map<String, List<String>> parts = new HashMap<>();
    /* The trees that summaries have as their folders of attachments. */
    private final Set<String> attachmentFolders = new HashSet<>();
    /* The ids of the entries whose names begin with a dot. In such a folder, they are no attachments. */
    private final Set<String> metadata = new HashSet<>();

    /** Returns the ids of the tree of a commit, or of the entries of a tree. Parents of a commit can be deleted. */
    public static List<String> parts(GitObject object) {
        return switch (object) {
            case GitCommit commit -> List.of(commit.tree());
            case GitTree tree -> tree.entries().stream().map(GitTree.Entry::id).toList();
            case GitBlob blob -> List.of();
        };
    }

    /** Adds an object, without keeping its contents. */
    public void add(GitObject object) {
        parts.put(object.id(), parts(object));
        for (GitTree.Entry entry : object instanceof GitTree tree ? tree.entries() : List.<GitTree.Entry>of()) {
            if (entry.name().startsWith(".")) {
                (entry.name().equals(".blobs") ? attachmentFolders : metadata).add(entry.id());
            }
        }
    }

    /** Adds a blob that was not read. */
    public void addBlob(String id) {
        parts.putIfAbsent(id, List.of());
    }

    /** Returns the ids of the objects that were added. */
    public Set<String> ids() {
        return parts.keySet();
    }

    /** Returns the id of an object that a summary needs and that was not added, or null if it is complete. */
    public @Nullable String missing(String summary) {
        return allMissing(summary).stream().findFirst().orElse(null);
    }

    /** Does the same, but ignores attachments, without which a document still opens. */
    public @Nullable String missingExceptAttachments(String summary) {
        return missing(summary, false).stream().findFirst().orElse(null);
    }

    /** Returns the ids of all objects that a summary needs and that were not added. */
    public List<String> allMissing(String summary) {
        return missing(summary, true);
    }

    private List<String> missing(String summary, boolean attachments) {
        List<String> missing = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        Deque<String> ids = new ArrayDeque<>(List.of(summary));
        while (!ids.isEmpty()) {
            String id = ids.remove();
            List<String> own = parts.get(id);
            if (own == null) {
                missing.add(id);
                continue;
            }
            boolean all = attachments || !attachmentFolders.contains(id);
            own.stream().filter(part -> all || metadata.contains(part)).filter(seen::add).forEach(ids::add);
        }
        return missing;
    }
}
