package dev.thalweg.server.storage.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The named versions of a document.
 *
 * @param commit from which they were read, or null if the document has never had any
 * @param earlier the beginnings of the ids of the commits before it, latest first
 * @param all sorted by sequence number, and then in the order of saving
 */
/*
 * They are ordinary objects below one ref. So every store, backup and copy has them, they are deleted with the document,
 * and the retention keeps them, also that of releases that do not know them. The message of the commit lists them, and its
 * tree contains their objects.
 */
public record NamedVersions(@Nullable String commit, List<String> earlier, List<NamedVersion> all) {
    /** The name of the ref. Clients can set only refs that begin with {@code wished/}. */
    public static final String REF = "named/versions";
    /** The named versions of a new document. */
    public static final NamedVersions NONE = new NamedVersions(null, List.of(), List.of());
    private static final int FORMAT = 1;
    private static final int EARLIER = 100;
    private static final int DIGITS = 12;

    /**
     * Reads those of a document. There are none if it does not exist.
     *
     * @throws ProtocolException if their list is damaged
     */
    public static NamedVersions read(DocumentStore store, DocumentKey document)
            throws StoreException, ProtocolException {
        String id = store.ref(document, REF);
        while (id != null) {
            if (store.object(document, id) instanceof GitCommit commit && commit.id().equals(id)) {
                return of(commit);
            }
            // A change deletes the previous commit.
            String current = store.ref(document, REF);
            if (id.equals(current)) {
                throw new ProtocolException("the object " + id + " is missing or was changed");
            }
            id = current;
        }
        return NONE;
    }

    private static NamedVersions of(GitCommit commit) throws ProtocolException {
        JsonObject json = JsonCasts.object(JsonValue.parse(commit.message()), "named versions");
        json.integer("format", FORMAT, FORMAT);
        List<NamedVersion> all = new ArrayList<>();
        for (JsonValue version : json.array("versions").values()) {
            all.add(NamedVersion.read(JsonCasts.object(version, "versions")));
        }
        return new NamedVersions(commit.id(), json.array("earlier").strings(), List.copyOf(all));
    }

    /** Returns the one with an id, or null. */
    public @Nullable NamedVersion withId(String id) {
        return all.stream().filter(version -> version.id().equals(id)).findFirst().orElse(null);
    }

    /** Returns those with a sequence number. */
    public List<NamedVersion> at(int sequenceNumber) {
        return all.stream().filter(version -> version.sequenceNumber() == sequenceNumber).toList();
    }

    /** Returns whether these can replace others without undoing that a version was saved or renamed there. */
    public boolean follows(NamedVersions other) {
        return Set.copyOf(all).containsAll(other.all)
                || other.commit != null && earlier.contains(other.commit.substring(0, DIGITS));
    }

    /** Returns the commit that replaces this one, followed by its tree. */
    /*
     * It names the earlier ones, so a deleted commit never comes back. The retention relies on that: a commit that it has
     * not seen stops its deletions.
     */
    public List<GitObject> next(List<NamedVersion> versions) throws ProtocolException {
        List<JsonValue> listed = versions.stream().sorted(Comparator.comparingInt(NamedVersion::sequenceNumber))
                .<JsonValue>map(NamedVersion::stored).toList();
        GitTree tree = tree(versions);
        List<String> before = commit == null ? List.of()
                : Stream.concat(Stream.of(commit.substring(0, DIGITS)), earlier.stream()).limit(EARLIER).toList();
        return List.of(commit(tree.id(), 0, JsonObject.builder().put("format", FORMAT)
                .put("earlier", JsonArray.ofStrings(before)).put("versions", new JsonArray(listed)).build().toJson()),
                tree);
    }

    /** Returns the tree with the objects of some versions. */
    public static GitTree tree(List<NamedVersion> versions) throws ProtocolException {
        return GitTree
                .of(versions.stream().map(version -> new GitTree.Entry(version.id(), true, version.tree())).toList());
    }

    /**
     * Returns a commit without parents.
     *
     * @param time milliseconds since 1970
     */
    public static GitCommit commit(String tree, double time, String message) {
        return new GitCommit(tree, List.of(), "Thalweg", "thalweg@localhost", Math.floor(time / 1000), message + "\n");
    }
}
