package dev.thalweg.testkit.schema;

import static dev.thalweg.testkit.schema.JsonType.constant;
import static dev.thalweg.testkit.schema.JsonType.object;
import static dev.thalweg.testkit.schema.JsonType.optional;
import static dev.thalweg.testkit.schema.JsonType.ref;
import static dev.thalweg.testkit.schema.JsonType.required;
import static dev.thalweg.testkit.schema.JsonType.tuple;
import static dev.thalweg.testkit.schema.JsonType.Simple.ANY;
import static dev.thalweg.testkit.schema.JsonType.Simple.BOOLEAN;
import static dev.thalweg.testkit.schema.JsonType.Simple.INTEGER;
import static dev.thalweg.testkit.schema.JsonType.Simple.NUMBER;
import static dev.thalweg.testkit.schema.JsonType.Simple.TEXT;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.json.JsonValue;
import dev.thalweg.testkit.schema.JsonType.Choice;
import dev.thalweg.testkit.schema.JsonType.Constant;
import dev.thalweg.testkit.schema.JsonType.Dictionary;
import dev.thalweg.testkit.schema.JsonType.Either;
import dev.thalweg.testkit.schema.JsonType.Member;
import java.util.List;
import java.util.stream.Stream;

/** The requests and messages of local-first documents; {@code docs/specifications/sync-api.md} describes them. */
final class SyncMessages {
    private static final JsonType TRUE = new Constant(JsonValue.of(true));
    private static final JsonType IDS = ref("EventId").list();
    private static final JsonType PRESENCE = new Dictionary(new Dictionary(ref("PresenceEntry")));
    private static final Member KIND = optional("kind", ref("DocumentKind"), "The kind of document; tables if absent.");
    private static final Member EVENTS = required("events", ref("EventRun").list(), "Dependencies first.");
    private static final Member FRONTIER = required("server_frontier", IDS, "The latest events.");
    private static final Member VERSIONS = required("versions", ref("VersionVector"), "What the service has.");
    private static final Member ENTRIES = required("entries", PRESENCE, "Entries by namespace and key.");
    private static final Member LEFT = required("left", new Dictionary(INTEGER), "Clocks of peers that have left.");

    static final List<Definition> ALL = List.of(
            new Definition("SyncState", "What the service has of a local-first document.",
                    object(required("frontier", IDS, "The latest events."), VERSIONS, KIND)),
            new Definition("PushRequest", "Sends events to the service.",
                    object(EVENTS, optional("peer_id", TEXT, "The replica that sends them."), KIND)),
            new Definition("PushResponse", "The result of a push.", object(required("ok", TRUE, ""),
                    required("merge_ops", INTEGER, "The number of changes to the document."),
                    required("waiting", INTEGER, "The number of runs whose dependencies are missing."),
                    optional("refused", TEXT.list(), "Why entries of a signed document were rejected."))),
            new Definition("PullRequest", "Requests events from the service.", object(
                    required("known_peers", ref("VersionVector"), "What the replica has."),
                    optional("limit", INTEGER, "The largest number of events."),
                    optional("compare", BOOLEAN, "Whether the response must have a digest."),
                    optional("position", INTEGER, "From an earlier response; known_peers then has only later events."),
                    optional("digest", INTEGER, "With position: the digest of the events that both name."), KIND)),
            new Definition("PullResponse", "Events that the replica lacks.", object(EVENTS, FRONTIER, VERSIONS,
                    required("has_more", BOOLEAN, "Whether the replica must pull again."),
                    optional("service", TEXT, "The id of the service."),
                    optional("position", INTEGER, "The number of events of the service; absent if that of the request"
                            + " is outdated."),
                    optional("digest", INTEGER, "With compare: the digest of the events that both sides have."),
                    KIND)),
            new Definition("SyncClientMessage", "A message that a replica sends over the WebSocket.",
                    new Either(List.of(
                            object(required("type", constant("join"), ""),
                                    required("token", TEXT, "The document token."),
                                    optional("kind", ref("DocumentKind"), "The kind of document that it expects."),
                                    optional("renews", BOOLEAN, "Whether it answers token_expiring."),
                                    optional("heartbeat", BOOLEAN, "Whether it wants heartbeats."),
                                    optional("binary", INTEGER, "The latest version of binary messages that it knows."),
                                    optional("pull", ref("PullRequest"), "With binary: its first request.")),
                            object(required("type", constant("ephemeral_update"), ""),
                                    required("ns", TEXT, "The namespace."),
                                    required("entries", new Dictionary(ref("PresenceEntry")), "Entries by key."))))),
            new Definition("SyncServerMessage", "A message that the service sends over the WebSocket.",
                    new Either(List.of(object(required("type", constant("snapshot"), ""), ENTRIES, LEFT),
                            object(required("type", constant("ephemeral_diff"), ""), ENTRIES, LEFT),
                            object(required("type", constant("peer_left"), ""), required("peer_id", TEXT, ""),
                                    required("clock", INTEGER, "Its entries up to this clock are removed.")),
                            object(required("type", constant("events"), ""), EVENTS, KIND),
                            object(required("type", constant("token_expiring"), ""),
                                    required("seconds", NUMBER, "Time until the connection is closed.")),
                            object(required("type", constant("heartbeat"), ""),
                                    required("now", NUMBER, "The service's clock in milliseconds since 1970."),
                                    optional("bytes", INTEGER, "The size of the next message."))))),
            new Definition("SyncBinaryText", "A text message that only connections with binary messages have.",
                    new Either(List.of(
                            object(required("type", constant("welcome"), ""),
                                    required("binary", INTEGER, "The version of the binary messages."),
                                    required("writes", BOOLEAN, "Whether the replica may send events."),
                                    required("now", NUMBER, "The service's clock in milliseconds since 1970.")),
                            object(required("type", constant("ping"), "")),
                            object(required("type", constant("pong"), ""))))),
            new Definition("EventRun", "Consecutive events of one replica.", object(
                    required("peer", TEXT, "The replica."),
                    required("counter_start", INTEGER, "The number of the first event."),
                    optional("lamport_start", INTEGER, "The Lamport time of the first event."),
                    required("deps", IDS, "The parents of the first event."),
                    required("ops", ANY.list(), "The operations, depending on the kind of document."))),
            new Definition("EventId", "A replica and the number of its event.", tuple(TEXT, INTEGER)),
            new Definition("VersionVector", "The number of the last event of each replica.", new Dictionary(INTEGER)),
            new Definition("DocumentKind", "The kind of a local-first document.",
                    new Choice(Stream.of(DocumentKind.values()).map(DocumentKind::label).toList())),
            new Definition("PresenceEntry", "A value that a connected replica shares.", object(
                    required("key", TEXT, ""), required("value", ANY, ""),
                    required("timestamp", NUMBER, "Milliseconds since 1970."), required("peer", TEXT, "The replica."),
                    required("clock", INTEGER, "Counts the changes of the replica."),
                    optional("removed", BOOLEAN, "Whether the key was removed."))));

    private SyncMessages() {}
}
