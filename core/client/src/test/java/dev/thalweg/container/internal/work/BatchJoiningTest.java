package dev.thalweg.container.internal.work;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.internal.work.BatchJoining.Candidate;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A letter is a batch: t continues typing, e is another edit, and x is typing that a store cannot join. */
class BatchJoiningTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                                   | batches | times | bytes  | together | separate | sizes
            few edits stay alone                     | eee     | 1     | 100    | 0        | 0        | 1 1 1
            typing is joined after the oldest        | ettt    | 1     | 100    | 0        | 0        | 1 3
            another edit ends the typing             | etteett | 1     | 100    | 0        | 0        | 1 2 1 3
            a store must recognize the parts         | ettxt   | 1     | 100    | 0        | 0        | 1 2 2
            joined typing has a maximum size         | etttt   | 1     | 16000  | 0        | 0        | 1 3 1
            a larger batch is sent alone             | ett     | 1     | 48001  | 0        | 0        | 1 1 1
            the parts of a rejected batch stay alone | etttt   | 1     | 100    | 0        | 3        | 1 1 1 2
            many edits are joined from the oldest on | e       | 1001  | 100    | 0        | 0        | 480 480 41
            many edits after a rejection             | e       | 1001  | 10     | 0        | 2        | 1 1 999
            rejected keys are decided together       | eeett   | 1     | 100    | 3        | 0        | 3 2
            also after they were separated           | eeeee   | 1     | 100    | 3        | 5        | 3 1 1
            one key is not decided with others       | ett     | 1     | 100    | 1        | 0        | 1 2
            they may fill a whole batch              | eeee    | 1     | 300000 | 4        | 0        | 2 1 1
            they end where a store cannot join them  | eexe    | 1     | 100    | 4        | 0        | 2 1 1
            """)
    void joins(String name, String letters, int times, int bytes, int together, int separate, String expected) {
        List<Candidate> batches = letters.repeat(times).chars()
                .mapToObj(letter -> new Candidate(bytes, letter != 'x', letter != 'e')).toList();
        StringJoiner sizes = new StringJoiner(" ");
        for (int first = 0; first < batches.size();) {
            int end = BatchJoining.end(batches, first, together, separate);
            sizes.add(String.valueOf(end - first));
            first = end;
        }
        assertThat(sizes).hasToString(expected);
    }
}
