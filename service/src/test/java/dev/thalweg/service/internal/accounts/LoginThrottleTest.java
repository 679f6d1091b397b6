package dev.thalweg.service.internal.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LoginThrottleTest {
    private final AtomicLong now = new AtomicLong(1_000_000);
    private final LoginThrottle throttle = new LoginThrottle(now::get);

    private int attempts(String account, String address) {
        for (int count = 0;; count++) {
            try {
                throttle.start(account, address);
            } catch (AccountException e) {
                return count;
            }
        }
    }

    @Test
    void restoresOneAttemptAfterAnother() throws Exception {
        assertThat(attempts("ada", "10.0.0.1")).isEqualTo(10);
        assertThat(attempts("ada", "10.0.0.2")).isZero();
        assertThatThrownBy(() -> throttle.start("ada", "10.0.0.2"))
                .isInstanceOfSatisfying(AccountException.class, e -> {
                    assertThat(e.status()).isEqualTo(429);
                    assertThat(e.retrySeconds()).isEqualTo(60);
                });
        now.addAndGet(60_000);
        assertThat(attempts("ada", "10.0.0.2")).isEqualTo(1);
        now.addAndGet(600_000);
        assertThat(attempts("ada", "10.0.0.2")).isEqualTo(10);
    }

    @Test
    void successfulLoginsAreNotLimited() throws Exception {
        for (int i = 0; i < 200; i++) {
            throttle.start("ada", "10.0.0.1").succeeded();
        }
        assertThat(attempts("ada", "10.0.0.1")).isEqualTo(10);
    }

    @Test
    void limitsAnAddressAcrossAccounts() {
        int count = 0;
        for (int i = 0; i < 10; i++) {
            count += attempts("user" + i, "2001:db8:0:1:0:0:0:" + i);
        }
        assertThat(count).isEqualTo(50);
        assertThat(attempts("ada", "2001:db8:0:2:0:0:0:1")).isEqualTo(10);
    }
}
