package dev.thalweg.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.driver.ManualMachine.Line;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.ServiceConfiguration;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.wire.internal.ClientFrames;
import dev.thalweg.wire.internal.ServerFrames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class SocketIoConnectionTest {
    private static final String OPEN = "0{\"sid\":\"s\",\"upgrades\":[],\"pingInterval\":25000,\"pingTimeout\":20000,\"maxPayload\":1000}";
    private static final JsonObject USER = JsonObject.of("id", JsonValue.of("u"));
    private static final Client CLIENT = new Client(ConnectionMode.WRITE, true, null, "test", USER, List.of());

    private final ManualMachine machine = new ManualMachine();
    private final List<TokenProvider.Request> requests = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final List<Failure> ends = new ArrayList<>();
    private TokenProvider tokens = (request, outcome) -> {
        requests.add(request);
        outcome.succeeded("token" + requests.size());
    };

    @Test
    void joinsAndForwardsEvents() throws ProtocolException {
        DeltaConnection connection = connect(ConnectionMode.WRITE, false);
        assertThat(machine.lines).isEmpty();
        Line line = handshake();
        assertThat(line.url)
                .isEqualTo("ws://host/socket.io/?documentId=a%20doc&tenantId=t&EIO=4&transport=websocket");
        assertThat(line.sent.get(1)).startsWith("42[\"connect_document\",").contains("\"id\":\"a doc\"",
                "\"token\":\"token1\"", "\"tenantId\":\"t\"", "\"mode\":\"write\"");
        connection.submit(List.of(op(1)));
        line.listener.received(ServerFrames.connectSuccess(connected(ConnectionMode.WRITE)));
        line.listener.received(ServerFrames.operations("a doc", List.of(message(1), message(2))));
        line.listener.received(ServerFrames.signal(new Signal("x", "hi", null)));
        line.listener.received(ServerFrames.nack("", List.of(Nack.badRequest("no", -1, null))));
        line.listener.received("2");
        connection.submit(List.of(op(1), op(2)));
        connection.submit(List.of());
        connection.signal("{}", "y");
        assertThat(events).containsExactly("connected c1", "operations 1 2", "signal hi", "nack no");
        assertThat(line.sent.subList(2, line.sent.size())).containsExactly("3",
                "42[\"submitOp\",\"c1\",[[{\"contents\":\"x\",\"referenceSequenceNumber\":0,\"type\":\"op\","
                        + "\"clientSequenceNumber\":1},{\"contents\":\"x\",\"referenceSequenceNumber\":0,\"type\":\"op\","
                        + "\"clientSequenceNumber\":2}]]]",
                "42[\"submitSignal\",\"c1\",[{\"content\":\"{}\",\"targetClientId\":\"y\"}]]");
    }

    @Test
    void leavesAServiceThatAnswersNeitherAnEditNorAPing() throws ProtocolException {
        DeltaConnection connection = connect(ConnectionMode.WRITE, false);
        Line line = handshake();
        line.listener.received(ServerFrames.connectSuccess(connected(ConnectionMode.WRITE)));
        machine.pass(20_000);
        assertThat(line.sent).as("an idle client").hasSize(2);

        connection.submit(List.of(op(1)));
        // The service waits for its database.
        for (int i = 0; i < 3; i++) {
            line.sent.clear();
            machine.pass(i == 0 ? 4000 : 6100);
            assertThat(line.sent).containsExactly("420[\"ping\"]");
            line.listener.received("430[]");
        }
        assertThat(ends).isEmpty();

        machine.pass(15_000);
        assertThat(only().message()).endsWith("has answered neither an edit nor a ping");
        assertThat(only().retryable()).isTrue();
    }

    @Test
    void leavesAServiceThatDoesNotAnswerAPingAfterAWakeUp() throws ProtocolException {
        connect(ConnectionMode.READ, false);
        Line line = handshake();
        line.sent.clear();
        machine.wakeUp();
        assertThat(line.sent).as("before it has joined").isEmpty();

        line.listener.received(ServerFrames.connectSuccess(connected(ConnectionMode.READ)));
        machine.wakeUp();
        line.listener.received("430[]");
        machine.pass(20_000);
        assertThat(line.sent).containsExactly("420[\"ping\"]");
        assertThat(ends).isEmpty();

        machine.wakeUp();
        machine.pass(5000);
        // This neither repeats the ping nor extends the wait.
        machine.wakeUp();
        machine.pass(1000);
        assertThat(line.sent).hasSize(2);
        assertThat(only().retryable()).isTrue();

        machine.wakeUp();
        assertThat(machine.alarms()).isZero();
    }

    @Test
    void sendsAPingToPhoenixAsAHeartbeat() {
        new PhoenixSocket(machine.platform(), DriverOptions.DEFAULT, "ws://host", new EarlySocket(machine, "unused"))
                .send(ClientFrames.ping(0));
        assertThat(machine.lines.getLast().sent).containsExactly("[null,\"1\",\"phoenix\",\"heartbeat\",{}]");
    }

    @Test
    void sendsNoPingAfterTheEditWasAnswered() throws ProtocolException {
        DeltaConnection connection = connect(ConnectionMode.WRITE, false);
        Line line = handshake();
        line.listener.received(ServerFrames.connectSuccess(connected(ConnectionMode.WRITE)));
        connection.submit(List.of(op(1)));
        line.sent.clear();
        line.listener.received(ServerFrames.operations("a doc", List.of(SequencedMessage.read(new JsonReader(
                "{\"clientId\":\"c1\",\"clientSequenceNumber\":1,\"sequenceNumber\":2,\"minimumSequenceNumber\":0,"
                        + "\"referenceSequenceNumber\":0,\"type\":\"op\",\"timestamp\":1}",
                JsonLimits.DEFAULT)))));
        machine.pass(40_000);
        assertThat(line.sent).isEmpty();
        assertThat(ends).isEmpty();
    }

    @Test
    void queuesEventsThatArriveBeforeSuccess() throws ProtocolException {
        connect(ConnectionMode.WRITE, false);
        Line line = handshake();
        line.listener.received(ServerFrames.signal(new Signal(null, "join", null)));
        line.listener.received(ServerFrames.operations("a doc", List.of(message(1))));
        assertThat(events).isEmpty();
        line.listener.received(ServerFrames.connectSuccess(connected(ConnectionMode.WRITE)));
        assertThat(events).containsExactly("connected c1", "signal join", "operations 1");
    }

    @Test
    void renewsTheTokenOnTheOpenConnection() throws ProtocolException {
        connect(ConnectionMode.WRITE, false);
        Line line = handshake();
        line.listener.received(ServerFrames.connectSuccess(connected(ConnectionMode.WRITE)));
        line.listener.received(ServerFrames.tokenExpiring(60));
        assertThat(line.sent).last().asString().startsWith("42[\"connect_document\",").contains("\"token\":\"token2\"",
                "\"id\":\"a doc\"");
        assertThat(events).containsExactly("connected c1");
        assertThat(ends).isEmpty();
    }

    @Test
    void readersCannotSubmit() throws ProtocolException {
        DeltaConnection connection = connect(ConnectionMode.READ, false);
        Line line = handshake();
        line.listener.received(ServerFrames.connectSuccess(connected(ConnectionMode.READ)));
        connection.submit(List.of(op(1)));
        connection.signal("s", null);
        assertThat(line.sent).hasSize(3).last().asString().contains("submitSignal");
    }

    @Test
    void closeSendsADisconnectAndEndsTheEvents() throws ProtocolException {
        DeltaConnection connection = connect(ConnectionMode.WRITE, false);
        Line line = handshake();
        line.listener.received(ServerFrames.connectSuccess(connected(ConnectionMode.WRITE)));
        connection.close();
        connection.close();
        line.listener.received(ServerFrames.operations("a doc", List.of(message(1))));
        line.listener.closed(1000, "");
        machine.pass(1e7);
        assertThat(line.sent).last().isEqualTo("41");
        assertThat(line.closed).isTrue();
        assertThat(events).containsExactly("connected c1");
        assertThat(ends).containsExactly(Failure.temporary(0, "closed by this client"));
        assertThat(machine.alarms()).isZero();
    }

    @Test
    void closeBeforeTheTokenOpensNoSocket() {
        DeltaConnection connection = connect(ConnectionMode.WRITE, false);
        connection.close();
        machine.pass(100_000);
        assertThat(machine.lines).isEmpty();
        assertThat(requests).isEmpty();
        assertThat(ends).hasSize(1);
    }

    @Test
    void connectTimeoutNamesTheMissingStep() {
        connect(ConnectionMode.WRITE, false);
        machine.pass(15_000);
        assertThat(only().message()).contains("ws://host", "the socket");
        assertThat(only().retryable()).isTrue();
        ends.clear();
        connect(ConnectionMode.WRITE, false);
        handshake();
        machine.pass(14_999);
        assertThat(ends).isEmpty();
        machine.pass(1);
        assertThat(only().message()).contains("connect_document", "no such document");
        assertThat(machine.lines.get(1).closed).isTrue();
    }

    @Test
    void closesWhenPingsAreMissing() throws ProtocolException {
        connect(ConnectionMode.WRITE, false);
        Line line = handshake();
        line.listener.received(ServerFrames.connectSuccess(connected(ConnectionMode.WRITE)));
        for (int i = 0; i < 10; i++) {
            machine.pass(25_000);
            line.listener.received("2");
        }
        machine.pass(44_999);
        assertThat(ends).isEmpty();
        machine.pass(1);
        assertThat(only()).isEqualTo(Failure.temporary(0, "ws://host: the server was silent for 45000 ms"));
        assertThat(line.closed).isTrue();
    }

    @Test
    void socketCloseNamesTheMissingStep() throws ProtocolException {
        connect(ConnectionMode.WRITE, false);
        machine.pass(0);
        machine.lines.get(0).listener.closed(1006, "refused");
        assertThat(only().message())
                .isEqualTo("the connection to ws://host was closed while waiting for the socket, code 1006: refused");
        ends.clear();
        connect(ConnectionMode.WRITE, false);
        Line line = handshake();
        line.listener.received(ServerFrames.connectSuccess(connected(ConnectionMode.WRITE)));
        line.listener.closed(1001, "");
        assertThat(only().message()).isEqualTo("the connection to ws://host was closed, code 1001");
    }

    @Test
    void connectErrorsStateWhetherToRetry() {
        for (ConnectError error : List.of(new ConnectError(401, "Invalid token"), new ConnectError(403, "not yours"),
                new ConnectError(404, "no document"), new ConnectError(429, "busy", 2.5),
                new ConnectError(503, "starting"))) {
            connect(ConnectionMode.WRITE, false);
            handshake().listener.received(ServerFrames.connectError(error));
        }
        assertThat(ends).extracting(Failure::code).containsExactly(401, 403, 404, 429, 503);
        assertThat(ends).extracting(Failure::retryable).containsExactly(true, true, false, true, true);
        assertThat(ends.get(3).retryAfterMillis()).isEqualTo(2_500);
        assertThat(ends.get(1).message()).isEqualTo("ws://host refused document a doc: not yours");
    }

    @Test
    void rejectionOfAFreshTokenIsPermanent() {
        for (double lifetime : new double[] {600, -1}) {
            String claims = Base64.getUrlEncoder().withoutPadding().encodeToString(
                    ("{\"exp\":" + (long) (machine.now() / 1000 + lifetime) + "}").getBytes(StandardCharsets.UTF_8));
            tokens = (request, outcome) -> outcome.succeeded("e30." + claims + ".x");
            connect(ConnectionMode.WRITE, true);
            handshake().listener.received(ServerFrames.connectError(new ConnectError(401, "Invalid token")));
        }
        assertThat(ends).extracting(Failure::retryable).containsExactly(false, true);
    }

    @Test
    void closesOnInvalidFrames() {
        connect(ConnectionMode.WRITE, false);
        handshake().listener.received("42[\"op\",5]");
        assertThat(only().message()).contains("op:");
    }

    @Test
    void doesNotSendBatchesAboveTheLimit() throws ProtocolException {
        DeltaConnection connection = connect(ConnectionMode.WRITE, false);
        Line line = handshake();
        line.listener.received(ServerFrames.connectSuccess(connected(ConnectionMode.WRITE)));
        int sent = line.sent.size();
        RawJson contents = new RawJson("\"" + "é".repeat(500) + "\"");
        connection.submit(List.of(new DocumentMessage(1, 0, MessageType.OP, contents, null, null)));
        assertThat(only().code()).isEqualTo(413);
        assertThat(only().retryable()).isFalse();
        assertThat(line.sent.subList(sent, line.sent.size())).isEmpty();
    }

    @Test
    void cachesTheTokenUntilRejectionOrExpiry() {
        DocumentService document = service();
        open(document, false);
        open(document, false);
        assertThat(requests).containsExactly(new TokenProvider.Request("t", "a doc", false));
        open(document, true);
        assertThat(requests).hasSize(2).last().isEqualTo(new TokenProvider.Request("t", "a doc", true));
        double expires = Math.floor(machine.now() / 1000) + 100;
        String claims = Base64.getUrlEncoder().withoutPadding()
                .encodeToString(("{\"exp\":" + (long) expires + "}").getBytes(StandardCharsets.UTF_8));
        tokens = (request, outcome) -> {
            requests.add(request);
            outcome.succeeded("e30." + claims + ".x");
        };
        DocumentService other = service();
        open(other, false);
        machine.pass(60_000);
        open(other, false);
        assertThat(requests).hasSize(3);
        machine.pass(11_000);
        open(other, false);
        assertThat(requests).hasSize(4).last().extracting(TokenProvider.Request::refresh).isEqualTo(true);
    }

    @Test
    void anEmptyTokenDoesNotMeanThatAccessWasWithdrawn() {
        tokens = (request, outcome) -> outcome.succeeded("");
        connect(ConnectionMode.WRITE, true);
        handshake().listener.received(ServerFrames.connectError(new ConnectError(403, "Must provide a token")));
        assertThat(only().code()).isEqualTo(401);
    }

    @Test
    void failsWithoutAToken() {
        tokens = (request, outcome) -> outcome.failed(Failure.temporary(403, "not logged in"));
        connect(ConnectionMode.WRITE, false);
        machine.pass(0);
        assertThat(only()).isEqualTo(Failure.temporary(0, "there is no token: not logged in"));
        assertThat(machine.lines).isEmpty();
    }

    @Test
    void aProviderThatRefusesTheUserEndsTheConnectionPermanently() {
        for (int status : new int[] {401, 403, 404}) {
            tokens = (request, outcome) -> outcome.failed(Failure.permanent(status, "not a member"));
            connect(ConnectionMode.WRITE, false);
            machine.pass(0);
        }
        Failure noAccess = Failure.permanent(403, "no access: not a member");
        assertThat(ends).containsExactly(Failure.permanent(401, "no login: not a member"), noAccess, noAccess);
    }

    private void open(DocumentService document, boolean refresh) {
        document.connect(new ConnectionRequest(CLIENT, ConnectionMode.WRITE, refresh), new Recorder()).signal("", null);
        machine.pass(0);
    }

    private DocumentService service() {
        return new SocketIoServiceFactory(machine.platform(),
                new ServiceEndpoint("http://host/", "http://host", "ws://host/", "t"),
                (request, outcome) -> tokens.token(request, outcome)).open("a doc");
    }

    private DeltaConnection connect(ConnectionMode mode, boolean refresh) {
        return service().connect(new ConnectionRequest(CLIENT, mode, refresh), new Recorder());
    }

    /** Plays the server until the client has sent connect_document. */
    private Line handshake() {
        machine.pass(0);
        Line line = machine.lines.get(machine.lines.size() - 1);
        line.listener.opened();
        line.listener.received(OPEN);
        line.listener.received("40{\"sid\":\"x\"}");
        return line;
    }

    private Failure only() {
        assertThat(ends).hasSize(1);
        return ends.get(0);
    }

    private static Connected connected(ConnectionMode mode) {
        return new Connected("c1", new TokenClaims("a doc", "t", Scopes.ALL, USER, 1, 2), mode, 16384,
                ServiceConfiguration.DEFAULT, List.of(), List.of(), List.of(), "^0.4.0", true, 5);
    }

    private static DocumentMessage op(int csn) {
        return new DocumentMessage(csn, 0, MessageType.OP, new RawJson("\"x\""), null, null);
    }

    private static SequencedMessage message(int sn) {
        return new SequencedMessage("c1", sn, 0, sn, 0, MessageType.OP, new RawJson("\"x\""), null, null, null, 1);
    }

    private final class Recorder implements DeltaListener {
        @Override
        public void connected(Connected value) {
            events.add("connected " + value.clientId());
        }

        @Override
        public void operations(List<SequencedMessage> messages) {
            StringBuilder text = new StringBuilder("operations");
            messages.forEach(message -> text.append(' ').append(message.sequenceNumber()));
            events.add(text.toString());
        }

        @Override
        public void nacked(List<Nack> nacks) {
            events.add("nack " + nacks.get(0).message());
        }

        @Override
        public void signalled(Signal signal) {
            events.add("signal " + signal.content());
        }

        @Override
        public void disconnected(Failure failure) {
            ends.add(failure);
        }
    }
}
