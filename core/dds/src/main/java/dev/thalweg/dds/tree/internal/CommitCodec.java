package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/** Converts between commits and operations. Both directions depend on the current view, and apply the commit to it. */
final class CommitCodec {
    /** The version of an operation whose view has stale commits. It can be stored, but is never sent. */
    static final JsonValue STALE_VERSION = JsonValue.of(-3);
    private static final JsonValue VERSION = JsonValue.of(3);

    private final Timeline timeline;
    private final Forest forest;
    private final Revisions revisions;
    private final Repetition repetition;

    CommitCodec(Timeline timeline, Repetition repetition) {
        this.timeline = timeline;
        this.repetition = repetition;
        forest = timeline.forest;
        revisions = timeline.revisions;
    }

    /** Reads an operation in the current view, and applies it. */
    Commit decode(JsonObject json, int reference, boolean restored) throws ProtocolException {
        Session author = revisions.session(json.string("originatorId"));
        Commit commit = new Commit(revisions.read(json.require("revision"), author), reference);
        if (commit.revision.sequenced || commit.revision.session != author) {
            throw new ProtocolException("the revision " + json.require("revision").toJson() + " is not a new one");
        }
        revisions.withAdopted = restored;
        commit.metadata = json.get("customMetadata");
        commit.follow(timeline.newest());
        timeline.begin(commit);
        boolean done = false;
        try {
            commit.changes = ChangeReader.apply(json.array("changeset"), forest, new Wire(revisions, commit));
            done = true;
        } finally {
            if (!done) {
                forest.revert(commit.log, 0);
            }
        }
        timeline.pushed(commit);
        return commit;
    }

    /** Writes a commit in the current view, reads it back, and applies what was read. */
    TreeOperation encode(Commit commit, ChangeWriter.Purpose purpose) {
        commit.follow(timeline.newest());
        timeline.begin(commit);
        commit.mentions = List.of();
        Wire wire = new Wire(revisions, commit);
        List<JsonValue> changeset = new ArrayList<>(1);
        List<Change> changes = new ArrayList<>(1);
        boolean done = false;
        try {
            for (Change change : commit.changes) {
                JsonObject json = ChangeWriter.write(change, false, timeline, commit.revision, purpose);
                changeset.add(json);
                changes.add(ChangeReader.apply(json, forest, wire));
                if (purpose == ChangeWriter.Purpose.EDIT) {
                    forest.verify(change);
                }
            }
            done = true;
        } catch (ProtocolException e) {
            throw new IllegalStateException("the operation for an edit cannot be read back: " + e.getMessage(), e);
        } finally {
            if (!done) {
                forest.revert(commit.log, 0);
            }
        }
        commit.changes = changes;
        timeline.pushed(commit);
        Session author = commit.revision.session;
        commit.operation = new TreeOperation(JsonObject.builder()
                .put("revision", revisions.write(commit.revision, author)).put("originatorId", author.json)
                .put("changeset", new JsonArray(changeset))
                .put("version", repetition.anyStale() ? STALE_VERSION : VERSION)
                .putIfPresent(EditContext.YIELDS, commit.writeYields())
                .putIfPresent(EditContext.UNDOES, commit.undoes > 0 ? JsonValue.of(commit.undoes) : null)
                .build(), commit);
        return commit.operation;
    }
}
