package dev.thalweg.spring.internal.rows.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

class FailuresTest {
    /* The fields of an error in PostgreSQL's protocol: severity, state, message and routine. */
    private static Throwable unsupported(String routine) {
        return new IllegalStateException(new PSQLException(
                new ServerErrorMessage(String.join("\0", "SERREUR", "C0A000", "Mmessage traduit", "R" + routine, ""))));
    }

    @Test
    void anOutdatedPlanIsTransientInEveryLanguage() {
        assertThat(Failures.isTransient(unsupported("RevalidateCachedQuery"))).isTrue();
        assertThat(Failures.isTransient(unsupported("CheckSelectLocking"))).isFalse();
    }
}
