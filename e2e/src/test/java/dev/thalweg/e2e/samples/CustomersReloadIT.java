package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.CustomersSampleIT.awaitSaved;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static dev.thalweg.e2e.samples.CustomersSampleIT.control;
import static dev.thalweg.e2e.samples.CustomersSampleIT.enter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.Seeds;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ada edits a customer of the sample without a connection, and reloads her page. {@code -Dthalweg.forms.first} and
 * {@code -Dthalweg.forms.cases} choose the seeds.
 */
@Tag("interop")
class CustomersReloadIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String PASSWORD = "only-for-this-test";
    /* The odd ones are invalid, like Trent Gravel. */
    private static final String CUSTOMERS = """
            insert into customer (id, version, name, city, phone, credit_limit, balance, notes)
              select x, 0, 'Ouse Mills', casewhen(mod(x, 2) = 0, 'Leeds', ''), casewhen(mod(x, 2) = 0, null, 'ask Sam'), 2000, 0, 'Old.'
              from system_range(1000, 1399);
            insert into contact (customer_id, name, email) select x, 'Mina', concat('mina@', x, '.example') from system_range(1000, 1399);
            insert into contact (customer_id, name, email) select x, 'Sam', concat('Sam@', x, '.example') from system_range(1000, 1399);
            """;
    /* Pages still load during an outage, but have no socket. */
    private static final String SOCKETS = """
            globalThis.WebSocket = class extends WebSocket {
                constructor(...all) {
                    super(...all);
                    if (sessionStorage.outage) this.close();
                }
            };
            Object.defineProperty(globalThis, "shared", { get: () => document.querySelector("thalweg-document") });""";
    /* Returns the table as the server renders it, and what the page shows. It is empty while edits are on their way. */
    private static final String OUTCOME = """
            async (id) => {
                const texts = (root, selector) => [...root.querySelectorAll(selector)].map((each) => each.innerText.replace(/\\s+/g, " "));
                const values = (root) => [...root.querySelectorAll("#customer :is(input, textarea):not([type=hidden], thalweg-editor *)")]
                    .map((each) => (each.type === "checkbox" ? each.checked : each.value)
                        + (each.getAttribute("aria-describedby")?.split(" ").map((note) => ` (${document.getElementById(note).textContent})`) ?? ""));
                const table = new DOMParser().parseFromString(await (await fetch(location.href)).text(), "text/html");
                return shared.container?.connectionState !== "connected" || shared.container.dirty || /…/.test(texts(document, ".thalweg-state")[0] ?? "…") ? ""
                    : [values(table), values(document), texts(document, ".thalweg-state"), texts(document, ".thalweg-notice").sort()]
                        .map((each) => each.join(" | ")).join("\\n").replaceAll(`@${id}`, "@");
            }""";

    /** How the outage ends. A page that is elsewhere sends the edits before their form is bound. */
    enum Ending {
        CONNECTION, RELOAD, ELSEWHERE
    }

    private static ChildProcess sample;
    private static String address;
    private static int id = 1000;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Page ada;
    private Page bob;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        Path rows = Files.writeString(data.resolve("rows.sql"), CUSTOMERS);
        sample = ProcessCommand.of(ROOT.resolve("samples/customers/run").toString(), "--customers.data=" + data,
                "--customers.password=" + PASSWORD, "--customers.job=-", "--server.port=" + ChildProcess.freePort(),
                "--spring.sql.init.data-locations=" + rows.toUri())
                .environment(Map.of("THALWEG_BUILT", "yes", "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"))
                .limit(Duration.ofMinutes(60)).start();
        address = sample.awaitLine("Open ");
    }

    @AfterAll
    static void stop() {
        if (sample != null) {
            sample.close();
        }
    }

    @BeforeEach
    void logIn() {
        // A customer is deleted, and on a busy machine the first query can exceed its time limit.
        browser.expect("WebSocket|status of (40[34]|503) ");
        ada = logIn("ada");
    }

    private Page logIn(String user) {
        Page page = browser.visit(address + "leave", new Browser.NewContextOptions());
        page.addInitScript(SOCKETS);
        page.onDialog(Dialog::accept);
        control(page, "Username").fill(user);
        enter(page, "Password", PASSWORD);
        button(page, "Log out").waitFor();
        return page;
    }

    static IntStream seeds() {
        int first = Integer.getInteger("thalweg.forms.first", 0);
        return IntStream.range(first, first + Integer.getInteger("thalweg.forms.cases", Seeds.scaled(4)));
    }

    @Tag("random")
    @ParameterizedTest
    @MethodSource("seeds")
    void aReloadChangesNothing(int seed) {
        List<String> steps = new ArrayList<>();
        play(seed, false, steps);
        String[] first = {""};
        await().atMost(Duration.ofSeconds(30)).pollInSameThread().during(Duration.ofMillis(500)).until(() -> {
            String before = first[0];
            first[0] = outcome();
            return !before.isEmpty() && before.equals(first[0]);
        });

        steps.clear();
        play(seed, true, steps);
        awaitOutcome(first[0], steps, text -> text);
        // Values that were rejected together then have the reason of that last attempt.
        steps.add("a further reload");
        ada.reload();
        awaitOutcome(first[0], steps, text -> text.replaceAll("\\(.*?\\)", "(error)"));
    }

    private void play(int seed, boolean reloads, List<String> steps) {
        Random random = new Random(new Random(seed).nextLong());
        beginOutage(seed % 2 == 1);
        for (int i = 0; i < 7; i++) {
            steps.add(step(random, i));
            if (random.nextInt(7) == 0 && reloads) {
                steps.add("reload");
                ada.reload();
                ada.waitForFunction("shared.value");
            }
        }
        // A reload would show her these.
        List<String> others = List.of("value.city = 'Hull'", "value.creditLimit = '77'", "value.contacts.removeAt(1)",
                "value.contacts[0].name = 'Min'", "value.phone = '0113 496 0999', value.city = 'York'");
        int other = random.nextInt(others.size() + 2);
        if (other < others.size()) {
            steps.add("Bob: " + others.get(other));
            editAsBob(others.get(other));
        }
        Ending ending = List.of(Ending.values()).get(random.nextInt(3));
        steps.add(ending.name());
        if (reloads && ending == Ending.CONNECTION) {
            ada.reload();
            ada.waitForFunction("shared.value");
        }
        endOutage(reloads ? ending : Ending.CONNECTION);
    }

    private String step(Random random, int number) {
        boolean wrong = random.nextInt(3) == 0;
        return switch (random.nextInt(10)) {
            case 0, 1 -> write("City", wrong ? "c".repeat(101) : "City " + number);
            case 2, 3 -> write("Phone", wrong ? "ask " + number : "0115 496 012" + number);
            case 4 -> write("Credit limit", (wrong ? "-1" : "1") + number);
            case 5 -> tick(wrong ? "Charity" : "Trade");
            case 6 -> note(" w" + number);
            case 7 -> add("Jo" + number, wrong ? "jo.." : "jo");
            case 8 -> write("Name", wrong ? " " : "Name " + number);
            default -> control(ada, "Name").count() > 1 ? remove(wrong ? -1 : 0) : "nothing";
        };
    }

    @Test
    void anAnswerSettlesItsQuestionBesideALateRemoval() {
        beginOutage(false);
        write("City", "Goole");
        remove(0);
        editAsBob("value.city = 'Hull', value.contacts[0].name = 'Min'");
        endOutage(Ending.RELOAD);
        button(ada, "Discard my value").click();
        assertThat(notices()).containsText("bob has changed “Min”");
        assertThat(notices()).not().containsText("Goole");

        ada.reload();
        button(ada, "Keep").click();
        awaitSaved(ada);
        assertThat(control(ada, "City")).hasValue("Hull");
    }

    @Test
    void aCorrectedValueIsSavedWithoutANotice() {
        beginOutage(false);
        write("Credit limit", "-3");
        write("Credit limit", "1200");
        endOutage(Ending.RELOAD);
        awaitSaved(ada);
        assertThat(outcome()).contains("| 1200").doesNotContain("(", "-3");
    }

    @Test
    void aLateRemovalNamesTheContactAndTheJob() {
        beginOutage(false);
        remove(0);
        remove(0);
        visitAsBob("");
        button(bob, "Run the nightly job").click();
        bob.navigate(address + "customers/" + id);
        assertThat(control(bob, "Email").last()).hasValue("sam@" + id + ".example");
        awaitSaved(bob);
        endOutage(Ending.RELOAD);
        assertThat(notices()).containsText("Database has changed “Sam”");
        button(ada, "Remove anyway").click();
        assertThat(control(bob, "Name")).hasCount(0);
        awaitSaved(ada);
    }

    @Test
    void thePageOfADeletedCustomerShowsHerWork() {
        beginOutage(false);
        note(" Call Mina");
        write("City", "Goole");
        write("Credit limit", "2500");
        add("Jo", "jo");
        visitAsBob("");
        bob.locator("tr:has([href='/customers/" + id + "']) button").click();
        assertThat(bob.locator("[href='/customers/" + id + "']")).hasCount(0);
        endOutage(Ending.RELOAD);
        assertThat(ada.locator("h1")).hasText("Not found");
        assertThat(ada.locator(".thalweg-work > div")).hasText(
                new String[] {"CityGoole", "Credit limit2500", "EmailjoJo@" + id + ".example", "NameJo", "Call Mina"});
    }

    @ParameterizedTest
    @EnumSource(names = {"RELOAD", "ELSEWHERE"})
    void allIsSavedWithTheCorrectionOfAnInvalidRow(Ending ending) {
        beginOutage(true);
        note(" Call Mina");
        tick("Trade");
        write("Credit limit", "2500");
        add("Jo", "jo");
        write("City", "Derby");
        write("Phone", "0115 496 0123");
        endOutage(ending);
        await().pollInSameThread().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(outcome())
                .startsWith("Ouse Mills | Derby | 0115 496 0123 | 2500.00 | true | false | false | Old. Call Mina | ")
                .contains("| Jo | joJo@.example |").endsWith("\nSaved\n"));
    }

    @Test
    void aRejectedValueIsBackWithItsReasonUntilSheDiscardsIt() {
        beginOutage(false);
        write("Phone", "ask Tom");
        endOutage(Ending.RELOAD);
        assertThat(control(ada, "Phone")).hasAccessibleDescription("must be a number such as +44 113 496 0100");
        assertThat(control(ada, "Phone")).hasValue("ask Tom");
        assertThat(notices()).hasCount(0);
        control(ada, "Phone").press("Escape");
        awaitSaved(ada);
        ada.reload();
        awaitSaved(ada);
    }

    /* Opens the next customer. */
    private void beginOutage(boolean invalid) {
        id += id % 2 == (invalid ? 1 : 0) ? 2 : 1;
        ada.navigate(address + "leave");
        ada.evaluate("sessionStorage.clear()");
        ada.navigate(address + "customers/" + id);
        awaitSaved(ada);
        ada.evaluate("sessionStorage.outage = 'yes', shared.container.disconnect()");
    }

    private void endOutage(Ending ending) {
        ada.evaluate("delete sessionStorage.outage");
        switch (ending) {
            case CONNECTION -> ada.evaluate("shared.container.disconnect(), void shared.container.connect()");
            case RELOAD -> ada.reload();
            case ELSEWHERE -> {
                ada.navigate(address + "customers/2");
                ada.locator("#status[data-thalweg-state=saved], .thalweg-notice").first().waitFor();
                ada.navigate(address + "customers/" + id);
            }
        }
    }

    private void visitAsBob(String path) {
        bob = logIn("bob");
        bob.navigate(address + path);
    }

    /* In an invalid row, the link rejects most of these. */
    private void editAsBob(String expression) {
        visitAsBob("customers/" + id);
        bob.waitForFunction("shared.value");
        bob.evaluate("(({ value, container }) => (" + expression + ", container.synced().catch(() => {})))(shared)");
        bob.close();
    }

    private String write(String label, String value) {
        Locator control = control(ada, label).last();
        control.fill(value);
        control.press("Enter");
        control.blur();
        return label + " " + value;
    }

    private String tick(String label) {
        control(ada, label).click();
        return "clicks " + label;
    }

    private String note(String words) {
        ada.locator("[name=notes]").press("Control+End");
        ada.keyboard().type(words);
        return "types" + words;
    }

    private String add(String name, String start) {
        control(ada, "New name").fill(name);
        enter(ada, "New email", start + name + "@" + id + ".example");
        return "adds " + start + name;
    }

    private String remove(int index) {
        button(ada, "Remove").nth(index).press("Enter");
        return "removes " + index;
    }

    private Locator notices() {
        return ada.locator(".thalweg-notice");
    }

    private String outcome() {
        return (String) ada.evaluate(OUTCOME, id);
    }

    private void awaitOutcome(String expected, List<String> steps, UnaryOperator<String> view) {
        await().atMost(Duration.ofSeconds(20)).pollInSameThread().during(Duration.ofMillis(300))
                .untilAsserted(() -> assertThat(view.apply(outcome())).as(String.join("; ", steps))
                        .isEqualTo(view.apply(expected)));
    }
}
