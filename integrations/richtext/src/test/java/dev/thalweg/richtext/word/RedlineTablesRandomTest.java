package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.cell;
import static dev.thalweg.richtext.word.TestFiles.file;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sets whole tables, as a backend or an agent does, and decides on their redlines. */
@Tag("slow")
class RedlineTablesRandomTest extends RedlineFixture {
    /* Equal cells let a comparison pair them in several ways. */
    private static final List<String> CELLS = List.of("", "To be agreed", "To be paid", "Tent", "90");

    private final List<List<String>> rows = new ArrayList<>();

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("thalweg.word.cases", 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void bothDecisionsGiveTheirTables(int seed) {
        Random random = new Random(new Random(seed).nextLong());
        int columns = 2 + random.nextInt(2);
        for (int count = 2 + random.nextInt(2); count > 0; count--) {
            rows.add(newRow(random, columns));
        }
        open(file(table(rows.stream().map(row -> row.stream().map(words -> cell("", words))
                .collect(Collectors.joining())).toArray(String[]::new)) + line("End")));
        if (random.nextInt(3) == 0) {
            String html = changed(random);
            edit(page -> RichTexts.setHtml(page.text().collaborative(), html));
        }
        String html = changed(random);
        edit(page -> RichTexts.setHtml(Suggestions.by(RandomEdits.SUGGESTER, page.text()), html));
        checked();

        // The other side returns the file without a decision, and we make one.
        List<String> pending = suggestions();
        original = redline();
        ORIGINALS.receive(client, id, original, SENDER).join();
        assertThat(suggestions()).isEqualTo(pending);
        checkAccepted(redline());
        if (random.nextBoolean()) {
            accept(RandomEdits.SUGGESTER.name());
        } else {
            decline(RandomEdits.SUGGESTER.name());
        }
        checkAccepted(redline());
    }

    private static String words(Random random) {
        return CELLS.get(random.nextInt(CELLS.size()));
    }

    private static List<String> newRow(Random random, int columns) {
        return IntStream.range(0, columns).mapToObj(i -> words(random)).collect(Collectors.toList());
    }

    /* Makes up to three changes, and returns the HTML of the text. */
    private String changed(Random random) {
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            int columns = rows.getFirst().size();
            int row = random.nextInt(rows.size());
            int column = random.nextInt(columns);
            int kind = random.nextInt(6);
            if (kind == 0) {
                rows.add(row + random.nextInt(2), newRow(random, columns));
            } else if (kind == 1) {
                rows.forEach(each -> each.add(column, words(random)));
            } else if (kind == 2 && rows.size() > 1) {
                rows.remove(row);
            } else if (kind == 3 && columns > 1) {
                rows.forEach(each -> each.remove(column));
            } else {
                rows.get(row).set(column, words(random));
            }
        }
        return rows.stream().map(row -> "<tr><td>" + String.join("<td>", row))
                .collect(Collectors.joining("", "<table>", "</table><p>End</p>"));
    }
}
