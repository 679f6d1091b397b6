package org.example.survey.backend;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Playwright;
import dev.thalweg.e2e.support.WebDriver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The survey's main scenario with Ada in Firefox and WebKit. {@code tools/scripts/test-survey} adds it to a copy of the sample. */
@Timeout(300)
class OtherBrowsersTest {
    private WebDriver ada;

    @ParameterizedTest
    @ValueSource(strings = {"geckodriver", "WebKitWebDriver"})
    void adaWorksOnBothTargets(String program, @TempDir Path data) throws Exception {
        try (var driver = WebDriver.start(program); var playwright = Playwright.create()) {
            ada = driver;
            var chromium = Browsers.launch(playwright);
            for (String page : List.of("index.html", "wasm.html")) {
                try (var server = new SurveyServer(Path.of("../page/target/site"), data.resolve(page), 0)) {
                    User bob = User.logIn(chromium, server.address(), "Bob");
                    ada.open(server.address() + "/login.html");
                    type("[name=name]", "Ada");
                    ada.press("Enter");
                    shows(".status", "Saved");
                    ada.open(server.address() + "/" + page);
                    shows(".status", "Saved");
                    // The loader takes the JavaScript if the browser refuses the WebAssembly.
                    assertThat(ada.evaluate("performance.getEntriesByType('resource').map(each => each.name).join()")
                            .contains("classes.js")).as("%s loads classes.js", page).isEqualTo(page.equals("index.html"));
                    play(bob, server.address() + "/" + page);
                    bob.page().close();
                }
            }
        }
    }

    private void play(User bob, String url) throws Exception {
        type("#notes", "tide");
        assertThat(bob.notes()).hasValue("tide");
        shows(".others", "Bob is here");
        assertThat(bob.others()).hasText("Ada is in the notes");

        click("[type=checkbox]");
        add("Heron");
        add("Curlew");
        type("#notes", "s");
        shows(".sightings li:last-child .state", "pending");
        shows(".status", "Offline, with pending edits");
        bob.add("Heron", 4);
        bob.notes().fill("Low tide");
        bob.awaitStatus("Saved");

        // The new page connects, and sends what the store has.
        ada.open(url);
        shows(".returned li > p", "1 × Heron\nHeron is already in the list.");
        assertThat(bob.count("Curlew")).hasValue("1");
        assertThat(bob.notes()).hasValue("Low tides");
        shows("#notes", "Low tides");
        shows(".status", "Saved");

        click(".sightings li button");
        assertThat(bob.species()).hasCount(1);
        click(".toolbar button");
        assertThat(bob.species()).hasCount(2);
        shows(".status", "Saved");
    }

    private void add(String species) {
        type("[aria-label=Species]", species);
        ada.press("Enter");
    }

    private void type(String selector, String text) {
        click(selector);
        ada.press("End");
        text.chars().mapToObj(Character::toString).forEach(ada::press);
    }

    private void click(String selector) {
        String[] centre = ada.evaluate("""
                (element => {
                  element.scrollIntoView({ block: "center" });
                  const box = element.getBoundingClientRect();
                  return [box.x + box.width / 2, box.y + box.height / 2].map(Math.round).join();
                })(document.querySelector('%s'))""".formatted(selector)).split(",");
        ada.click(Integer.parseInt(centre[0]), Integer.parseInt(centre[1]));
    }

    private void shows(String selector, String text) {
        // Firefox returns null for a script that a navigation has interrupted.
        await().atMost(Duration.ofSeconds(60)).ignoreException(UnsupportedOperationException.class)
                .untilAsserted(() -> assertThat(ada.evaluate(
                        "(element => element?.value ?? element?.textContent ?? '')(document.querySelector('" + selector
                                + "'))"))
                        .isEqualTo(text));
    }
}
