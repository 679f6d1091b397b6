package dev.thalweg.server.internal.http.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.internal.session.Loop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TokenLifetimeTest {
    private final List<Runnable> timers = new ArrayList<>();
    private final Loop loop = new Loop() {
        @Override
        public boolean inside() {
            return true;
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public Subscription after(long millis, Runnable task) {
            timers.add(task);
            return () -> timers.remove(task);
        }
    };

    @Test
    void aClosedConnectionLeavesNoTimer() {
        TokenClaims claims = new TokenClaims("plan", "acme", List.of(), JsonObject.builder().build(), 0, 3600);
        TokenLifetime lifetime = new TokenLifetime(loop, () -> 0, claims, seconds -> {}, () -> {});
        assertThat(timers).hasSize(1);

        lifetime.end();

        assertThat(timers).isEmpty();
    }
}
