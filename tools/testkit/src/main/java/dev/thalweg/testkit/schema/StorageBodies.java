package dev.thalweg.testkit.schema;

import static dev.thalweg.testkit.schema.JsonType.constant;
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
import dev.thalweg.testkit.schema.JsonType.Either;
import dev.thalweg.testkit.schema.JsonType.Member;
import java.util.List;

/** The bodies of requests for service documents and their summaries, which are those of Fluid's services. */
final class StorageBodies {
    private static final Member SHA = required("sha", TEXT, "The id of the object.");
    private static final Member URL = required("url", TEXT, "Always empty.");
    private static final Member CONTENT = required("content", TEXT, "");
    private static final Member ENCODING = required("encoding", new Choice(List.of("utf-8", "base64")), "");
    private static final JsonType KIND = new Choice(List.of("tree", "blob"));
    private static final JsonType AUTHOR = object(required("name", TEXT, ""), required("email", TEXT, ""),
            required("date", TEXT, "In ISO 8601 format."));

    static final List<Definition> ALL = List.of(
            new Definition("Error", "The body of an error.", object(
                    required("code", INTEGER, "The HTTP status."), required("message", TEXT, "The reason."),
                    optional("error", TEXT, "The same reason."),
                    optional("canRetry", BOOLEAN, "Whether another token can succeed."),
                    optional("retryAfter", NUMBER, "Seconds after which the same request can succeed."))),
            new Definition("Health", "The state of the service.", object(
                    required("status", TEXT, "ok, or the reason why clients cannot write."),
                    optional("attachments", TEXT, "The problem of the bucket of attachments, if it has one."),
                    optional("standby", BOOLEAN, "True if another service of its database has the documents."),
                    optional("documents", INTEGER, "Service documents in memory. Absent if the service has metrics."),
                    optional("connections", INTEGER, "Connected clients. Absent if the service has metrics."))),
            new Definition("NewDocument", "A document to create.", object(
                    optional("id", TEXT, "Chosen by the service if it is absent or empty."),
                    required("summary", ref("WholeSummary"), "The first summary."),
                    optional("sequenceNumber", INTEGER, "Always 0."),
                    optional("values", ANY.list(), "The first values of the quorum."),
                    optional("sourceToken", TEXT,
                            "Of the document whose attachments are copied. Their entries have an id instead of a value."),
                    optional("enableDiscovery", BOOLEAN, "Whether the response has a session."),
                    optional("generateToken", BOOLEAN, "Whether the response has a token."))),
            new Definition("CreatedDocument", "The id of a new document, in an object if details were requested.",
                    new Either(List.of(TEXT, object(required("id", TEXT, ""),
                            optional("token", TEXT, "A document token."),
                            optional("session", ref("DocumentSession"), ""))))),
            new Definition("DocumentSession", "Where drivers find a document.", object(
                    required("documentId", TEXT, ""), required("ordererUrl", TEXT, ""),
                    required("historianUrl", TEXT, ""), required("deltaStreamUrl", TEXT, ""),
                    required("isSessionAlive", BOOLEAN, ""), required("isSessionActive", BOOLEAN, ""))),
            new Definition("DocumentInfo", "A document.", object(required("documentId", TEXT, ""),
                    required("id", TEXT, "The same id."),
                    required("tenantId", TEXT, ""), required("createTime", NUMBER, "Milliseconds since 1970."),
                    required("existing", BOOLEAN, ""),
                    required("sequenceNumber", INTEGER, "That of the last message."))),
            new Definition("LockCondition", "When a document is locked.", object(optional("sequenceNumber", INTEGER,
                    "If there are edits after it, the status is 409."),
                    optional("except", new JsonType.Items(TEXT), "At most 100 parts that can still be edited."))),
            new Definition("LockPosition", "Where a lock begins or ends.",
                    object(required("sequenceNumber", INTEGER, "That of the last message before."),
                            optional("except", new JsonType.Items(TEXT), "The parts that the lock exempts, if any."))),
            new Definition("FeedEntry", "A document in a feed, and how far it has been handled.", object(
                    required("id", TEXT, ""), required("mark", NUMBER, "Identifies its last change."),
                    required("created", NUMBER, "When the handled document was created; 0 or less if there is none."),
                    required("sequenceNumber", INTEGER, "The last one that was handled."))),
            new Definition("FeedPoll", "The request of a feed's consumer. A new feed starts with all documents.",
                    object(
                            required("consumer", TEXT, "Differs for each process."),
                            optional("handled", ref("FeedEntry").list(),
                                    "With the listed marks, and values of DocumentEdits."),
                            optional("after", TEXT, "The member next of the previous page."),
                            optional("pause", INTEGER,
                                    "Milliseconds without a change before a document is listed, up to 10000."),
                            optional("release", BOOLEAN, "Whether the consumer stops."),
                            optional("started", NUMBER,
                                    "When the consumer has started, in milliseconds since 1970. A new feed stores it."))),
            new Definition("FeedPage", "Documents whose last change has not been handled, by id.", object(
                    required("active", BOOLEAN, "False if another consumer has polled within about six seconds."),
                    required("documents", ref("FeedEntry").list(), "At most 500."),
                    optional("next", TEXT, "Missing on the last page."),
                    optional("backlog", INTEGER, "The number of all such documents; only on the first page."),
                    optional("started", NUMBER, "That of the first poll of the feed, or 0."))),
            new Definition("DocumentEdits", "What has happened to a document.", object(
                    required("exists", BOOLEAN, "If not, the other members are missing."),
                    optional("created", NUMBER, "Milliseconds since 1970."),
                    optional("sequenceNumber", INTEGER, "That of the last message."),
                    optional("edited", BOOLEAN, "Also true for a new document."),
                    optional("users", TEXT.list(), "The ids of the authors of at most the last 10000 operations."))),
            new Definition("WholeSummary", "A summary in a single object.", object(
                    optional("type", constant("tree"), ""),
                    required("entries", object(required("path", TEXT, "A percent-encoded name."),
                            required("type", KIND, ""),
                            required("value", new Either(List.of(ref("WholeSummary"), ref("NewBlob"))), "")).list(),
                            ""))),
            new Definition("SummaryUpload", "A summary that can refer to parts of an earlier one.", object(
                    required("type", constant("channel"), ""), required("entries", ref("UploadedEntry").list(), ""),
                    optional("message", TEXT, "Ignored."), optional("sequenceNumber", INTEGER, "Ignored."))),
            new Definition("UploadedEntry", "A part of a summary; it has a value or an id.", object(
                    required("path", TEXT, "A percent-encoded name."), required("type", KIND, ""),
                    optional("value", new Either(List.of(object(optional("type", constant("tree"), ""),
                            required("entries", ref("UploadedEntry").list(), "")), ref("NewBlob"))), ""),
                    optional("id", TEXT, "That of an attachment, or COMMIT/.app/PATH."))),
            new Definition("StoredSummary", "The tree of a summary that was stored.", object(
                    required("id", TEXT, "Its id, which the client submits."))),
            new Definition("SummaryDownload", "A summary with most of its blobs.", object(
                    required("id", TEXT, "The commit."),
                    required("trees", object(required("id", TEXT, ""),
                            required("sequenceNumber", INTEGER, "That of the last message in the summary."),
                            required("entries", object(required("path", TEXT, ""), required("type", KIND, ""),
                                    optional("id", TEXT, "Only of blobs.")).list(), ""))
                            .list(), "Always one."),
                    required("blobs", object(required("id", TEXT, ""), required("size", INTEGER, "Bytes."), CONTENT,
                            ENCODING).list(), ""))),
            new Definition("NewBlob", "A blob to store.", object(optional("type", constant("blob"), ""), CONTENT,
                    ENCODING)),
            new Definition("GitRef", "A name for a commit.", object(required("ref", TEXT, "The name."), URL,
                    required("object", object(required("type", constant("commit"), ""), SHA, URL), ""))),
            new Definition("NewRef", "A name for a commit to store.", object(required("ref", TEXT, ""), SHA)),
            new Definition("GitBlob", "A stored blob.", object(SHA, required("size", INTEGER, "Bytes."), CONTENT,
                    ENCODING, URL)),
            new Definition("StoredBlob", "The id of a blob that was stored.", object(SHA, URL)),
            new Definition("GitTree", "A stored tree.", object(SHA, URL, required("tree", object(
                    required("path", TEXT, "A name, or several with slashes."), required("mode", TEXT, "As in Git."),
                    SHA, required("size", INTEGER, "Bytes."), required("type", KIND, ""), URL,
                    optional("content", TEXT, "Only of small blobs, if they were requested."),
                    optional("encoding", new Choice(List.of("utf-8", "base64")), "")).list(), ""))),
            new Definition("NewTree", "A tree to store.", object(required("tree", object(
                    optional("mode", TEXT, "Ignored."), required("path", TEXT, "The name."),
                    required("sha", TEXT, "The id of the object, or its path in the latest summary after a slash."),
                    required("type", KIND, "")).list(), ""))),
            new Definition("GitCommit", "A version of a document.", object(SHA, URL,
                    required("commit", object(URL, required("author", AUTHOR, ""), required("committer", AUTHOR, ""),
                            required("message", TEXT, ""), required("tree", object(SHA, URL), "")), ""),
                    required("parents", object(SHA, URL).list(), "The previous version, if there is one."),
                    optional("author", AUTHOR, "Like the other members below, also in commit; absent in lists."),
                    optional("committer", AUTHOR, ""), optional("message", TEXT, ""),
                    optional("tree", object(SHA, URL), ""),
                    optional("maxAttachment", INTEGER, "On request: the size of the largest upload in bytes."),
                    optional("contents", ref("GitTree"), "On request: all trees and the small blobs."),
                    optional("packed", object(required("text", TEXT, "The names and blobs."),
                            required("codes", INTEGER.list(), "The entries."),
                            required("missing", TEXT.list(), "The ids of the blobs that are not included."),
                            required("checksum", INTEGER, "")), "On request: a smaller form of contents."),
                    optional("messages", ref("SequencedMessage").list(), "With contents: the next messages."),
                    optional("complete", BOOLEAN, "With contents: whether there are no further messages."))),
            new Definition("NewCommit", "A commit to store.", object(required("tree", TEXT, "The id of a stored tree."),
                    optional("parents", TEXT.list(), ""), required("message", TEXT, ""),
                    optional("author", object(optional("name", TEXT, ""), optional("email", TEXT, ""),
                            optional("date", NUMBER, "Seconds since 1970.")), ""))));

    private StorageBodies() {}
}
