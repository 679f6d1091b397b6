package dev.thalweg.server.internal.http.quota;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuotaTest {
    @Test
    void oneTenantCannotUseThePartsOfOthers() {
        Quota quota = new Quota(10, 6);
        assertThat(quota.take("a", 6)).isTrue();
        assertThat(quota.take("a", 1)).isFalse();
        assertThat(quota.take("b", 5)).isFalse();
        assertThat(quota.take("b", 4)).isTrue();
        quota.release("a", 6);
        quota.release("b", 4);
        assertThat(quota.taken()).isZero();
    }

    @Test
    void releasedAmountsGoToWaitingRequests() {
        Quota quota = new Quota(10, 10);
        List<String> granted = new ArrayList<>();
        assertThat(quota.take("c", 2)).isTrue();
        quota.await("a", 8, () -> granted.add("first"));
        Quota.Withdrawal large = quota.await("a", 9, () -> granted.add("large"));
        quota.await("b", 4, () -> granted.add("small"));
        assertThat(granted).containsExactly("first");
        quota.release("a", 8);
        assertThat(granted).containsExactly("first", "small");
        assertThat(large.withdraw()).isTrue();
        quota.release("b", 4);
        quota.release("c", 2);
        assertThat(granted).containsExactly("first", "small");
        assertThat(quota.taken()).isZero();
    }
}
