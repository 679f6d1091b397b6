package dev.thalweg.spring.internal.rows.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The build has only the sound version of H2, with which StartWarningsTest runs. */
class H2SettingsTest {
    @Test
    void oneLineNamesAllRemediesForTheVersionThatSpringBootSelects() {
        assertThat(H2Settings.warnings("H2 2.5.252 (2026-09-01)", true)).singleElement().asString()
                .contains("h2.version to 2.6.260", "WRITE_DELAY=0");
        assertThat(H2Settings.warnings("H2 2.5.252 (2026-09-01)", false)).hasSize(1);
        assertThat(H2Settings.warnings("H2 2.3.232 (2024-08-11)", false)).isEmpty();
    }
}
