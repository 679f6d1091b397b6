package dev.thalweg.bench.breadth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GapsTest {
    /** @param figures the fields of a line of {@code main.ts} from the outcome on, with spaces between them */
    private static Row row(String api, String feature, String step, String figures) {
        return Row.parse(String.join("\t", api, feature, step, "300", figures.replace(' ', '\t')));
    }

    /* Thalweg takes 100 ms. Each peer is its name and its figures. */
    private static String line(String... peers) {
        List<Row> rows = Arrays.stream(peers).map(peer -> peer.split(" ", 2))
                .map(peer -> row(peer[0], "tree", "append n cards", peer[1])).toList();
        return new Gaps(rows).table(List.of(row("Thalweg", "tree", "append n cards", "timed 50 100 400"))).lines()
                .toList().getLast();
    }

    @Test
    void showsTheHardestAim() {
        assertThat(line("Fluid timed 1 250 900", "Yjs timed 1 50 80")).isEqualTo(
                "| npm: tree: append n cards | 300 | 50 | 100 (400) | 2.0 | Fluid 250 (900), Yjs 50 (80) | 0.2 × Fluid | 2.0 |");
        assertThat(line("Fluid timed 1 250 900", "Yjs timed 1 10 80")).endsWith("| 3 × Yjs | 3.3 |");
        assertThat(line()).endsWith("| – | growth 15 | 0.1 |");
    }

    @Test
    void aStoppedPeerGivesAnUpperBound() {
        assertThat(line("Fluid stopped 1000")).endsWith("| Fluid stopped at 1,000 | 0.2 × Fluid | ≤ 0.5 |");
        assertThat(line("Fluid unreached")).endsWith("| Fluid not reached | growth 15 | 0.1 |");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            npm, map, set n keys, 0.2, 5, 0
            npm, map, open and read, 0.5, 2, 0
            npm, register map, undo the deletions, 0.5, 10, 0
            npm, register map, summarize, 0.5, 5, 0
            npm, string, paste n lines, 0.2, 0, 0
            npm, string, two users replace words apart, 0.5, 10, 0
            npm, matrix, paste n rows of ten cells, 0.5, 5, 0
            npm, board, return with n separate edits, 0.5, 25, 0
            npm, local-first text, save, 0.5, 1, 1
            npm, local-first text, undo the replacements, 0.5, 2, 2
            Java, tree, append n cards, 0, 2, 0
            Java, local-first text, save, 0, 0.5, 0
            """)
    void rowsHaveTheirAims(String api, String feature, String step, double fluid, double yjs, double loro) {
        Row row = row(api, feature, step, "timed 1 1 1");
        assertThat(List.of("Fluid", "Yjs", "Loro")).map(peer -> Aims.factor(row, peer).orElse(0))
                .containsExactly(fluid, yjs, loro);
    }
}
