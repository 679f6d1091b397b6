package dev.thalweg.eventgraph;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares compositions with a text whose units are all different, so that its change follows from the result. */
class CompositionTest {
    private static final String OLD = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";

    @Test
    void splicesInAnyOrderBecomeTheShortestChange() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            String old = OLD.substring(0, random.nextInt(OLD.length()));
            StringBuilder text = new StringBuilder(old);
            StringBuilder inserted = new StringBuilder();
            Splices splices = new Splices(false);
            for (int left = random.nextInt(40); left > 0; left--) {
                int position = random.nextInt(text.length() + 1);
                int count = 1 + random.nextInt(3);
                if (random.nextBoolean() && position + count <= text.length()) {
                    splices.delete(position, count);
                    text.delete(position, position + count);
                } else {
                    splices.insert(position, inserted.length(), count);
                    for (int i = 0; i < count; i++) {
                        char unit = (char) ('a' + inserted.length());
                        inserted.append(unit);
                        text.insert(position + i, unit);
                    }
                }
            }
            assertThat(Composition.of(splices, inserted.toString().toCharArray(), old.length()).edits())
                    .as("seed %d", seed).isEqualTo(difference(old, text.toString()));
        }
    }

    private static List<TextChange.Edit> difference(String old, String text) {
        List<TextChange.Edit> edits = new ArrayList<>();
        int retained = 0;
        int from = 0;
        int at = 0;
        for (int unit = 0; unit <= old.length(); unit++) {
            int found = unit == old.length() ? text.length() : text.indexOf(old.charAt(unit));
            if (found < 0) {
                continue;
            }
            if (retained > 0 && (found > at || unit > from)) {
                edits.add(new TextChange.Edit.Retain(retained));
                retained = 0;
            }
            if (found > at) {
                edits.add(new TextChange.Edit.Insert(text.substring(at, found)));
            }
            if (unit > from) {
                edits.add(new TextChange.Edit.Delete(unit - from));
            }
            retained++;
            from = unit + 1;
            at = found + 1;
        }
        return edits;
    }
}
