package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.file;
import static dev.thalweg.richtext.word.TestFiles.inspected;
import static dev.thalweg.richtext.word.TestFiles.replaced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A user uploads a wrong file, and then the right one. */
@Tag("slow")
class WrongUploadsTest extends RedlineFixture {
    private static final byte[] LEASE = file(line("The tenant pays within thirty days of each invoice.")
            + line("The market gives water and power to every stall.")
            + line("Either side can end this lease in winter or later."), "footer", line("Free of charge"));

    @ParameterizedTest
    @ValueSource(strings = {"original", "first redline", "first answer", "second redline"})
    void theRightFileGivesTheSameResultAsWithoutTheSlip(String wrong) {
        for (boolean properties : List.of(true, false)) {
            for (boolean again : List.of(true, false)) {
                assertThat(negotiate(wrong, properties, again)).isEqualTo(negotiate("", properties, again));
            }
        }
    }

    /** @param again whether the right file is also uploaded before the wrong one */
    private List<?> negotiate(String wrong, boolean properties, boolean again) {
        open(LEASE);
        byte[] first = redline();
        byte[] older = replaced(edited(first, "Free of", "Subject to a"), "Bo", "water", "gas");
        answerWith(older);
        decline("Bo");
        suggest(declined().replace("thirty", "sixty"));
        replace("every", "one");
        byte[] second = redline();
        byte[] answer = replaced(TrackedFiles.decided(second, true, any -> true), "Bo", "winter", "May");
        answer = properties ? answer : inspected(answer);
        replace("invoice", "bill");
        if (again) {
            answerWith(answer);
        }
        byte[] slip = Map.of("original", LEASE, "first redline", first, "first answer", older, "second redline", second)
                .get(wrong);
        if (slip != null) {
            assertThat(warnings(answerWith(slip))).allMatch(each -> each.matches("(base|footer): .*"));
        }
        WordFiles.Response response = answerWith(answer);
        assertThat(warnings(response)).isEmpty();
        return List.of(response.review(), suggestions(), shown("main"), ORIGINALS.preview(client, id, ADA).join());
    }

    @Test
    void aFileOfWhichNoRedlineCanBeMadeIsRefused() {
        open(LEASE);
        byte[] sent = redline();
        assertThatThrownBy(() -> answerWith(edited(sent, "</w:settings>", "", "winter", "May")))
                .hasCauseInstanceOf(IllegalArgumentException.class);
        assertThat(ORIGINALS.redline(client, id, ADA).join().bytes()).isEqualTo(sent);
    }
}
