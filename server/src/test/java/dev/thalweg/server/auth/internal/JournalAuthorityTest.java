package dev.thalweg.server.auth.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.internal.LoginId;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.StreamExtent;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** Nodes without accounts that share a journal. */
class JournalAuthorityTest {
    /* Each reading is a second later, so that no call waits. */
    private final AtomicLong time = new AtomicLong(100_000);
    private final LongSupplier clock = () -> time.addAndGet(1000);
    private final SharedJournal journal = new SharedJournal(new MemoryJournal(), task -> {
        synchronized (time) {
            task.run();
        }
    });

    private JournalAuthority node() {
        return new JournalAuthority(new Revocations(clock), journal, clock);
    }

    private static boolean rejects(Authority node, String user) {
        return node.revocations().denied(Credential.inProcess("acme", "plan", Scopes.ALL,
                JsonObject.of("id", JsonValue.of(user)), 0)) != null;
    }

    @Test
    void eachNodeLearnsTheRevocationsOfTheOthers() throws Exception {
        try (JournalAuthority one = node(); JournalAuthority other = node()) {
            one.revoke(Authority.target("acme", "ada", null));
            other.revoke(Authority.target("acme", "bob", "plan"));
            assertThat(List.of(rejects(other, "ada"), rejects(other, "bob"), rejects(one, "bob")))
                    .containsExactly(true, true, false);

            one.follow(Thread::new);
            await().atMost(Duration.ofSeconds(60)).until(() -> rejects(one, "bob"));
        }
    }

    @Test
    void revocationsContinueAfterAFailoverHasLostRecords() throws Exception {
        JournalAuthority one = node();
        one.revoke(Authority.target("acme", "ada", null));
        journal.<StreamExtent>ask((open, outcome) -> open.delete("revocations", outcome));
        one.revoke(Authority.target("acme", "bob", null));
        journal.<StreamExtent>ask((open, outcome) -> open.delete("revocations", outcome));
        // It gets the version of the lost record.
        node().revoke(Authority.target("acme", "cem", null));
        one.revoke(Authority.target("acme", "dan", null));
        assertThat(List.of("ada", "bob", "cem", "dan")).allMatch(user -> rejects(one, user));
    }

    @Test
    void aRecordThatCannotBeReadHidesNoOthers() throws Exception {
        journal.<StreamExtent>ask((open, outcome) -> open.append("revocations", 0, List.of(new byte[3]), outcome));
        node().revoke(Authority.target("acme", "ada", null));
        JournalAuthority later = node();
        later.read();
        assertThat(rejects(later, "ada")).isTrue();
    }

    @Test
    void theRevocationOfASessionSparesTheOthersAndIsRemovedAfterItsTokens() throws Exception {
        JournalAuthority one = node();
        one.revoke(Authority.target("acme", "bob", null));
        for (String session : List.of("first", "second", "third")) {
            time.addAndGet(Duration.ofHours(session.equals("second") ? 40 : 20).toMillis());
            one.revoke(new Revocation.Target("ada", "acme", "", session));
            assertThat(rejectsSession(one, session)).isTrue();
        }

        JournalAuthority later = node();
        later.read();
        for (JournalAuthority node : List.of(one, later)) {
            assertThat(List.of("first", "second", "third", "other", ""))
                    .filteredOn(session -> rejectsSession(node, session)).containsExactly("second", "third");
            assertThat(rejects(node, "bob")).isTrue();
        }
    }

    private static boolean rejectsSession(Authority node, String session) {
        TokenClaims claims = new TokenClaims("plan", "acme", Scopes.ALL, JsonObject.of("id", JsonValue.of("ada")), 0,
                1);
        return node.revocations()
                .denied(Credential.ofToken(claims, new LoginId(session).addTo(claims.toJson()), new byte[1])) != null;
    }

    @Test
    void aRevocationThatIsNotStoredFails() {
        JournalAuthority full = new JournalAuthority(new Revocations(clock),
                new SharedJournal(new MemoryJournal(1), Runnable::run), clock);
        assertThatThrownBy(() -> full.revoke(Authority.target("acme", "ada", null))).isInstanceOf(IOException.class);
    }
}
