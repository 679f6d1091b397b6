package dev.thalweg.agents;

import static dev.thalweg.agents.Shop.append;
import static dev.thalweg.agents.Shop.replace;
import static dev.thalweg.agents.Shop.replaceAll;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The undo of each kind of change alone, in a plain text that repeats its words. */
class PlainUndoTest {
    private static final String TEXT = "Pay in 30 days. Ship in 40 days. Pay in 30 days. Ship in 40 days.";

    private final Shop shop = new Shop();

    @AfterEach
    void close() {
        shop.close();
    }

    static List<String> changes() {
        return List.of(replace("/script", ". Pay in 30", ". Pay in 40"), replace("/script", ". Pay in 30 days.", "."),
                replace("/script", ". Pay", ". Ship in 40 days. Pay"), replace("/script", ". Pay in 30", ". Pay in 3"),
                replaceAll("/script", "30", "40"), append("/script", "Pay in 30 days."), replace("/script", TEXT, "x"));
    }

    private String changed(String change) {
        shop.bob(parts -> parts.script().replaceText(0, parts.script().getLength(), TEXT));
        return shop.change(change);
    }

    private String text() {
        return shop.get(parts -> parts.script().getText());
    }

    @ParameterizedTest
    @MethodSource("changes")
    void itKeepsLaterWordsAndHappensOnce(String change) {
        String stored = changed(change);
        shop.bob(parts -> parts.script().insertText(0, TEXT + " "));

        assertThat(shop.undo(stored)).startsWith("taken back");
        assertThat(shop.undo(stored)).startsWith("ERROR");
        assertThat(text()).isEqualTo(TEXT + " " + TEXT);
    }

    @ParameterizedTest
    @CsvSource({"7, 9, 45", "8, 9, 5", "9, 9, 0", "7, 7, 1", "0, 15, No."})
    void itLeavesANumberThatAPersonHasChanged(int from, int to, String with) {
        String stored = changed(replace("/script", "30 days. Ship in 40 days. P", "40 days. Ship in 40 days. P"));
        shop.bob(parts -> new Replacements.TextChange(from, to, with).apply(parts.script(), 0));
        String before = text();

        assertThat(shop.undo(stored)).startsWith("ERROR The words of this edit");
        assertThat(text()).isEqualTo(before);
    }

    @Test
    void anEditBetweenItsPlacesIsNoConflict() {
        String stored = changed(replaceAll("/script", "30", "100"));
        shop.bob(parts -> parts.script().replaceText(17, 21, "Send"));

        shop.undo(stored);

        assertThat(text()).isEqualTo(TEXT.replaceFirst("Ship", "Send"));
    }
}
