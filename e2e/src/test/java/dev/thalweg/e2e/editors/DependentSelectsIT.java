package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Route;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A page replaces the options of a select when another field changes. The title of the order stands for a country. */
@Tag("interop")
class DependentSelectsIT extends SavingForms {
    private static final String SAVE = "<button data-thalweg-save>Save</button> <button type=reset>Cancel</button>";

    /** The page's listeners are older than those of the binding, as in a page with {@code thalweg-document}. */
    private void showSelects(String attributes, String buttons, String script) throws IOException {
        show("");
        ada.evaluate("order.title = 'Germany'");
        ada.evaluate("""
                ([html, script]) => {
                    document.querySelector("main").innerHTML = html;
                    const [form] = document.forms;
                    window.offer = (...cities) => form.elements.city.replaceChildren(...cities.map((each) => new Option(each)));
                    window.report = () => form.elements.city.dispatchEvent(new Event("change"));
                    new Function(script)();
                    bindForm(form, { container, value: order });
                }""", new String[] {"""
                <form><select name="country" id="country" data-name="title">
                <option>Germany</option><option>Italy</option></select>
                <select name="city" id="city" data-name="address.city" %s>
                <option></option><option>Kiel</option><option>Ulm</option></select>
                <input name="budget"> <output name="due"></output> %s</form>""".formatted(attributes, buttons),
            script});
        awaitSaved();
    }

    private void choose(String name, String key) {
        field(name).focus();
        ada.keyboard().press(key);
        ada.keyboard().press("Tab");
    }

    private void awaitPlace(String place) {
        awaitStored(order -> order.title() + "/" + order.address().city(), place);
    }

    private void assertQuiet(String place) {
        assertEquals(true,
                ada.evaluate("Promise.race([whenSaved(), new Promise((done) => setTimeout(done, 10_000))])"));
        assertThat(errors()).hasCount(0);
        awaitSaved();
        awaitPlace(place);
    }

    @ParameterizedTest
    @ValueSource(strings = {"offer('', 'Pisa')",
        "city.outerHTML = '<select name=city id=city data-name=address.city><option></option><option>Pisa</select>'"})
    void theUserIsAskedAboutACityThatHasDisappeared(String replace) throws IOException {
        showSelects("", "", "country.onchange = () => { " + replace + "; }");
        choose("country", "I");
        assertThat(errors()).hasText(UNFINISHED);
        ada.evaluate("void whenSaved()");
        button("Cancel").click();
        awaitPlace("Italy/Ulm");

        button("Save my value").click();
        assertQuiet("Italy/");
    }

    @Test
    void aChoiceOrDiscardingEndsTheQuestion() throws IOException {
        showSelects("required", "",
                "country.onchange = () => (country.value === 'Italy' ? offer('', 'Pisa') : offer('', 'Ulm'))");
        choose("country", "I");
        assertThat(errors()).hasText(UNFINISHED);
        choose("city", "P");
        assertQuiet("Italy/Pisa");

        choose("country", "G");
        button("Discard my value").click();
        assertQuiet("Germany/Pisa");
    }

    @Test
    void saveTakesWhatTheSelectShowsAndCancelDropsIt() throws IOException {
        showSelects("", SAVE, "country.onchange = () => offer('Pisa', 'Rome')");
        choose("country", "I");
        button("Cancel").click();
        assertQuiet("Germany/Ulm");

        ada.evaluate("offer('Kiel', 'Ulm')");
        assertThat(field("city")).hasValue("Ulm");
        choose("country", "I");
        button("Save").click();
        assertQuiet("Italy/Pisa");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOptionThatReturnsIsChosenAgain(boolean hasSave) throws IOException {
        showSelects("required", hasSave ? SAVE : "",
                "country.onchange = () => { offer('Loading…'); city.disabled = true; }");
        choose("country", "I");
        assertThat(field("city")).hasValue("Loading…");
        ada.evaluate("offer('Pisa', 'Ulm'), city.disabled = false");
        assertThat(field("city")).hasValue("Ulm");
        if (hasSave) {
            button("Save").click();
        }
        assertQuiet("Italy/Ulm");
    }

    @Test
    void anOutputThatChangesWhileTheOptionsLoadHidesNothing() throws IOException {
        showSelects("", "", "");
        choose("country", "I");
        editElsewhere("order.due = '2031-01-01'");
        ada.evaluate("offer('', 'Pisa')");
        assertThat(errors()).hasText(UNFINISHED);
    }

    @Test
    void optionsThatLoadLateOrFollowAnotherUserChangeNothing() throws IOException {
        showSelects("", "", "country.addEventListener('thalweg-update', () => window.follows && offer('', 'Pisa'))");
        ada.evaluate("offer('Kiel')");
        enter(field("budget"), "5");
        ada.evaluate("offer('Bonn')");
        assertQuiet("Germany/Ulm");

        ada.evaluate("offer('Bonn', 'Ulm'), window.follows = true");
        assertThat(field("city")).hasValue("Ulm");
        enter(field("budget"), "6");
        editElsewhere("order.title = 'Italy'");
        assertThat(field("city")).hasText("Pisa");
        assertQuiet("Italy/Ulm");
    }

    @Test
    void aRequiredSelectIsEmptiedOnlyAfterTheUsersOwnChange() throws IOException {
        showSelects("required", "", "country.onchange = () => { offer('', 'Pisa'); report(); }");
        enter(field("budget"), "5");
        ada.evaluate("city.value = '', report()");
        assertThat(field("city")).hasValue("Ulm");

        ada.evaluate("country.addEventListener('thalweg-update', country.onchange, { once: true })");
        editElsewhere("order.title = 'Italy'");
        assertThat(field("city")).hasText("Pisa");
        assertEquals("Italy,Ulm,false", written());

        ada.evaluate("offer('', 'Ulm')");
        assertThat(field("city")).hasValue("Ulm");
        choose("country", "G");
        assertQuiet("Germany/");
    }

    @Test
    void theOtherFieldCanBeAComponent() throws IOException {
        show("components");
        ada.evaluate("""
                () => {
                    const form = document.body.appendChild(document.createElement("form"));
                    form.innerHTML = "<select name=city id=city data-name=address.city><option>Ulm</select>";
                    bindForm(form, { container, value: order });
                }""");
        ada.locator("#urgent").click();
        editElsewhere("order.title = 'Italy'");
        ada.evaluate("city.innerHTML = '<option>Pisa'");
        assertThat(field("city")).hasValue("");

        ada.evaluate("city.innerHTML = '<option>Ulm'");
        assertThat(field("city")).hasValue("Ulm");
        ada.locator("#urgent").click();
        ada.evaluate("city.innerHTML = '<option>Pisa'");
        assertThat(errors()).hasText(UNFINISHED);
    }

    /* With the manual's lines for Select2, the listeners of jQuery run before the native event. */
    @Test
    void aWidgetMayReportItsChangeAfterTheEmptiedSelect() throws IOException {
        showSelects("required", "", "");
        ada.evaluate("""
                () => {
                    country.value = "Italy";
                    offer("", "Pisa");
                    report();
                    country.dispatchEvent(new Event("change"));
                }""");
        assertQuiet("Italy/");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRecipeOfTheGuide(boolean hasSave) throws IOException {
        String guide = Files.readString(project.resolve("../../docs/existing-application.md"));
        int start = guide.indexOf("```js\n", guide.indexOf("## Dependent selects")) + "```js\n".length();
        showSelects("required", hasSave ? SAVE : "", guide.substring(start, guide.indexOf("```", start)));
        ada.route("**/cities?*", route -> route.fulfill(new Route.FulfillOptions()
                .setBody(route.request().url().endsWith("Italy") ? "[\"Pisa\",\"Rome\"]" : "[\"Kiel\",\"Ulm\"]")));
        choose("country", "I");
        assertThat(field("city")).containsText("Rome");
        if (hasSave) {
            button("Cancel").click();
            assertThat(field("city")).hasValue("Ulm");
            choose("country", "I");
            assertThat(field("city")).containsText("Rome");
        } else {
            assertQuiet("Italy/");
        }
        choose("city", "R");
        if (hasSave) {
            button("Save").click();
        }
        assertQuiet("Italy/Rome");

        editElsewhere("container.edit(() => { order.title = 'Germany'; order.address.city = 'Kiel'; })");
        assertThat(field("city")).hasValue("Kiel");
        assertQuiet("Germany/Kiel");
    }
}
