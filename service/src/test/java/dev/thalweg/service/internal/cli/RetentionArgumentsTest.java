package dev.thalweg.service.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RetentionArgumentsTest {
    @Test
    void aTimeThatCouldMeanMonthsIsRefused() {
        RetentionArguments doubtful = CommandLine.populateCommand(new RetentionArguments(), "--retention", "3M",
                "--collect-after", "1M");
        assertThatIllegalArgumentException().isThrownBy(doubtful::time).withMessageContaining("--retention is 3M");
        assertThatIllegalArgumentException().isThrownBy(doubtful::collectAfter).withMessageContaining("1 months");
        assertThat(CommandLine.populateCommand(new RetentionArguments(), "--retention", "3m").time())
                .isEqualTo(Duration.ofMinutes(3));
    }
}
