package dev.thalweg.bench.growth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OldDocumentsTest {
    private static final int SUMMARIES = 1500;

    @Test
    void noOperationTakesARoundTripForEachSummary() throws Exception {
        Map<String, Long> trips = new LinkedHashMap<>();
        OldDocumentRun.measure(SUMMARIES, (name, cost) -> trips.put(name, cost.trips()));
        // A projection also polls, so its number depends on the speed of the machine.
        trips.keySet().removeIf(name -> name.contains("event"));
        assertThat(trips).isNotEmpty()
                .allSatisfy((name, count) -> assertThat(count).as(name).isLessThan(SUMMARIES));
        assertThat(trips.get("history, first request")).isLessThan(SUMMARIES / 5);
    }
}
