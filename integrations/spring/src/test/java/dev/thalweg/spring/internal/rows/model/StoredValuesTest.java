package dev.thalweg.spring.internal.rows.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonValue;
import org.junit.jupiter.api.Test;

class StoredValuesTest {
    private static final JsonValue DAY = JsonValue.of("2026-05-01");

    @Test
    void aDayEqualsOnlyItsMidnightWithoutAZone() {
        assertThat(StoredValues.widened(DAY)).isEqualTo(JsonValue.of("2026-05-01T00:00"));
        assertThat(StoredValues.same(DAY, StoredValues.widened(DAY))).isTrue();
        assertThat(StoredValues.same(DAY, JsonValue.of("2026-05-01T00:00:00"))).isTrue();
        assertThat(StoredValues.same(DAY, JsonValue.of("2026-05-01T00:01"))).isFalse();
        assertThat(StoredValues.same(DAY, JsonValue.of("2026-05-01T00:00:00Z"))).isFalse();
    }

    @Test
    void aWidenedNumberHasNoExponent() {
        assertThat(StoredValues.widened(JsonValue.of(1e21))).isEqualTo(JsonValue.of("1" + "0".repeat(21)));
    }
}
