package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.server.auth.internal.Revocation.Target;
import dev.thalweg.server.internal.Postponement;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LoginRevokerTest {
    @Test
    void aRevocationIsRepeatedUntilItIsStored() {
        AtomicInteger attempts = new AtomicInteger();
        Postponement.Store store = login -> {
            if (attempts.incrementAndGet() == 1) {
                throw new IllegalStateException("the storage of the test is full");
            }
        };
        try (LoginRevoker revoker = new LoginRevoker(store, Duration.ofMinutes(10))) {
            revoker.add(new Target("ada", "acme", "", "laptop"));

            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(attempts).hasValue(2));
        }
    }

    @Test
    void revocationsOfWholeUsersDelayNoOthers() {
        Set<String> begun = ConcurrentHashMap.newKeySet();
        CompletableFuture<Boolean> settled = new CompletableFuture<>();
        Postponement.Store store = login -> {
            begun.add(login.user());
            if (login.session().isEmpty()) {
                settled.join();
            }
        };
        try (LoginRevoker revoker = new LoginRevoker(store, Duration.ofMinutes(10))) {
            revoker.add(new Target("ada", "acme", "", ""));
            revoker.add(new Target("bob", "acme", "", ""));
            revoker.add(new Target("eve", "acme", "", "phone"));

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(begun).containsOnly("ada", "bob", "eve"));
        } finally {
            settled.complete(true);
        }
    }
}
