package dev.thalweg.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.bytes.Base64;
import dev.thalweg.bytes.Utf8;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.eventgraph.TextChange;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.sync.internal.HttpSyncTransport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions on an unreliable network in simulated time. */
class SyncSessionTest {
    private static final double MINUTE = 60_000;

    private final SimulatedService service = new SimulatedService();

    private String token(double seconds, List<String> scopes, String key) {
        String claims = JsonObject.builder().put("documentId", "d").put("tenantId", "t")
                .put("scopes", JsonArray.ofStrings(scopes)).put("exp", service.now() / 1000 + seconds).build().toJson();
        return "e30." + Base64.encodeForUrl(Utf8.encode(claims)) + "."
                + key;
    }

    /** Provides tokens or fails. */
    private final class Provider implements TokenProvider {
        double seconds = 3600;
        List<String> scopes = Scopes.ALL;
        String key = "key";
        int asked;
        final ArrayDeque<Failure> failures = new ArrayDeque<>();
        boolean silent;

        @Override
        public void token(Request request, Outcome<String> outcome) {
            asked++;
            Failure failure = failures.poll();
            if (silent) {
                return;
            }
            if (failure == null) {
                outcome.succeeded(SyncSessionTest.this.token(seconds, scopes, key));
            } else {
                outcome.failed(failure);
            }
        }
    }

    private final class TestClient implements SyncSession.Listener<TextChange> {
        final Provider tokens = new Provider();
        final TextDocument text;
        final EphemeralStore presence;
        final SyncSession<TextChange> session;
        final List<Failure> failures = new ArrayList<>();
        final List<SyncSession.State> states = new ArrayList<>();
        final List<Boolean> readOnly = new ArrayList<>();
        @Nullable
        Runnable onChange;

        TestClient(String name, double ahead) {
            text = new TextDocument(name);
            presence = new EphemeralStore(name);
            session = new SyncSession<>(service.machine(ahead), "http://service", tokens,
                    new TokenProvider.Request("t", "d", false), SyncDocument.of(text), presence, SyncLimits.DEFAULT,
                    this);
        }

        TestClient start() {
            session.start();
            service.pass(200);
            return this;
        }

        void write(String more) {
            text.insert(text.length(), more);
            session.send();
        }

        RecordedOutcome<SyncClient.SyncReport> whenSynced() {
            RecordedOutcome<SyncClient.SyncReport> answer = new RecordedOutcome<>();
            session.whenSynced(answer);
            return answer;
        }

        @Override
        public void changed(TextChange changes) {
            Runnable then = onChange;
            onChange = null;
            if (then != null) {
                then.run();
            }
        }

        @Override
        public void present(List<EphemeralChange> changes) {}

        @Override
        public void synced() {}

        @Override
        public void readOnlyChanged(boolean value) {
            readOnly.add(value);
        }

        @Override
        public void failed(Failure failure) {
            failures.add(failure);
        }

        @Override
        public void stateChanged(SyncSession.State state) {
            states.add(state);
        }

        @Nullable
        JsonValue presence(String key) {
            var entry = presence.get("cursors", key);
            return entry == null ? null : entry.value();
        }
    }

    private TestClient client(String name) {
        return new TestClient(name, 0);
    }

    private static void assertOnline(TestClient who) {
        assertThat(who.session.state()).as("%s", who.failures).isEqualTo(SyncSession.State.ONLINE);
    }

    @Test
    void disposingFailsAllPendingCallsWithItsReason() {
        TestClient ada = client("ada").start();
        RecordedOutcome<SyncClient.SyncReport> exchange = new RecordedOutcome<>();
        ada.write("news");
        ada.session.sync(exchange);
        RecordedOutcome<SyncClient.SyncReport> synced = ada.whenSynced();
        assertThat(exchange.isDone()).isFalse();
        Failure reason = Failure.permanent(0, "document minutes was closed");
        ada.session.dispose(reason);
        assertThat(exchange.failure()).isEqualTo(reason);
        assertThat(synced.failure()).isEqualTo(reason);
        service.pass(MINUTE);
    }

    @Test
    void renewsAnExpiringToken() {
        TestClient ada = client("ada");
        ada.tokens.seconds = 3;
        ada.start().write("before, ");
        service.pass(10_000);
        ada.write("after");
        TestClient bob = client("bob").start();
        service.pass(5_000);
        assertThat(bob.text.text()).isEqualTo("before, after");
        assertOnline(ada);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, -600_000})
    void reconnectsWithANewTokenAfterTheOldOneExpired(double ahead) {
        TestClient ada = new TestClient("ada", ahead);
        ada.tokens.seconds = 100;
        ada.start();
        service.pass(200_000);
        service.lines.get(0).drop(1006, "");
        service.pass(5_000);
        assertOnline(ada);
    }

    @Test
    void detectsALostConnectionWithinAMinute() {
        TestClient ada = client("ada").start();
        TestClient bob = client("bob").start();
        service.lines.get(0).lost = true;
        bob.write("news");
        service.pass(MINUTE);
        assertThat(ada.text.text()).isEqualTo("news");
        assertOnline(ada);
        assertThat(ada.states).containsExactly(SyncSession.State.CONNECTING, SyncSession.State.ONLINE,
                SyncSession.State.CONNECTING, SyncSession.State.ONLINE);
    }

    @Test
    void waitsForALargeMessageOnASlowConnection() {
        TestClient ada = client("ada").start();
        service.lines.get(0).begin(1_000_000, 2 * MINUTE);
        service.pass(3 * MINUTE);
        assertThat(service.lines).hasSize(1);
        assertOnline(ada);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100_000})
    void retriesAnUnansweredRequestWithinAMinute(int characters) {
        TestClient ada = client("ada").start();
        TestClient bob = client("bob").start();
        service.proxy = request -> {
            service.proxy = next -> null;
            return SimulatedService.LOST;
        };
        ada.write("x".repeat(characters));
        service.pass(1_000);
        ada.write("y");
        service.pass(MINUTE);
        assertThat(bob.text.length()).isEqualTo(characters + 1);
        assertOnline(ada);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"404 | default backend - 404", "403 | {\"message\":\"Forbidden\"}", "502 | ''",
        "200 | <html>Please log in to this network</html>", "400 | bad request", "413 | too large"})
    void retriesAfterAResponseOfAProxy(int status, String body) {
        TestClient ada = client("ada").start();
        TestClient bob = client("bob").start();
        service.proxy = request -> new Http.Response(status, body, 0);
        ada.write("typed meanwhile");
        service.pass(3_000);
        assertThat(ada.session.state()).isEqualTo(SyncSession.State.CONNECTING);
        assertThat(ada.failures).isNotEmpty().allMatch(Failure::retryable);
        RecordedOutcome<SyncClient.SyncReport> synced = ada.whenSynced();
        service.proxy = request -> null;
        service.pass(10_000);
        assertThat(bob.text.text()).isEqualTo("typed meanwhile");
        assertThat(synced.isDone()).isTrue();
        assertOnline(ada);
    }

    @Test
    void retriesWithBackoff() {
        TestClient ada = client("ada").start();
        service.proxy = request -> new Http.Response(503, "", 0);
        int before = service.requests.size();
        ada.write("x");
        for (int i = 0; i < 600; i++) {
            service.pass(100);
            ada.write("y");
        }
        assertThat(service.requests.size() - before).isBetween(8, 20);
    }

    @Test
    void aReadOnlyClientReceivesEditsWhateverItEdits() {
        TestClient ada = client("ada").start();
        TestClient vic = client("vic");
        vic.tokens.scopes = List.of(Scopes.READ);
        vic.start();
        assertThat(vic.session.allowsEdits()).isFalse();
        vic.write("x");
        ada.write("first");
        service.pass(1_000);
        vic.session.set("cursors", "vic", JsonValue.of(1));
        ada.write(", second");
        service.pass(1_000);
        assertThat(vic.text.text()).contains("first, second");
        assertThat(ada.text.text()).isEqualTo("first, second");
        assertThat(ada.presence.getAll("cursors")).containsKey("vic");
        assertThat(vic.whenSynced().isDone()).isFalse();
        service.pass(1_000);
        assertOnline(vic);
        assertThat(service.lines).hasSize(2);
    }

    @Test
    void reportsEditsThatTheTokenForbids() {
        TestClient vic = client("vic");
        vic.tokens.scopes = List.of(Scopes.READ);
        vic.start().write("x");
        RecordedOutcome<SyncClient.SyncReport> synced = vic.whenSynced();
        service.pass(1_000);
        assertThat(synced.requireFailure().code()).isEqualTo(403);
    }

    @Test
    void aNewTokenChangesTheRightsAndPendingEditsFollow() {
        TestClient ada = client("ada").start();
        TestClient vic = client("vic");
        vic.tokens.seconds = 3;
        vic.tokens.scopes = List.of(Scopes.READ);
        vic.start().write("x");
        service.pass(1_000);
        vic.tokens.scopes = Scopes.ALL;
        vic.session.stop();
        vic.start();
        service.pass(1_000);
        assertThat(vic.readOnly).containsExactly(true, false);
        assertThat(ada.text.text()).isEqualTo("x");
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403, 404})
    void closesWhenTheProviderRefusesTheUser(int status) {
        TestClient ada = client("ada");
        ada.tokens.seconds = 3;
        ada.start().session.stop();
        service.pass(5_000);
        ada.tokens.failures.add(Failure.permanent(status, "not a member"));
        ada.write("x");
        RecordedOutcome<SyncClient.SyncReport> synced = ada.whenSynced();
        ada.start();
        assertThat(synced.requireFailure()).isEqualTo(status == 401 ? Failure.permanent(401, "no login: not a member")
                : Failure.permanent(403, "no access: not a member"));
        assertThat(ada.session.state()).isEqualTo(SyncSession.State.CLOSED);
    }

    @Test
    void retriesAfterTheTokenProviderFailed() {
        TestClient ada = client("ada");
        ada.tokens.seconds = 3;
        ada.start();
        service.pass(5_000);
        ada.tokens.failures.add(Failure.temporary(0, "503 Service Unavailable"));
        ada.tokens.failures.add(Failure.permanent(0, "a token must be a string, was undefined"));
        ada.write("x");
        RecordedOutcome<SyncClient.SyncReport> synced = ada.whenSynced();
        service.pass(12_000);
        assertThat(synced.isDone()).isTrue();
        assertOnline(ada);
    }

    @Test
    void retriesAfterTheTokenProviderDidNotRespond() {
        TestClient ada = client("ada");
        ada.tokens.silent = true;
        ada.start();
        service.pass(10_000);
        ada.tokens.silent = false;
        service.pass(30_000);
        assertOnline(ada);
    }

    @Test
    void anExceptionOfAListenerHasNoEffect() {
        TestClient ada = client("ada").start();
        ada.write("one");
        service.pass(1_000);
        TestClient bob = client("bob");
        bob.onChange = () -> {
            throw new IllegalStateException("a fault of the listener");
        };
        bob.start().write(" two");
        service.pass(1_000);
        assertThat(ada.text.text()).isEqualTo("one two");
        assertOnline(bob);
    }

    @Test
    void aWrongKeyClosesTheSession() {
        TestClient ada = client("ada");
        ada.tokens.key = "wrong";
        RecordedOutcome<SyncClient.SyncReport> synced = ada.whenSynced();
        ada.start();
        service.pass(2_000);
        assertThat(synced.requireFailure().retryable()).isFalse();
        assertThat(ada.session.state()).isEqualTo(SyncSession.State.CLOSED);
        assertThat(ada.tokens.asked).isEqualTo(2);
        RecordedOutcome<SyncClient.SyncReport> late = ada.whenSynced();
        assertThat(late.requireFailure().message()).contains("Invalid signature");
    }

    @Test
    void theSeventhRejectionIsPermanent() {
        TestClient ada = client("ada").start();
        int[] rejections = {0};
        service.proxy = request -> {
            boolean push = request.url().endsWith("/push");
            rejections[0] += push ? 1 : 0;
            return push ? SimulatedService.error(409, "the events cannot be applied") : null;
        };
        ada.write("x");
        service.pass(MINUTE);
        assertThat(rejections[0]).isEqualTo(7);
        assertThat(ada.session.state()).isEqualTo(SyncSession.State.CLOSED);
        assertThat(ada.failures.get(0).retryable()).isTrue();
        assertThat(ada.failures.get(6).retryable()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLastWriteWinsAlthoughAClockIsAhead(boolean connected) {
        TestClient ada = new TestClient("ada", 30_000);
        TestClient bob = client("bob").start();
        if (connected) {
            ada.start();
        }
        ada.session.set("cursors", "shared", JsonValue.of("earlier"));
        ada.start();
        service.pass(500);
        assertThat(bob.presence("shared")).isEqualTo(JsonValue.of("earlier"));
        bob.session.set("cursors", "shared", JsonValue.of("later"));
        service.pass(500);
        assertThat(List.of(ada, bob)).allMatch(who -> JsonValue.of("later").equals(who.presence("shared")));
    }

    @Test
    void presenceWrittenDuringAnOutageWinsAfterAReconnect() {
        TestClient ada = client("ada").start();
        TestClient bob = client("bob").start();
        ada.session.set("cursors", "shared", JsonValue.of("earlier"));
        service.pass(500);
        service.lines.get(0).drop(1006, "");
        bob.session.set("cursors", "shared", JsonValue.of("later"));
        service.pass(5_000);
        assertOnline(ada);
        assertThat(List.of(ada, bob)).allMatch(who -> JsonValue.of("later").equals(who.presence("shared")));
    }

    @Test
    void presenceOfClientsThatLeftWithTheirServiceIsRemoved() {
        TestClient ada = client("ada").start();
        TestClient bob = client("bob").start();
        TestClient cid = client("cid").start();
        List.of(ada, bob, cid).forEach(who -> who.session.set("cursors", who.presence.peer(), JsonValue.of(1)));
        service.pass(500);
        assertThat(bob.presence("ada")).isEqualTo(JsonValue.of(1));
        ada.session.dispose(Failure.permanent(0, "closed"));
        service.restart();
        service.pass(5_000);
        assertThat(List.of(bob, cid)).allSatisfy(who -> {
            assertOnline(who);
            assertThat(who.presence("ada")).isNull();
            assertThat(who.presence("bob")).isEqualTo(JsonValue.of(1));
            assertThat(who.presence("cid")).isEqualTo(JsonValue.of(1));
        });
    }

    @Test
    void replacesAConnectionWithAnExpiredToken() {
        TestClient ada = client("ada").start();
        service.pass(5_000);
        service.lines.get(0).drop(SyncSession.TOKEN_REJECTED, "Token has expired");
        service.pass(200);
        assertThat(service.lines).hasSize(2);
        assertThat(ada.states).containsExactly(SyncSession.State.CONNECTING, SyncSession.State.ONLINE);
        assertThat(ada.failures).isEmpty();
    }

    @Test
    void presenceOfALongSessionDoesNotExpire() {
        TestClient ada = client("ada").start();
        ada.session.set("cursors", "ada", JsonValue.of(1));
        TestClient bob = client("bob").start();
        for (int hour = 0; hour < 50; hour++) {
            service.pass(3600_000);
            bob.session.set("cursors", "bob", JsonValue.of(hour));
        }
        service.pass(1_000);
        assertThat(client("cid").start().presence("ada")).isEqualTo(JsonValue.of(1));
    }

    @ParameterizedTest
    @CsvSource({"2147483647, 40", "100000, 2000"})
    void dividesLargePushes(int maxBody, int most) {
        TableDocument table = new TableDocument("ada");
        for (int row = 0; row < 700; row++) {
            table.insert("parts", "part" + row, JsonObject.of("note", JsonValue.of("n".repeat(8_000))));
        }
        service.maxBody = maxBody;
        SyncClient<List<RowChange>> client = client(table);
        RecordedOutcome<SyncClient.SyncReport> sent = new RecordedOutcome<>();
        client.sync(sent);
        service.pass(MINUTE);
        assertThat(sent.get().pushed()).isEqualTo(700);
        assertThat(service.requests).hasSizeBetween(4, most)
                .allMatch(request -> ("" + request.body()).length() < 1_200_000);
        service.requests.clear();
        TableDocument copy = new TableDocument("bob");
        RecordedOutcome<SyncClient.SyncReport> received = new RecordedOutcome<>();
        client(copy).sync(received);
        service.pass(MINUTE);
        assertThat(received.get().pulled()).isEqualTo(700);
        assertThat(copy.rows("parts")).isEqualTo(table.rows("parts"));
        assertThat(service.requests).hasSize(2);
    }

    private SyncClient<List<RowChange>> client(TableDocument table) {
        Supplier<String> tokens = () -> token(3600, Scopes.ALL, "key");
        return new SyncClient<>(table, new HttpSyncTransport(service.machine(0).http(), "http://service", tokens),
                SyncLimits.DEFAULT, changes -> {});
    }

    @ParameterizedTest
    @ValueSource(strings = {"half an emoji \ud83c", "a zero\0", ""})
    void rejectsInvalidDocumentNames(String name) {
        String given = name.isEmpty() ? "n".repeat(1_025) : name;
        TextDocument text = new TextDocument("ada");
        assertThatThrownBy(() -> new SyncSession<>(service.machine(0), "http://service", new Provider(),
                new TokenProvider.Request("t", given, false), SyncDocument.of(text), new EphemeralStore("ada"),
                SyncLimits.DEFAULT, client("ada"))).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("name");
    }
}
