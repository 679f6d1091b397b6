package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ada writes fields while she is offline, and misses other values of them. */
@Tag("interop")
class LateWritesIT extends CompleteForms {
    private static final String WITH_SAVE = "<form>" + FIELDS + "<button data-thalweg-save>Save</button></form>";

    private static String changedTo(String value) {
        return "While you were typing, this was changed to “" + value + "”.";
    }

    private void reload() {
        ada.reload();
        assertThat(ada.locator("#status")).hasText("connected");
    }

    @Test
    void eachFieldWithAnotherValueAsks() throws IOException {
        show(FORM);
        setOnline(false);
        enter(labelled("Budget"), "140");
        enter(labelled("Budget"), "150");
        enter(labelled("Article"), "axe");
        enter(labelled("Title"), "Nails");
        labelled("Card").check();
        store(order -> {
            order.set("budget", BigDecimal.ZERO);
            order.set("title", "Nails");
            order.array("accepted", Payment.class).add(Payment.INVOICE);
            order.array("lines", Line.class).get(0).set("article", "awl");
            order.array("lines", Line.class).add(0, new Line(null, "file", 1));
        });
        setOnline(true);

        assertThat(errors()).hasText(new String[] {changedTo("0"), changedTo("awl")});
        assertThat(labelled("Budget")).hasValue("150");
        assertThat(labelled("Article").last()).hasValue("axe");
        assertThat(status()).hasText("Not saved yet");
        awaitStored(order -> List.of(order.budget(), order.accepted().size()),
                List.of(Optional.of(BigDecimal.ZERO), 2));

        button("Discard my value").last().click();
        button("Save my value").click();
        awaitSaved();
        awaitStored(order -> order.budget().orElseThrow() + " " + order.lines().getLast().article(), "150 awl");
    }

    @Test
    void theQuestionComesAfterAReloadAndOutlastsTheNext() throws IOException {
        show(FORM);
        setOnline(false);
        enter(labelled("Article"), "axe");
        enter(labelled("Title"), "Nails");
        store(order -> {
            order.set("title", "Screws");
            order.array("lines", Line.class).get(0).set("article", "awl");
            order.array("lines", Line.class).add(0, new Line(null, "file", 1));
        });
        for (int i = 0; i < 2; i++) {
            reload();
            assertThat(errors()).hasText(new String[] {changedTo("Screws"), changedTo("awl")});
            assertThat(labelled("Title")).hasValue("Nails");
            assertThat(labelled("Article").last()).hasValue("axe");
            assertThat(status()).hasText("Not saved yet");
        }
        button("Save my value").last().click();
        awaitStored(order -> order.title() + " " + order.lines().getLast().article(), "Screws axe");
    }

    @Test
    void aSaveIsTakenBackAsAWhole() throws IOException {
        saveLate();
        setOnline(true);
        assertThat(errors()).hasText(changedTo("Screws"));
        keepAndSave();
    }

    @Test
    void aSaveIsTakenBackAsAWholeAfterAReload() throws IOException {
        saveLate();
        reload();
        assertThat(errors()).hasText(changedTo("Screws"));
        keepAndSave();
    }

    private void saveLate() throws IOException {
        show(WITH_SAVE);
        setOnline(false);
        type(labelled("Title"), "Nails");
        labelled("Urgent").check();
        button("Save").click();
        store(order -> order.set("title", "Screws"));
    }

    private void keepAndSave() {
        assertEquals("Screws,Ulm,false", written());
        assertThat(labelled("Urgent")).isChecked();
        button("Keep my value").first().click();
        button("Save").click();
        awaitStored(order -> List.of(order.title(), order.urgent()), List.of("Nails", true));
        awaitSaved();
    }
}
