package dev.thalweg.jvm.internal.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.jvm.internal.FeedReader.DocumentId;
import dev.thalweg.jvm.internal.FeedReader.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProjectionFailuresTest {
    private final AtomicLong millis = new AtomicLong();
    private final List<String> traces = new ArrayList<>();
    private final List<String> summaries = new ArrayList<>();
    private final ProjectionFailures failures = new ProjectionFailures("search",
            () -> TimeUnit.MILLISECONDS.toNanos(millis.get()),
            (message, failure) -> (failure == null ? summaries : traces).add(message));
    private final List<Entry> entries = IntStream.range(0, 300)
            .mapToObj(i -> new Entry(DocumentId.own("plan-" + i), 1, 0, 0))
            .toList();

    /** Polls four times a second while all calls fail, and returns their number. */
    private int outage(int seconds) {
        int calls = 0;
        for (int i = 0; i < 4 * seconds; i++) {
            for (Entry entry : entries) {
                if (failures.admit(entry)) {
                    calls++;
                    failures.failed(entry, new IllegalStateException("cannot index " + entry.id()));
                }
            }
            millis.addAndGet(250);
            failures.summarize();
        }
        return calls;
    }

    @Test
    void eachCauseHasOneStackTraceAndThenOneLineAMinute() {
        int calls = outage(60);
        assertThat(summaries).singleElement().asString().contains("minute: " + (calls - 1) + ".", "cannot index plan-");
        outage(120);
        assertThat(summaries).hasSize(3);
        assertThat(traces).hasSize(1);
        failures.failed(entries.getFirst(), new ArithmeticException());
        assertThat(traces).hasSize(2);
    }

    @Test
    void theOutageOfOneTenantDoesNotDelayTheRepetitionsOfAnother() {
        Entry other = new Entry(new DocumentId("globex", "plan-1"), 1, 0, 0);
        failures.failed(other, new ArithmeticException());
        outage(15);
        failures.succeeded(new DocumentId("initech", "plan-1"));
        assertThat(entries.stream().filter(failures::admit)).hasSize(1);
        assertThat(failures.admit(other)).isTrue();
        assertThat(traces.getFirst()).contains("plan-1 of the tenant globex");
    }

    @Test
    void anOutageSlowsOnlyRepetitionsAndOnlyUntilACallSucceeds() {
        assertThat(outage(15)).isBetween(330, 360);
        assertThat(entries.stream().filter(failures::admit)).hasSize(1);
        assertThat(failures.admit(new Entry(DocumentId.own("new"), 1, 0, 0))).isTrue();
        assertThat(failures.admit(new Entry(DocumentId.own("plan-7"), 2, 0, 0))).as("an edited document").isTrue();
        failures.succeeded(DocumentId.own("new"));
        assertThat(entries.stream().filter(failures::admit)).hasSizeGreaterThan(250);
    }
}
