package dev.thalweg.dds.tree.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Fluid's summary of a tree: the schema, the forest with the detached trees, their names, and the commits since the
 * minimum sequence number. These appear in the trunk as they were applied, and in their authors' branches as they were
 * meant.
 */
final class TreeSummary {
    private static final String INDEXES = "indexes";
    private static final String SCHEMA = "Schema";
    private static final String FOREST = "Forest";
    private static final String DETACHED = "DetachedFieldIndex";
    private static final String HISTORY = "EditManager";
    private static final String REPAIR = "repair-";
    private static final String METADATA = "customMetadata";
    private static final String VERSION = "{\"version\":2}";
    private static final JsonValue ROOT = JsonValue.of("root");
    private static final JsonLimits LIMITS = new JsonLimits(1_000, Integer.MAX_VALUE);

    private final Timeline timeline;
    private final Forest forest;
    private final Revisions revisions;
    /* For each commit that was written to the trunk, an upper bound of the number of nodes that it changes. */
    private final Map<Commit, Integer> trunkNodes = new HashMap<>();
    private int version = 3;

    TreeSummary(Timeline timeline) {
        this.timeline = timeline;
        forest = timeline.forest;
        revisions = timeline.revisions;
    }

    /** Checks the version of an operation or of the commits in a summary. */
    static void requireVersion(JsonObject json, String what) throws ProtocolException {
        JsonValue version = json.require("version");
        double number = version instanceof JsonNumber known ? known.value() : 0;
        if (number != 3 && number != 4 && number != 6 && number != 7) {
            throw Wire.faultOfUnknown(version)
                    .exception(what + " has version " + version.toJson() + "; known are 3, 4, 6 and 7");
        }
    }

    SummaryNode.Tree write(Retention retention) {
        timeline.showTrunk(timeline.end());
        timeline.trim();
        JsonValue history = history();
        timeline.showTrunk(timeline.end());
        return write(history, retention.usedByTrunk());
    }

    /** Writes the present view of the forest, without commits and removed nodes. */
    SummaryNode.Tree writeView() {
        return write(JsonObject.builder().put("trunk", JsonArray.of()).put("branches", JsonArray.of())
                .put("version", version).build(), List.of());
    }

    private SummaryNode.Tree write(JsonValue history, Iterable<Revision> used) {
        BatchWriter batch = new BatchWriter();
        List<String> keys = new ArrayList<>();
        if (forest.root.node != null) {
            keys.add(Forest.ROOT_KEY);
            batch.add(List.of(forest.root.node));
        }
        List<JsonValue> names = new ArrayList<>();
        int count = 0;
        for (Revision revision : used) {
            List<JsonValue> ids = new ArrayList<>();
            for (Name name : revision.names()) {
                if (name.tree != null) {
                    keys.add(REPAIR + count);
                    batch.add(List.of(name.tree));
                    ids.add(JsonArray.of(JsonValue.of(name.id), JsonValue.of(count++)));
                }
            }
            if (!ids.isEmpty()) {
                names.add(JsonArray.of(revisions.write(revision, null), new JsonArray(ids)));
            }
        }
        JsonObject trees = JsonObject.builder().put("keys", JsonArray.ofStrings(keys)).put("fields", batch.build())
                .put("version", 1).build();
        JsonObject detached = JsonObject.builder().put("version", 1).put("data", new JsonArray(names))
                .put("maxId", count - 1).build();
        SummaryBuilder indexes = new SummaryBuilder().put(HISTORY, part("String", history))
                .put(SCHEMA, part("SchemaString", forest.schema.json())).put(FOREST, part("ForestTree", trees))
                .put(DETACHED, part("DetachedFieldIndexBlob", detached));
        return new SummaryBuilder().text(".metadata", VERSION).put(INDEXES, indexes.build()).build();
    }

    private static SummaryNode part(String blob, JsonValue json) {
        return new SummaryBuilder().text(".metadata", VERSION).text(blob, json.toJson()).build();
    }

    /**
     * Returns whether the commits can be written completely. Fluid's format reaches nodes by paths, and there is none to
     * nodes that concurrent moves have put into each other.
     */
    boolean complete() {
        timeline.showTrunk(timeline.end());
        timeline.trim();
        boolean concurrent = false;
        boolean cycle = false;
        for (int i = timeline.start(); i < timeline.end(); i++) {
            Commit commit = timeline.get(i);
            concurrent |= commit.reference < commit.sequenceNumber - 1;
            timeline.showTrunk(i + 1);
            for (Change change : commit.applied) {
                for (Step step : change.steps) {
                    cycle |= step.kind == Step.PLACE && step.node != null && step.node.climb(null, true) == null;
                }
            }
        }
        forest.cycleMet = cycle;
        if (concurrent && !cycle) {
            history();
        }
        return !forest.cycleMet;
    }

    private JsonValue history() {
        List<JsonValue> trunk = new ArrayList<>();
        Map<Session, List<Commit>> byAuthor = new LinkedHashMap<>();
        int inBatch = 0;
        for (int i = timeline.start(); i < timeline.end(); i++) {
            Commit commit = timeline.get(i);
            timeline.showTrunk(i);
            JsonObject.Builder json = commit(commit, Commit.TRUNK).put("sequenceNumber", commit.sequenceNumber);
            inBatch = i > timeline.start() && timeline.get(i - 1).sequenceNumber == commit.sequenceNumber ? inBatch + 1
                    : 0;
            trunk.add((inBatch == 0 ? json : json.put("indexInBatch", inBatch)).build());
            byAuthor.computeIfAbsent(commit.revision.session, session -> new ArrayList<>()).add(commit);
        }
        List<JsonValue> branches = new ArrayList<>();
        byAuthor.forEach((session, commits) -> branches.add(JsonArray.of(session.json, branch(commits))));
        return JsonObject.builder().put("trunk", new JsonArray(trunk)).put("branches", new JsonArray(branches))
                .put("version", version).build();
    }

    private JsonValue branch(List<Commit> commits) {
        int seen = Math.max(commits.get(commits.size() - 1).reference, timeline.minimum);
        int base = timeline.after(seen);
        // Commits that directly follow the base are the same in the trunk.
        while (base < timeline.end() && timeline.get(base).revision.session == commits.get(0).revision.session) {
            seen = timeline.get(base++).sequenceNumber;
        }
        timeline.showTrunk(base);
        List<JsonValue> written = new ArrayList<>();
        for (Commit commit : commits) {
            if (commit.sequenceNumber > seen) {
                written.add(commit(commit, seen).build());
                timeline.push(commit, seen);
            }
        }
        return JsonObject.of("base",
                base == timeline.start() ? ROOT : revisions.write(timeline.get(base - 1).revision, null),
                "commits", new JsonArray(written));
    }

    private JsonObject.Builder commit(Commit commit, int seen) {
        List<JsonValue> changes = new ArrayList<>();
        List<Change> effect = commit.changesAt(seen);
        boolean overtaken = commit.overtakenAt <= seen;
        Log log = new Log();
        for (Change change : effect) {
            changes.add(separate(commit, seen,
                    ChangeWriter.write(change, overtaken, timeline, commit.revision, ChangeWriter.Purpose.SUMMARY)));
            if (effect.size() > 1) {
                forest.apply(change, overtaken, log);
            }
            version = Math.max(version, change.exclusive ? 6 : 3);
        }
        forest.revert(log, 0);
        // Older clients can read the summary unless a commit uses something that they could not read anyway.
        version = Math.max(version, commit.metadata == null ? 3 : 7);
        return JsonObject.builder().put("change", new JsonArray(changes))
                .put("revision", revisions.write(commit.revision, null)).put("sessionId", commit.revision.session.json)
                .putIfPresent(METADATA, commit.metadata);
    }

    /*
     * Fluid numbers the changed nodes of a commit from its maxId upwards when it reads them, and takes equal numbers for
     * the same node. A commit can have other paths in a branch than in the trunk, so the two must not share numbers.
     */
    private JsonObject separate(Commit commit, int seen, JsonObject change) {
        if (!(change.get("data") instanceof JsonObject data)) {
            return change;
        }
        if (seen == Commit.TRUNK) {
            trunkNodes.put(commit, Math.max(trunkNodes.getOrDefault(commit, 0), objects(data.get("changes"))));
            return change;
        }
        int maxId = commit.revision.maxId + trunkNodes.getOrDefault(commit, 0);
        return JsonObject.of("data", data.with("maxId", JsonValue.of(maxId)));
    }

    private static int objects(@Nullable JsonValue json) {
        int count = 0;
        if (json instanceof JsonObject object) {
            count++;
            for (int i = 0; i < object.size(); i++) {
                count += objects(object.value(i));
            }
        } else if (json instanceof JsonArray array) {
            for (JsonValue value : array.values()) {
                count += objects(value);
            }
        }
        return count;
    }

    /** Loads the schema and the trees of a summary into an empty timeline. */
    void readState(SummaryNode.Tree summary) throws ProtocolException {
        try {
            SummaryNode.Tree indexes = folder(summary, INDEXES);
            forest.schema = StoredSchema.read(blob(folder(indexes, SCHEMA), "SchemaString"));
            readForest(folder(indexes, FOREST), blob(folder(indexes, DETACHED), "DetachedFieldIndexBlob"));
        } catch (ProtocolException e) {
            requireLayouts(summary);
            throw e;
        }
    }

    /* The layout of each folder has a version of its own, which early summaries lack. */
    private static void requireLayouts(SummaryNode.Tree summary) throws ProtocolException {
        requireLayout(summary, "the summary", 2);
        for (String name : List.of(SCHEMA, FOREST, DETACHED, HISTORY)) {
            requireLayout(folder(summary, INDEXES).tree(name), "the folder " + name, name.equals(FOREST) ? 3 : 2);
        }
    }

    private static void requireLayout(SummaryNode.@Nullable Tree folder, String what, int newest)
            throws ProtocolException {
        if (folder != null && folder.get(".metadata") != null) {
            Wire.version(blob(folder, ".metadata"), what, newest);
        }
    }

    /** Returns the commits of a summary, undecoded. */
    static JsonObject history(SummaryNode.Tree summary) throws ProtocolException {
        requireLayouts(summary);
        return blob(folder(folder(summary, INDEXES), HISTORY), "String");
    }

    /** Returns the sequence number of the last commit, or {@link Commit#NEVER} if the commits cannot be decoded. */
    static int lastSequenceNumber(JsonObject history) {
        try {
            requireVersion(history, "the summary");
            JsonArray trunk = history.array("trunk");
            return trunk.size() == 0 ? 0 : JsonCasts.object(trunk.get(trunk.size() - 1), "commit")
                    .integer("sequenceNumber", 0, Commit.TRUNK);
        } catch (ProtocolException e) {
            return Commit.NEVER;
        }
    }

    /** Loads the commits that have led to the state. If that fails, the timeline cannot be used. */
    void readHistory(JsonObject history) throws ProtocolException {
        requireVersion(history, "the summary");
        List<Commit> trunk = new ArrayList<>();
        List<JsonArray> changesets = new ArrayList<>();
        for (JsonValue each : history.array("trunk").values()) {
            JsonObject json = JsonCasts.object(each, "commit");
            // Commits from before the tree was attached have no positive number, and nothing is concurrent to them.
            if (json.number("sequenceNumber") > 0) {
                int earliest = trunk.isEmpty() ? 1 : trunk.get(trunk.size() - 1).reference;
                Commit commit = new Commit(revision(json), json.integer("sequenceNumber", earliest, Commit.TRUNK - 1));
                commit.metadata = json.get(METADATA);
                trunk.add(commit);
                changesets.add(json.array("change"));
            }
        }
        for (int i = trunk.size() - 1; i >= 0; i--) {
            Rewinder.rewind(changesets.get(i), forest, new Wire(revisions, trunk.get(i)));
        }
        Map<Revision, Integer> positions = new HashMap<>();
        for (int i = 0; i < trunk.size(); i++) {
            Commit commit = trunk.get(i);
            timeline.showTrunk(i);
            readChanges(commit, changesets.get(i));
            commit.loaded = commit.changes;
            timeline.add(commit, commit.reference);
            positions.put(commit.revision, i);
        }
        for (JsonValue each : history.array("branches").values()) {
            JsonArray entry = Wire.tuple(each, 2, "branch");
            readBranch(revisions.session(JsonCasts.string(entry.get(0), "session")),
                    JsonCasts.object(entry.get(1), "branch"), positions);
        }
    }

    private void readBranch(Session session, JsonObject branch, Map<Revision, Integer> positions)
            throws ProtocolException {
        JsonArray commits = branch.array("commits");
        if (commits.size() == 0) {
            return;
        }
        int base = positions.getOrDefault(revisions.read(branch.require("base"), session), -1) + 1;
        timeline.showTrunk(base);
        Commit previous = null;
        for (JsonValue each : commits.values()) {
            JsonObject json = JsonCasts.object(each, "commit");
            int position = positions.getOrDefault(revision(json), -1);
            if (position >= base) {
                Commit commit = timeline.get(position);
                commit.reference = base == 0 ? 0 : timeline.get(base - 1).sequenceNumber;
                commit.follow(previous);
                readChanges(commit, json.array("change"));
                timeline.findConflicts(commit, position);
                previous = commit;
            }
        }
    }

    private void readChanges(Commit commit, JsonArray changeset) throws ProtocolException {
        timeline.begin(commit);
        commit.changes = ChangeReader.apply(changeset, forest, new Wire(revisions, commit));
        timeline.pushed(commit);
    }

    private Revision revision(JsonObject commit) throws ProtocolException {
        return revisions.read(commit.require("revision"), revisions.session(commit.string("sessionId")));
    }

    private void readForest(SummaryNode.Tree folder, JsonObject detached) throws ProtocolException {
        JsonObject json = blob(folder, folder.get("ForestTree") == null ? "contents" : "ForestTree");
        Wire.version(json, "the forest", 2);
        Wire.version(detached, "the index of detached trees", 2);
        Map<String, Name> names = new HashMap<>();
        for (JsonValue each : detached.array("data").values()) {
            JsonArray entry = Wire.tuple(each, 2, "a detached tree");
            Revision revision = revisions.read(entry.get(0), revisions.nobody);
            JsonArray pairs = entry.size() == 2 ? JsonCasts.array(entry.get(1), "detached trees")
                    : JsonArray.of(JsonArray.of(entry.get(1), entry.get(2)));
            for (JsonValue ids : pairs.values()) {
                JsonArray pair = Wire.tuple(ids, 2, "a detached tree");
                names.put(REPAIR + pair.get(1).toJson(), revision.name(Wire.localId(pair.get(0))));
            }
        }
        BatchReader batch = batch(json.object("fields"), folder);
        List<String> keys = json.array("keys").strings();
        for (int i = 0; i < keys.size(); i++) {
            List<Node> nodes = batch.field(i);
            if (nodes.size() > 1) {
                throw new ProtocolException(keys.get(i) + " has " + nodes.size() + " nodes instead of one");
            }
            if (nodes.size() == 1 && keys.get(i).equals(Forest.ROOT_KEY)) {
                forest.top.put(Forest.ROOT_KEY, nodes.get(0));
            } else if (nodes.size() == 1) {
                forest.set(nodes.get(0), null, names.get(keys.get(i)));
            }
        }
    }

    private BatchReader batch(JsonObject json, SummaryNode.Tree folder) throws ProtocolException {
        return new BatchReader(json, forest, revisions, revisions.nobody, id -> {
            SummaryNode.Tree chunk = folder(folder, Integer.toString(id));
            return batch(blob(chunk, "contents"), chunk).field(0);
        });
    }

    private static SummaryNode.Tree folder(SummaryNode.Tree parent, String name) throws ProtocolException {
        SummaryNode.Tree folder = parent.tree(name);
        if (folder == null) {
            throw new ProtocolException("the summary of a tree has no " + name);
        }
        return folder;
    }

    private static JsonObject blob(SummaryNode.Tree folder, String name) throws ProtocolException {
        return JsonCasts.object(JsonValue.parse(folder.requireText(name, "the summary of a tree"), LIMITS), name);
    }
}
