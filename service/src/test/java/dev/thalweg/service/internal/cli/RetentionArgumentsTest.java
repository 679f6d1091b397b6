package dev.thalweg.service.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RetentionArgumentsTest {
    @Test
    void aTimeThatCouldMeanMonthsDeletesNothing() {
        RetentionArguments doubtful = CommandLine.populateCommand(new RetentionArguments(), "--retention", "3M",
                "--collect-after", "1M");
        assertThat(doubtful.time()).isNull();
        assertThat(doubtful.collectAfter()).isNull();
        assertThat(CommandLine.populateCommand(new RetentionArguments(), "--retention", "3m").time())
                .isEqualTo(Duration.ofMinutes(3));
    }
}
