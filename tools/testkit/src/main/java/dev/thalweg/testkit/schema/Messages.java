package dev.thalweg.testkit.schema;

import static dev.thalweg.testkit.schema.JsonType.constant;
import static dev.thalweg.testkit.schema.JsonType.object;
import static dev.thalweg.testkit.schema.JsonType.optional;
import static dev.thalweg.testkit.schema.JsonType.ref;
import static dev.thalweg.testkit.schema.JsonType.required;
import static dev.thalweg.testkit.schema.JsonType.tuple;
import static dev.thalweg.testkit.schema.JsonType.Simple.ANY;
import static dev.thalweg.testkit.schema.JsonType.Simple.BOOLEAN;
import static dev.thalweg.testkit.schema.JsonType.Simple.NUMBER;
import static dev.thalweg.testkit.schema.JsonType.Simple.TEXT;

import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.ServiceConfiguration;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.testkit.schema.JsonType.Choice;
import dev.thalweg.testkit.schema.JsonType.Either;
import dev.thalweg.testkit.schema.JsonType.Member;
import dev.thalweg.testkit.schema.JsonType.Shape;
import java.util.List;
import java.util.stream.Stream;

/** The messages of service documents: the arguments of Socket.IO events, which are Fluid's protocol. */
final class Messages {
    private static final JsonType FEATURES = object(
            optional("submit_signals_v2", BOOLEAN, "Whether signals can name their recipients."));

    static final List<Definition> ALL = List.of(
            new Definition("ClientMessage", "The name and arguments of an event that a client sends over Socket.IO.",
                    new Either(List.of(tuple(constant("connect_document"), ref("ConnectRequest")),
                            tuple(constant("submitOp"), TEXT,
                                    new Either(List.of(ref("DocumentMessage"), ref("DocumentMessage").list())).list()),
                            tuple(constant("submitSignal"), TEXT,
                                    new Either(List.of(ref("SubmittedSignal"), TEXT)).list()),
                            tuple(constant("ping"))))),
            new Definition("ServerMessage", "The name and arguments of an event that the service sends over Socket.IO.",
                    new Either(List.of(tuple(constant("connect_document_success"), ref("Connected")),
                            tuple(constant("connect_document_error"), ref("ConnectError")),
                            tuple(constant("op"), TEXT, ref("SequencedMessage").list()),
                            tuple(constant("nack"), TEXT, ref("Nack").list()),
                            tuple(constant("signal"), ref("Signal")),
                            tuple(constant("token_expiring"), object(required("seconds", NUMBER,
                                    "Time until the service closes the connection unless it gets a new token.")))))),
            connectRequest().define(),
            new Definition("ConnectingClient", "What a client states about itself.", object(
                    optional("details", object(
                            optional("capabilities", object(optional("interactive", BOOLEAN,
                                    "Whether a person uses the client; false for summarizers and bots.")), ""),
                            optional("type", TEXT, "For example summarizer."),
                            optional("environment", TEXT, "Free text about the program.")), ""),
                    optional("permission", TEXT.list(), "Ignored."),
                    optional("scopes", TEXT.list(), "Replaced by those of the token."),
                    optional("user", ref("User"), "Replaced by that of the token."),
                    optional("mode", ref("ConnectionMode"), "As in the request."))),
            RecordShape.of(DocumentMessage.class).define(),
            new Definition("SubmittedSignal", "A signal as a client submits it. If it names recipients in several ways,"
                    + " all of them must hold.",
                    object(
                            required("content", TEXT, "Text; the container runtime sends JSON."),
                            optional("targetClientId", TEXT.orNull(), "The only recipient."),
                            optional("targetedClients", TEXT.list().orNull(), "The only recipients."),
                            optional("ignoredClients", TEXT.list().orNull(), "Clients that do not receive it."))),
            connected().define(),
            RecordShape.of(ConnectError.class).as("retryAfterSeconds", "retryAfter", NUMBER).optional("retryAfter")
                    .with(optional("retryAfterMs", NUMBER, "The same delay in milliseconds.")).define(),
            RecordShape.of(SequencedMessage.class).nullable("clientId", "contents").define(),
            nack().define(),
            RecordShape.of(Signal.class).nullable("clientId").define(),
            client(),
            RecordShape.of(TokenClaims.class).as("user", "user", ref("User")).as("issuedAt", "iat", NUMBER)
                    .as("expires", "exp", NUMBER).with(required("ver", constant("1.0"), "The version of the claims."))
                    .define(),
            RecordShape.of(ServiceConfiguration.class).define(),
            new Definition("User", "The user of a token. The application can add members.",
                    new Shape(List.of(required("id", TEXT, "Identifies the user.")), true)),
            new Definition("ConnectionMode", "Whether a connection is a member of the quorum.",
                    new Choice(Stream.of(ConnectionMode.values()).map(ConnectionMode::wireName).toList())),
            new Definition("MessageType", "The type of a document message. Clients submit "
                    + String.join(", ", names(true)) + ".", new Choice(names(false))));

    private Messages() {}

    private static List<String> names(boolean fromClients) {
        return Stream.of(MessageType.values()).filter(type -> type != MessageType.UNKNOWN)
                .filter(type -> !fromClients || type.fromClients()).map(MessageType::wireName).toList();
    }

    static RecordShape connectRequest() {
        return RecordShape.of(ConnectRequest.class).as("documentId", "id", TEXT)
                .as("client", "client", ref("ConnectingClient")).optional("mode", "versions").without("signalsV2")
                .with(optional("supportedFeatures", FEATURES, "What the client supports."));
    }

    static RecordShape connected() {
        return RecordShape.of(Connected.class).with(required("existing", new JsonType.Constant(JsonValue.of(true)), ""))
                .as("configuration", "serviceConfiguration", ref("ServiceConfiguration"))
                .as("initialClients", "initialClients",
                        object(required("clientId", TEXT, "The id of its connection."),
                                required("client", ref("Client"), "Its description.")).list())
                .without("signalsV2").with(required("supportedVersions", TEXT.list(), "All versions of the protocol."))
                .with(required("supportedFeatures", FEATURES, "What the service supports."));
    }

    static RecordShape nack() {
        RecordShape record = RecordShape.of(Nack.class);
        Shape content = RecordShape.of(Nack.class)
                .as("type", "type", new Choice(Stream.of(Nack.Type.values()).map(Nack.Type::wireName).toList()))
                .as("retryAfterSeconds", "retryAfter", NUMBER).optional("retryAfter")
                .without("sequenceNumber", "operation").shape();
        return record.nullable("operation").without("code", "type", "message", "retryAfterSeconds")
                .with(required("content", content, "The reason."));
    }

    private static Definition client() {
        Shape all = RecordShape.of(Client.class).without("mode", "user", "scopes").shape();
        Member interactive = all.members().get(0);
        Shape details = object(required("capabilities", object(interactive), ""), all.members().get(1),
                all.members().get(2));
        return RecordShape.of(Client.class).as("user", "user", ref("User"))
                .without("interactive", "type", "environment").with(required("details", details, "Its program."))
                .with(required("permission", ANY.list(), "Always empty.")).define();
    }
}
