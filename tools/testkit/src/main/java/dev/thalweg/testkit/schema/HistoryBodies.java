package dev.thalweg.testkit.schema;

import static dev.thalweg.testkit.schema.JsonType.object;
import static dev.thalweg.testkit.schema.JsonType.optional;
import static dev.thalweg.testkit.schema.JsonType.ref;
import static dev.thalweg.testkit.schema.JsonType.required;
import static dev.thalweg.testkit.schema.JsonType.Simple.ANY;
import static dev.thalweg.testkit.schema.JsonType.Simple.BOOLEAN;
import static dev.thalweg.testkit.schema.JsonType.Simple.INTEGER;
import static dev.thalweg.testkit.schema.JsonType.Simple.NUMBER;
import static dev.thalweg.testkit.schema.JsonType.Simple.TEXT;

import dev.thalweg.testkit.schema.JsonType.Choice;
import dev.thalweg.testkit.schema.JsonType.Dictionary;
import java.util.List;

/** The bodies of requests about the history of service documents. */
final class HistoryBodies {
    private static final String RETAINED = "Of how many attachments the bucket keeps versions; missing for none.";
    static final List<Definition> ALL = List.of(
            new Definition("HistoryUser", "A user. The members are empty if their token had none.",
                    object(required("id", TEXT, ""), required("name", TEXT, ""))),
            new Definition("HistoryPage", "A part of the history. A point is a sequence number.", object(
                    required("periods", ref("EditingPeriod").list(), "The latest first."),
                    optional("next", INTEGER, "Missing on the last page."),
                    required("oldest", INTEGER, "The point from which on all points are kept."))),
            new Definition("EditingPeriod", "Edits without a long pause, a named version, or the creation.", object(
                    required("sequenceNumber", INTEGER, "The point after the last edit."),
                    required("time", NUMBER, "That of the last edit, in milliseconds since 1970."),
                    required("from", INTEGER, "The point before the first edit."),
                    required("start", NUMBER, "The time of the first edit."),
                    required("users", ref("HistoryUser").list(), "The author of the last edit first."),
                    optional("name", TEXT, "That of the first version."),
                    required("versions", ref("NamedVersion").list(), "Those with this sequence number."),
                    required("restore", BOOLEAN, "Whether it is the edit of a restore."))),
            new Definition("HistoryPoint", "A point, and the summary from which it is loaded.", object(
                    required("summary", TEXT, "The id of its commit."), required("sequenceNumber", INTEGER, ""))),
            new Definition("StoredEdits", "Edits between two points.", object(
                    required("edits", object(required("sequenceNumber", INTEGER, "The point after it."),
                            required("time", NUMBER, "Milliseconds since 1970."),
                            required("user", ref("HistoryUser"), ""),
                            required("changes", ref("StoredChange").list(), "")).list(), "The oldest first."),
                    optional("next", INTEGER, "Missing on the last page."),
                    optional("node", TEXT, "That of the request."))),
            new Definition("StoredChange", "One effect of an edit.", object(
                    required("part", TEXT, "Empty if no part refers to the data structure."),
                    required("path", TEXT.list(), "Keys and indexes below the part."),
                    optional("identifiers", TEXT.list(), "Those of the tree nodes on the path, the outermost first."),
                    optional("oldParent", ref("MoveParent"), "Where a moved node was."),
                    optional("newParent", ref("MoveParent"), "Where a moved node is now."),
                    optional("structure", TEXT, "The URL of the handle of the data structure."),
                    optional("listsContent", BOOLEAN, "True for the content of a structure that has got a new place."),
                    optional("readOnly", BOOLEAN, "True if a link lets no user change this place."),
                    required("kind", new Choice(List.of("set", "insert", "remove", "move", "format", "interval",
                            "schema", "other")), ""),
                    optional("position", INTEGER, "That of text, or of the first row or column."),
                    optional("before", ANY, ""), optional("after", ANY, ""))),
            new Definition("MoveParent", "The node of a tree that a moved node has left or entered.", object(
                    required("path", TEXT.list(), "Keys and indexes below the part."),
                    optional("id", TEXT, "The nearest identifier on the path."))),
            new Definition("NamedVersion", "A point that is kept until it is deleted.", object(
                    required("id", TEXT, ""), required("name", TEXT, ""), required("sequenceNumber", INTEGER, ""),
                    required("time", NUMBER, "That of its point, in milliseconds since 1970."),
                    required("user", ref("HistoryUser"), "Who has saved it."))),
            new Definition("NewVersion", "A name for a point.", object(required("name", TEXT, ""),
                    optional("sequenceNumber", INTEGER, "By default the latest point."))),
            new Definition("ErasureRequest", "What is erased.",
                    object(optional("sequenceNumber", INTEGER, "The point that stays; by default the latest one."))),
            new Definition("ErasureResult", "What an erasure has done.", object(
                    required("oldest", INTEGER, "The point at which the history now begins."),
                    required("deletedVersions", ref("NamedVersion").list(), "The latest point first."),
                    optional("retainedEntries", new Dictionary(INTEGER),
                            "The numbers of removed entries that have stayed, by part or path."),
                    optional("retainedAttachments", INTEGER, RETAINED))),
            new Definition("ErasedDocument", "What remains of an erased document.",
                    object(optional("retainedAttachments", INTEGER, RETAINED))),
            new Definition("AttachmentRemoval", "Which attachments are removed.", object(
                    required("unusedSeconds", NUMBER, "For how long nothing must have referred to them."),
                    optional("after", TEXT, "For a tenant, the member next of the previous page."))),
            new Definition("RemovedAttachments", "What a removal of attachments has done.", object(
                    required("attachments", INTEGER, "Their number."), required("bytes", NUMBER, "Their total size."),
                    optional("skipped", TEXT.list(), "For a tenant, the documents that the service cannot read."),
                    optional("next", TEXT, "For a tenant; missing on the last page."))),
            new Definition("UserReplacement", "A user, and who takes their place.", object(required("id", TEXT, ""),
                    required("newId", TEXT, ""), required("newName", TEXT, ""),
                    optional("after", TEXT, "The member next of the previous page."),
                    optional("listFailures", BOOLEAN, "Whether failed documents are listed instead of an error."))),
            new Definition("UserReplacementPage", "The progress of a replacement.", object(
                    required("documents", TEXT.list(), "The ids of those that have changed."),
                    optional("failures", object(required("id", TEXT, ""), required("status", INTEGER, ""),
                            required("message", TEXT, "")).list(), "The documents that can still name the user."),
                    optional("next", TEXT, "Missing on the last page."))),
            new Definition("RestoreRequest", "What is restored.", object(required("sequenceNumber", INTEGER, ""),
                    optional("parts", ANY.list(),
                            "The names of parts, by default all; or one StoredChange, for its field, row or text."),
                    optional("digest", TEXT, "That of a preview. The response is 409 if it is outdated."))),
            new Definition("RestoreOmission", "A line of omitted, for programs.", object(required("key", TEXT, ""),
                    required("arguments", TEXT.list(), "The name of the part comes first."))),
            new Definition("RestorePreview", "What a restore would do.", object(
                    required("changes", ref("StoredChange").list(), "They apply to the present state."),
                    required("omitted", TEXT.list(), "Each thing that differs and would not be restored."),
                    required("omissions", ref("RestoreOmission").list(), "One for each of these."),
                    required("digest", TEXT, "Stands for all this."),
                    optional("recalculated", TEXT.list(), "The read-only fields that a link's hooks may change."))),
            new Definition("RevertRequest", "What is taken back.", object(
                    required("edits", object(required("sequenceNumber", INTEGER, ""),
                            required("changes", ref("StoredChange").list(), "Only texts need their values.")).list(),
                            "Stored edits, each with all or some of its changes."),
                    optional("digest", TEXT, "That of a preview. Without it, no later work is discarded."))),
            new Definition("LaterChange", "The latest change of one user in one place.", object(
                    required("sequenceNumber", INTEGER, ""), required("user", ref("HistoryUser"), ""),
                    required("change", ref("StoredChange"), ""))),
            new Definition("RevertPreview", "What a revert would do.", object(
                    required("changes", ref("StoredChange").list(), "They apply to the present state."),
                    required("omitted", TEXT.list(), "Each thing that would not be taken back."),
                    required("omissions", ref("RestoreOmission").list(), "One for each of these."),
                    required("kept", ref("LaterChange").list(), "Those because of which something stays."),
                    required("discarded", ref("LaterChange").list(), "The later work that would go with a row."),
                    required("recalculated", TEXT.list(), "As for a restore."),
                    required("digest", TEXT, "Stands for all this, except positions and indexes."))),
            new Definition("RestoreResult", "What a restore or a revert has done.", object(
                    required("sequenceNumber", INTEGER, "A point that includes its edit."),
                    required("omitted", TEXT.list(), "Each thing that differs and was not restored."),
                    optional("omissions", ref("RestoreOmission").list(), "One for each of these."),
                    optional("unchanged", BOOLEAN, "True if it has made no edit."))));

    private HistoryBodies() {}
}
