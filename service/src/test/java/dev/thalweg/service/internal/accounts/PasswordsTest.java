package dev.thalweg.service.internal.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class PasswordsTest {
    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    @Test
    void hashesHaveASaltAndTheRecommendedParameters() throws Exception {
        try (Passwords passwords = new Passwords(1, Passwords.MEMORY_KIB)) {
            String hash = join(passwords.hash("correct horse"));
            assertThat(hash).startsWith("$argon2id$v=19$m=19456,t=2,p=1$")
                    .isNotEqualTo(join(passwords.hash("correct horse")));
            assertThat(join(passwords.matches("correct horse", hash))).isTrue();
            assertThat(join(passwords.matches("Correct horse", hash))).isFalse();
            assertThat(join(passwords.matches("correct horse", null))).isFalse();
        }
    }

    @Test
    void readsHashesWithOtherParameters() throws Exception {
        try (Passwords before = new Passwords(1, 64); Passwords now = new Passwords(1, 128)) {
            assertThat(join(now.matches("correct horse", join(before.hash("correct horse"))))).isTrue();
        }
    }

    @Test
    void rejectsMoreThanItCanHashSoon() {
        try (Passwords passwords = new Passwords(1, Passwords.MEMORY_KIB)) {
            List<CompletionStage<String>> hashes = new ArrayList<>();
            assertThatThrownBy(() -> {
                for (int i = 0; i < 1000; i++) {
                    hashes.add(passwords.hash("correct horse"));
                }
            }).isInstanceOfSatisfying(AccountException.class, e -> assertThat(e.status()).isEqualTo(503));
            assertThat(hashes).hasSizeGreaterThanOrEqualTo(100);
        }
    }
}
