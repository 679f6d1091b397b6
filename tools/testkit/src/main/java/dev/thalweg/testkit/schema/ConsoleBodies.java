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

import dev.thalweg.testkit.schema.JsonType.Member;
import java.util.List;

/** The responses of the web console's routes; {@code docs/console.md} describes the console. */
final class ConsoleBodies {
    private static final Member ID = required("id", TEXT, "");
    private static final Member TENANT = required("tenant", TEXT, "");
    private static final Member CREATED = required("created", NUMBER, "Milliseconds since 1970.");
    private static final Member TIME = required("time", NUMBER, "Milliseconds since 1970.");
    private static final Member SEQUENCE_NUMBER = required("sequenceNumber", INTEGER, "");
    private static final Member CONNECTED = required("clients", INTEGER, "The number of connected clients.");
    private static final Member SILENT = optional("silentNodes", INTEGER,
            "The number of nodes whose connections are missing, because they did not respond.");
    private static final Member CLIENTS = required("clients", ref("ConnectedClient").list(), "");
    private static final Member NEXT = optional("next", object(required("in", TEXT, ""), required("after", TEXT, "")),
            "Parameters for the next results.");

    static final List<Definition> ALL = List.of(
            new Definition("Activity", "The load of the service.", object(required("samples", object(TIME, CONNECTED,
                    required("documents", INTEGER, "Documents of both kinds in memory."),
                    required("operations", NUMBER, "Operations per second."),
                    required("p50", NUMBER, "Median of the latency in milliseconds."),
                    required("p99", NUMBER, "99th percentile of the latency in milliseconds."),
                    required("write", NUMBER, "Time of a write in milliseconds."),
                    required("memory", NUMBER, "Used memory.")).list(), ""),
                    optional("full", TEXT, "Why clients cannot write."))),
            new Definition("ManagedTenants", "The tenants that the user manages.", object(required("tenants",
                    object(ID, required("name", TEXT, ""),
                            required("configured", BOOLEAN, "Whether it is set in the configuration."), CONNECTED)
                            .list(),
                    ""), optional("deleted", object(ID, required("name", TEXT, "")).list(), "Only for administrators."),
                    optional("developmentKey", BOOLEAN, "Whether the development tenant's public key is valid."))),
            new Definition("Usage", "What a tenant has stored, in documents of both kinds.",
                    object(required("documents", INTEGER, ""),
                            required("bytes", INTEGER, "Approximately."))),
            new Definition("ConnectedClient", "A connection.", object(TENANT, required("document", TEXT, ""), ID,
                    required("user", TEXT, "The name of the user."), required("mode", ref("ConnectionMode"), ""),
                    required("summarizer", BOOLEAN, "Whether it only writes summaries."),
                    required("since", INTEGER, "Milliseconds since 1970."),
                    optional("localFirst", BOOLEAN, "True if the document is local-first."))),
            new Definition("ConnectedClients", "Connections.", object(CLIENTS, SILENT)),
            new Definition("FoundDocuments", "The results of a search.", object(required("documents",
                    object(TENANT, ID, CREATED, SEQUENCE_NUMBER, CONNECTED).list(), ""), NEXT)),
            new Definition("DocumentDetails", "A document and its clients.",
                    object(CREATED, SEQUENCE_NUMBER, CLIENTS, SILENT)),
            new Definition("Contents", "The objects of a document.", object(SEQUENCE_NUMBER, optional("objects",
                    object(required("name", TEXT, ""), required("path", TEXT, ""), required("type", TEXT, ""),
                            required("known", BOOLEAN, "Whether the service can read the type."),
                            optional("value", ANY, "For a string, its text. Absent if it is too long."),
                            optional("state", ANY, "The value with its formatting, intervals or types of nodes."),
                            optional("start", TEXT, "The beginning of a long value."),
                            optional("length", INTEGER, "The length of a long value.")).list(),
                    "Absent if the client knows them."),
                    optional("problem", TEXT, "Why the objects are the files of the last summary."))),
            new Definition("LocalFirstDocuments", "The results of a search.", object(required("documents",
                    object(TENANT, ID, CONNECTED).list(), ""), NEXT)),
            new Definition("Operations", "Messages of a document.", object(required("operations", object(
                    SEQUENCE_NUMBER, required("type", ref("MessageType"), ""), TIME,
                    required("length", INTEGER, "Characters of the message."), optional("contents", ANY, ""),
                    optional("client", TEXT, ""), optional("user", TEXT, "The name of the user.")).list(), ""))),
            new Definition("Summaries", "The summaries of a document.", object(
                    required("summaries", object(ID, TIME, SEQUENCE_NUMBER).list(), "The latest first."))));

    private ConsoleBodies() {}
}
