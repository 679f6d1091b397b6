package dev.thalweg.server.auth.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.auth.Access;
import dev.thalweg.server.auth.internal.Revocation.Cause;
import dev.thalweg.server.auth.internal.Revocation.Target;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RevocationsTest {
    private static final long NONE = Credential.NO_REVISION;
    private static final Target ADA = new Target("ada", "acme", "", "");

    private long now = 100_400;
    private final Revocations revocations = new Revocations(() -> now);

    private static Credential token(double issued, long revision, List<String> scopes) {
        return new Credential(new TokenClaims("plan", "acme", scopes, JsonObject.of("id", JsonValue.of("ada")), issued,
                1000), ByteBuffer.allocate(1), revision == NONE ? "" : "s1", revision);
    }

    private Access.Denied denied(double issued) {
        return revocations.denied(token(issued, NONE, Scopes.ALL));
    }

    @Test
    void tokensFromTheSecondOfARevocationEndWithIt() {
        revocations.add(new Revocation(ADA, Cause.REVOKED, now, NONE));
        assertThat(denied(0)).as("without iat").isEqualTo(Revocations.REVOKED);
        assertThat(denied(99)).isEqualTo(Revocations.REVOKED);
        assertThat(denied(100)).isNull();
        now = 101_000;
        assertThat(denied(100)).isEqualTo(Revocations.REVOKED);
        assertThat(denied(100.9)).isEqualTo(Revocations.REVOKED);
        assertThat(denied(101)).isNull();
    }

    @Test
    void tokensOfTheAccountsAreComparedByRevisionWhateverTheClocks() {
        revocations.add(new Revocation(ADA, Cause.REVOKED, now, 7));
        assertThat(revocations.denied(token(500, 6, Scopes.ALL))).isEqualTo(Revocations.REVOKED);
        assertThat(revocations.denied(token(5, 7, Scopes.ALL))).isNull();
    }

    @Test
    void anotherRoleEndsOnlyTokensWithOtherScopes() {
        List<String> reads = List.of(Scopes.READ);
        revocations.add(new Revocation(ADA, Cause.DEMOTED, now, 7));
        assertThat(revocations.denied(token(1, 6, Scopes.ALL))).isEqualTo(Revocations.CHANGED);
        assertThat(revocations.denied(token(1, 6, reads))).isNull();
        revocations.add(new Revocation(ADA, Cause.PROMOTED, now, 8));
        assertThat(revocations.denied(token(1, 6, Scopes.ALL))).isEqualTo(Revocations.CHANGED);
        assertThat(revocations.denied(token(1, 6, reads))).isEqualTo(Revocations.CHANGED);
        assertThat(revocations.denied(token(1, NONE, reads))).isNull();
    }

    @Test
    void otherUsersTenantsDocumentsAndSessionsAreNotAffected() {
        for (Target other : List.of(new Target("bob", "acme", "", ""), new Target("ada", "other", "", ""),
                new Target("ada", "acme", "other", ""), new Target("ada", "", "", "s2"))) {
            revocations.add(new Revocation(other, Cause.REVOKED, now, 7));
        }
        assertThat(revocations.denied(token(1, 6, Scopes.ALL))).isNull();
    }

    @Test
    void aConnectionIsClosedOnceWhenItsTokenEnds() {
        TreeMap<Long, Runnable> timers = new TreeMap<>();
        List<Access.Denied> closed = new ArrayList<>();
        OpenConnections connections = new OpenConnections(revocations, token -> null, tenant -> List.of(new byte[1]),
                () -> now);
        revocations.add(new Revocation(ADA, Cause.REVOKED, now, NONE));
        connections.add(token(100, NONE, Scopes.ALL), "c", false, timers::put, closed::add);
        connections.checkKeys();
        assertThat(timers).containsOnlyKeys(600L);

        now += 600;
        timers.remove(600L).run();
        timers.get(0L).run();
        timers.get(0L).run();

        assertThat(closed).containsExactly(Revocations.REVOKED);
        assertThat(connections.list()).isEmpty();
    }
}
