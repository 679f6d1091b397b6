package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.await;
import static dev.thalweg.e2e.samples.Articles.status;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static dev.thalweg.e2e.samples.CustomersSampleIT.control;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to values that wait for Save when their dialog goes. */
@Tag("interop")
class DialogsIT extends ShopPages {
    private static final String DIALOG = "dialog, .MuiDialog-root, .v-dialog, .modal-backdrop";
    private static final List<Consumer<Page>> DISMISSALS = List.of(page -> button(page, "Cancel").click(),
            page -> page.keyboard().press("Escape"), page -> page.mouse().click(5, 600));

    private Page pageWith(String kind) {
        return switch (kind) {
            case "MUI" -> open(user("ada"), id);
            case "steps", "routed" -> go(user("ada"), "/" + kind + "/" + id);
            case "Vuetify" -> open(vueUser("ada"), id);
            default -> visit("plain", "&user=ada&id=" + id + "&dialog=" + kind);
        };
    }

    private static Locator name(Page page) {
        return control(page, "New name");
    }

    private static Locator price(Page page) {
        return control(page, "New price");
    }

    private static void openDialog(Page page, String shownName) {
        button(page, "Change the offer").click();
        assertThat(name(page)).isVisible();
        assertThat(name(page)).hasValue(shownName);
        awaitTransitions(page);
    }

    /* Bootstrap ignores a dismissal while its modal fades in. */
    private static void awaitTransitions(Page page) {
        await(page, "document.getAnimations().every((each) => !(each instanceof CSSTransition))");
    }

    private static void awaitClosed(Page page) {
        assertThat(page.locator(DIALOG)).hasCount(0);
    }

    private static void type(Locator control, String text) {
        control.click();
        control.selectText();
        control.pressSequentially(text);
    }

    /* Escape discards the value with the focus by itself, so the user goes on to a second field. */
    private static void change(Page page) {
        type(name(page), "Valve");
        type(price(page), "3");
    }

    private void saveOnlyThePrice(Page page) {
        openDialog(page, "Pump");
        assertThat(price(page)).hasValue("");
        type(price(page), "8");
        button(page, "Save").click();
        awaitRow(page, id, "|8.00|");
        assertThat(shop.get("/test/rows/" + id)).startsWith("Pump|");
        awaitClosed(page);
    }

    private static void awaitNothingUnsaved(Page page) {
        assertThat(status(page)).not().hasAttribute("data-thalweg-state", "unsaved");
        assertThat(status(page)).not().containsText("not saved");
    }

    @ParameterizedTest
    @ValueSource(strings = {"native", "MUI", "routed"})
    void cancelEscapeAndAClickOutsideDiscard(String kind) {
        Page page = pageWith(kind);
        for (Consumer<Page> dismiss : DISMISSALS) {
            openDialog(page, "Pump");
            assertThat(price(page)).hasValue("");
            change(page);
            dismiss.accept(page);
            awaitClosed(page);
            awaitNothingUnsaved(page);
        }
        saveOnlyThePrice(page);
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(strings = {"Vuetify", "Bootstrap"})
    void cancelEscapeAndAClickOutsideDiscardInOtherLibraries(String kind) {
        cancelEscapeAndAClickOutsideDiscard(kind);
    }

    @Test
    void aDismissalAlsoDiscardsAnEarlierStepAndAnEmptiedControl() {
        Page page = pageWith("steps");
        for (Consumer<Page> dismiss : DISMISSALS) {
            openDialog(page, "Pump");
            change(page);
            button(page, "Next").click();
            assertThat(status(page)).containsText("Valve");
            dismiss.accept(page);
            awaitClosed(page);
            awaitNothingUnsaved(page);
        }
        openDialog(page, "Pump");
        type(price(page), "5");
        name(page).fill("");
        button(page, "Cancel").click();
        awaitClosed(page);
        awaitNothingUnsaved(page);
        assertThat(control(page, "Price")).hasValue("");
        saveOnlyThePrice(page);
    }

    @ParameterizedTest
    @ValueSource(strings = {"MUI", "Vuetify"})
    void valuesReturnAfterARouteChange(String kind) {
        Page page = pageWith(kind);
        openDialog(page, "Pump");
        change(page);
        // At the same address, the dialog's removal after this click would be a dismissal.
        page.locator("[role=dialog] form").click(new Locator.ClickOptions().setPosition(3, 3));
        go(page, "/");
        assertThat(status(page)).containsText("Valve");

        go(page, "/products/" + id);
        // The page has a control for the same field.
        assertThat(control(page, "Name")).hasValue("Valve");
        assertThat(shop.get("/test/rows/" + id)).startsWith("Pump|null|");
    }

    @Test
    void valuesReturnInStrictModeAfterBackUntilTheyAreCancelled() {
        Page page = pageWith("routed");
        openDialog(page, "Pump");
        type(name(page), "Valve");
        page.goBack();
        awaitClosed(page);
        assertThat(status(page)).containsText("Valve");

        go(page, "/steps/" + id);
        openDialog(page, "Valve");
        button(page, "Cancel").click();
        awaitClosed(page);
        awaitNothingUnsaved(page);
        saveOnlyThePrice(page);
    }

    @Test
    void valuesOutlastASwapAndAReload() {
        Page page = pageWith("native");
        page.onDialog(question -> question.accept());
        openDialog(page, "Pump");
        change(page);
        button(page, "Swap").click();
        assertThat(name(page)).hasValue("Valve");

        page.reload();
        openDialog(page, "Valve");
        button(page, "Save").click();
        awaitRow(page, id, "Valve|3.00|");
    }

    @Test
    void aModalThatBootstrapHidesForAnotherKeepsItsValues() {
        Page page = pageWith("Bootstrap");
        openDialog(page, "Pump");
        change(page);
        button(page, "Help").click();
        assertThat(name(page)).isHidden();
        assertThat(button(page, "Return")).isVisible();
        awaitTransitions(page);
        button(page, "Return").click();
        button(page, "Save").click();
        awaitRow(page, id, "Valve|3.00|");
    }

    @Test
    void dismissingTheModalThatHasTakenItsPlaceDiscardsThem() {
        Page page = pageWith("Bootstrap");
        openDialog(page, "Pump");
        change(page);
        button(page, "Help").click();
        assertThat(name(page)).isHidden();
        assertThat(button(page, "Close")).isVisible();
        awaitTransitions(page);
        button(page, "Close").click();
        awaitClosed(page);
        awaitNothingUnsaved(page);
        saveOnlyThePrice(page);
    }

    @ParameterizedTest
    @ValueSource(strings = {"native", "MUI", "Bootstrap"})
    void anEscapeThatDropsARejectedValueLeavesTheDialogOpen(String kind) {
        Page page = pageWith(kind);
        openDialog(page, "Pump");
        type(name(page), "Valve");
        // The column cannot hold this number.
        price(page).fill("7".repeat(40));
        button(page, "Save").click();
        assertThat(price(page)).hasAttribute("aria-invalid", "true");

        price(page).press("Escape");

        assertThat(price(page)).hasValue("");
        awaitTransitions(page);
        assertThat(name(page)).hasValue("Valve");
        button(page, "Save").click();
        awaitRow(page, id, "Valve|null|");
    }

    @ParameterizedTest
    @ValueSource(strings = {"native", "MUI", "Bootstrap"})
    void aDismissalLosesNoSaveThatWasPressed(String kind) {
        Page page = pageWith(kind);
        openDialog(page, "Pump");
        disconnect(page);
        type(name(page), "Valve");
        button(page, "Save").click();
        // This one waits for the service's decision on the first.
        type(price(page), "4321");
        button(page, "Save").click();
        button(page, "Cancel").click();
        awaitClosed(page);
        page.evaluate("void container.connect()");
        awaitRow(page, id, "Valve|null|");
        assertThat(status(page)).containsText("4321");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MUI", "Vuetify"})
    void aSaveThatIsRejectedAfterTheDismissalIsShown(String kind) {
        Page page = pageWith(kind);
        openDialog(page, "Pump");
        disconnect(page);
        // The column cannot hold this number.
        String price = "7".repeat(40);
        price(page).fill(price);
        button(page, "Save").click();
        assertThat(button(page, "Save")).hasAttribute("aria-busy", "true");
        button(page, "Cancel").click();
        awaitClosed(page);
        page.evaluate("void container.connect()");
        assertThat(status(page)).containsText("not saved");
        assertThat(status(page)).containsText(price);
    }

    private static void disconnect(Page page) {
        page.evaluate("""
                globalThis.container = [...document.querySelectorAll("thalweg-document")].at(-1).container;
                container.disconnect();""");
    }

    @Test
    void aTextThatWasNotPassedOnIsShownAfterBackUnlessItIsSecretOrCancelled() {
        Page page = vueUser("ada");
        typeUnfinished(page, "Code", "opensesame");
        page.goBack();
        assertThat(page.locator("h1")).hasText("All products");

        typeUnfinished(page, "Launch", "02/03/2031");
        page.keyboard().press("Escape");
        page.mouse().click(5, 600);
        awaitClosed(page);
        awaitNothingUnsaved(page);
        page.goBack();
        assertThat(page.locator("h1")).hasText("All products");

        typeUnfinished(page, "Launch", "04/09/2032");
        page.goBack();
        assertThat(status(page)).containsText("04/09/2032");
        assertThat(status(page).innerText()).doesNotContain("2031", "opensesame");
    }

    private void typeUnfinished(Page page, String label, String text) {
        go(page, "/launches/" + id);
        // Vuetify gives the calendar the label of its input.
        type(control(page, label).and(page.locator("input")), text);
        assertThat(status(page)).hasAttribute("data-thalweg-state", "unsaved");
    }
}
