package dev.thalweg.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.sync.SyncLimits;
import org.junit.jupiter.api.Test;

final class ResourceLimitsTest {
    @Test
    void theLimitsOfLocalFirstDocumentsHaveTheDefaultsOfTheCore() {
        assertThat(ResourceLimits.DEFAULT.sync()).isEqualTo(SyncLimits.DEFAULT);
    }

    @Test
    void aValueBelowOneIsRejectedByName() {
        assertThatThrownBy(() -> ResourceLimits.DEFAULT.with(Limit.MAX_BODY, 0)).hasMessageContaining("max-body")
                .hasMessageContaining("0");
    }
}
