package dev.thalweg.e2e.samples;

import static dev.thalweg.e2e.samples.FormCase.NULL;
import static dev.thalweg.e2e.samples.FormCase.REFUSED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.BrowserControl;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.e2e.support.WebDriver;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Does the same in a plain form of Spring MVC and in a shared form from the same template, and compares the two rows. A page
 * has one case of each field, so that the cases need few page loads and still cannot affect each other. Whole pages
 * with scripts are compared by {@link PageComparison}.
 */
@Tag("interop")
class SpringMvcIT {
    private static final String SHOWN = """
            () => Object.fromEntries([...document.querySelectorAll("p[id^=of-]")].map((place) => [place.id.slice(3),
                [...place.querySelectorAll(":checked, textarea, input:not([type=hidden], [type=radio], [type=checkbox])")]
                    .map(({ value }) => value).sort().join()]))""";
    /* Leaves the control, and returns its error when the service has decided. */
    private static final String FINISH = """
            async (place) => {
                document.activeElement.blur();
                const { container } = document.querySelector("thalweg-document");
                do await new Promise((done) => setTimeout(done, 10)); while (container.dirty);
                await new Promise((done) => setTimeout(done));
                return place.querySelector(".thalweg-error")?.textContent ?? "";
            }""";

    private static final Set<String> SAMPLE = Set.of("emptied city", "masks of a button", "search by htmx",
            "labels in rows");

    private static ChildProcess application;
    private static String address;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private final Map<String, Page> pages = new HashMap<>();
    private final List<String> differences = new ArrayList<>();

    /** What the controls of a form have shown, and the results of the entries. All maps have the fields as keys. */
    private record Outcome(Map<?, ?> opened, Map<?, ?> left, JsonObject before, JsonObject after, Set<String> refused) {
        String result(String field) {
            return refused.contains(field) ? REFUSED : after.get(field).getAsString();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        Path libraries = Samples.install("e2e/mvc").resolve("node_modules");
        int port = ChildProcess.freePort();
        address = "http://127.0.0.1:" + port;
        application = ProcessCommand.java(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Duser.timezone=UTC",
                "-jar", Path.of(System.getProperty("thalweg.root"), "e2e/mvc/target/mvc.jar").toString(),
                "--server.port=" + port, "--spring.web.resources.static-locations=" + libraries.toUri()))
                .limit(Duration.ofMinutes(45)).start();
        application.awaitLine("Ready");
    }

    @AfterAll
    static void stop() {
        if (application != null) {
            application.close();
        }
    }

    @Test
    @Tag("gate")
    void theFirstCaseOfEachField() {
        compare(rounds().subList(0, 1));
    }

    @Test
    void allOtherCases() {
        compare(rounds().stream().skip(1).toList());
    }

    @Test
    @Tag("gate")
    void aSampleOfWholePages() throws Exception {
        inChromium().compare(journeys(SAMPLE::contains));
    }

    @Test
    @Tag("deep")
    @Timeout(value = 10, unit = MINUTES)
    void allOtherPages() throws Exception {
        inChromium().compare(journeys(name -> !SAMPLE.contains(name)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"geckodriver", "WebKitWebDriver"})
    @Tag("deep")
    @Timeout(value = 15, unit = MINUTES)
    void allPagesInAnotherBrowser(String program) throws Exception {
        try (WebDriver driver = WebDriver.start(program)) {
            new PageComparison(new Visitor(driver, false), address).compare(journeys(name -> true));
        }
    }

    private PageComparison inChromium() throws Exception {
        browser.expect("status of 503 ");
        Page page = browser.blank(new Browser.NewContextOptions().setLocale("en-US"));
        return new PageComparison(new Visitor(BrowserControl.of(page), true), address);
    }

    private static List<Journey> journeys(Predicate<String> chosen) {
        assertThat(Journeys.all()).extracting(Journey::name).containsAll(SAMPLE);
        Predicate<String> wanted = Pattern.compile(System.getProperty("thalweg.journeys", "")).asPredicate();
        return Journeys.all().stream().filter(each -> chosen.and(wanted).test(each.name())).toList();
    }

    /** Divides the cases into pages. */
    private static List<List<FormCase>> rounds() {
        List<List<FormCase>> rounds = new ArrayList<>();
        for (FormCase added : FormCases.all()) {
            rounds.stream().filter(round -> round.stream().allMatch(
                    other -> other.language().equals(added.language()) && !other.field().equals(added.field())))
                    .findFirst().ifPresentOrElse(round -> round.add(added),
                            () -> rounds.add(new ArrayList<>(List.of(added))));
        }
        return rounds;
    }

    private void compare(List<List<FormCase>> rounds) {
        // On a busy machine, the first query can exceed its time limit.
        browser.expect("status of 503 ");
        for (List<FormCase> round : rounds) {
            Page page = pages.computeIfAbsent(round.getFirst().language(), this::user);
            Outcome plain = play(page, "plain", round);
            Outcome shared = play(page, "shared", round);
            round.forEach(each -> check(each, plain, shared));
        }
        assertThat(differences).withFailMessage(() -> "%d of %d cases are wrong:%n%s".formatted(differences.size(),
                rounds.stream().mapToInt(List::size).sum(), String.join("\n", differences))).isEmpty();
    }

    private void check(FormCase each, Outcome plain, Outcome shared) {
        String field = each.field();
        List<String> found = new ArrayList<>();
        expect(found, "opens with", shared.opened.get(field),
                requireNonNullElse(each.shown(), plain.opened.get(field)));
        if (each.entry() != null) {
            expect(found, "stores", shared.result(field), requireNonNullElse(each.result(), plain.result(field)));
        }
        if (each.entry() == null || shared.refused.contains(field)) {
            expect(found, "leaves", shared.after.get(field), shared.before.get(field));
        } else if (each.isChoice()) {
            expect(found, "then shows", shared.left.get(field), plain.left.get(field));
        }
        if (!found.isEmpty()) {
            differences.add(each + ": " + String.join("; ", found));
        }
    }

    private static void expect(List<String> found, String verb, Object actual, Object expected) {
        if (!expected.equals(actual)) {
            found.add("%s '%s' instead of '%s'".formatted(verb, actual, expected));
        }
    }

    private Page user(String language) {
        Page page = browser.visit(address + "/rows/new",
                new Browser.NewContextOptions().setLocale(language).setTimezoneId("Asia/Kolkata"));
        page.fill("[name=username]", "ada");
        page.fill("[name=password]", "secret");
        page.click("button");
        page.waitForURL(url -> url.contains("/rows/new"));
        return page;
    }

    /** Creates a row with the stored values of some cases, and makes their entries in one of the two forms. */
    private static Outcome play(Page page, String form, List<FormCase> round) {
        boolean isShared = form.equals("shared");
        String key = get(page, "/rows/new" + query(round.stream().filter(each -> !each.stored().equals(NULL)),
                FormCase::stored));
        JsonObject before = row(page, key);
        assertThat(page.navigate(address + "/" + form + "/" + key + query(round.stream(), FormCase::control)).status())
                .as(application::log).isEqualTo(200);
        if (isShared) {
            page.locator("body:has(form[data-thalweg-live]) [data-thalweg-state=saved]").waitFor();
            assertThat(row(page, key)).as("the row after opening it").isEqualTo(before);
        }
        Map<?, ?> opened = (Map<?, ?>) page.evaluate(SHOWN);
        Set<String> refused = new HashSet<>();
        for (FormCase each : round.stream().filter(each -> each.entry() != null).toList()) {
            Locator place = page.locator("#of-" + each.field());
            enter(place, each);
            if (isShared ? !place.evaluate(FINISH).equals("") : place.locator(":invalid").count() > 0) {
                refused.add(each.field());
            }
        }
        Map<?, ?> left = (Map<?, ?>) page.evaluate(SHOWN);
        if (isShared) {
            // The refused values would otherwise make the browser ask before the next page.
            page.evaluate("document.forms[0].reset()");
        } else {
            page.click("button");
            refused.addAll(List.of(page.getByText("refused:").textContent().split(" ")));
        }
        return new Outcome(opened, left, before, row(page, key), refused);
    }

    private static void enter(Locator place, FormCase each) {
        switch (each.kind()) {
            case "select" -> place.locator("select").selectOption(each.entry());
            case "multiple" -> place.locator("select").selectOption(each.chosen().toArray(String[]::new));
            case "radio" -> place.locator("[value='" + each.entry() + "']").click();
            case "checkbox" -> {
                for (Locator box : place.locator("[type=checkbox]").all()) {
                    if (box.isChecked() != each.chosen().contains(box.getAttribute("value"))) {
                        box.click();
                    }
                }
            }
            default -> place.locator("input, textarea").fill(each.entry());
        }
    }

    private static String query(Stream<FormCase> cases, Function<FormCase, String> value) {
        return cases.map(each -> each.field() + "=" + URLEncoder.encode(value.apply(each), UTF_8))
                .collect(joining("&", "?", ""));
    }

    private static JsonObject row(Page page, String key) {
        return JsonParser.parseString(get(page, "/rows/" + key)).getAsJsonObject();
    }

    private static String get(Page page, String path) {
        APIResponse response = page.request().get(address + path);
        assertThat(response.status()).as(path).isEqualTo(200);
        return response.text();
    }
}
