package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.ElementHandle;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ElementState;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.service.Main;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Starts a service for each class of tests, and operates its console. */
abstract class ConsoleFixture {
    static final String PASSWORD = "correct horse";
    static final String MARKUP = "<img src=x onerror=alert(1)>";
    static final DocumentType<SharedMap> TYPE = DocumentType
            .of(parts -> parts.object("gauges", SharedMap.TYPE));

    @TempDir
    static Path folder;

    static ChildProcess service;
    static String address;
    static String link;
    /* The cookies of the administrator, who is created by the first test. */
    private static String administrator;
    private static int port;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @BeforeAll
    static void start() throws IOException {
        // A second try runs in the same JVM, with a new service.
        administrator = null;
        port = ChildProcess.freePort();
        launch();
        link = service.awaitLine("Open this link within 10 minutes to administer the service: ");
    }

    /* Starts the service, with the address and the data that it had before. */
    static void launch() throws IOException {
        service = program("--port", String.valueOf(port), "--metrics", "off", "--webhook-internal", "--data",
                folder.resolve("data").toString()).start();
        address = "http://" + service.awaitLine("http://");
    }

    static ProcessCommand program(String... arguments) {
        return ProcessCommand.java(Stream.concat(Stream.of("--enable-native-access=ALL-UNNAMED", "-Xmx256m",
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Main.class.getName()),
                Stream.of(arguments)).toList()).limit(Duration.ofMinutes(3));
    }

    @AfterAll
    static void stop() {
        service.close();
    }

    Page page(NewContextOptions options) {
        browser.expect("status of 401");
        Page page = browser.blank(options.setViewportSize(1280, 800));
        page.onDialog(ConsoleFixture::refuse);
        return page;
    }

    /* Only a script of a user could open one. */
    private static void refuse(Dialog dialog) {
        throw new AssertionError("a script was run: " + dialog.message());
    }

    /* Opens a view as the administrator. */
    Page console(String view) {
        return console(view, new NewContextOptions());
    }

    Page console(String view, NewContextOptions options) {
        if (administrator == null) {
            Page first = page(new NewContextOptions());
            first.navigate(link);
            fill(first, Map.of("Email", "ada@example.org", "Password", PASSWORD));
            click(first, "Continue");
            assertThat(heading(first)).hasText("Overview");
            administrator = first.context().storageState();
        }
        Page page = page(options.setStorageState(administrator));
        page.navigate(address + "console/#/" + view);
        return page;
    }

    /* The previous view stays on the page until the next one has its data, and both can have the same fields. */
    static void go(Page page, String view) {
        String next = address + "console/#/" + view;
        ElementHandle previous = heading(page).elementHandle();
        if (!page.url().equals(next)) {
            page.navigate(next);
            previous.waitForElementState(ElementState.HIDDEN);
        }
    }

    static Locator heading(Page page) {
        return page.getByRole(AriaRole.HEADING, new Page.GetByRoleOptions().setLevel(1));
    }

    static void fill(Page page, Map<String, String> fields) {
        fields.forEach((label, value) -> page.getByLabel(label, new Page.GetByLabelOptions().setExact(true)).last()
                .fill(value));
    }

    static void click(Page page, String button) {
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button).setExact(true)).last().click();
    }

    static void createTenant(Page page, String id, String name) {
        go(page, "tenants");
        fill(page, Map.of("Name", name, "Id", id));
        click(page, "Create tenant");
        assertThat(heading(page)).hasText(name);
    }

    static void createUser(Page page, String name, String tenant, String role) {
        go(page, "users");
        fill(page, Map.of("Name", name, "Email", name.replaceAll("\\W", "") + "@example.org", "Password", PASSWORD));
        page.getByLabel("Tenant", new Page.GetByLabelOptions().setExact(true)).selectOption(tenant);
        page.getByLabel("Role", new Page.GetByLabelOptions().setExact(true)).selectOption(role);
        click(page, "Create user");
        assertThat(page.getByText(name + " was created.")).isVisible();
    }

    Page login(String name) {
        Page page = page(new NewContextOptions());
        page.navigate(address + "console/");
        fill(page, Map.of("Email", name.replaceAll("\\W", "") + "@example.org", "Password", PASSWORD));
        click(page, "Sign in");
        return page;
    }

    static ThalwegClient client(String tenant, String key) {
        return ThalwegClient.at(ServiceEndpoint.at(address, tenant), new InsecureTokenProvider(key, "Ben"));
    }

    static void set(SharedDocument<SharedMap> document, String key, int value) throws Exception {
        document.edit(map -> map.set(key, JsonValue.of(value)));
        document.synced().get(30, TimeUnit.SECONDS);
    }

    static Locator value(Page page, String key) {
        return page.locator("[data-key='" + key + "'] dd");
    }

    static Locator row(Page page, String table, String text) {
        return page.getByRole(AriaRole.TABLE, new Page.GetByRoleOptions().setName(table).setExact(true))
                .locator("tbody tr").filter(new Locator.FilterOptions().setHasText(text));
    }

    static void click(Locator part, String button) {
        part.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(button).setExact(true)).click();
    }

    static Locator dialog(Page page) {
        return page.getByRole(AriaRole.DIALOG);
    }

    /* Presses a button in a row, and then one in the dialog that it opens. */
    static void confirm(Locator row, String button, String confirmation) {
        click(row, button);
        click(dialog(row.page()), confirmation);
        assertThat(dialog(row.page())).hasCount(0);
    }

    static void changeRole(Page page, String user, String role) {
        click(page.getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHasText(user)), "Change role…");
        dialog(page).getByLabel("Role").selectOption(role);
        click(dialog(page), "Change role");
    }

    /* Waits until the page has drawn the result of a refresh that began after this call. */
    static void awaitRefresh(Page page) {
        for (int i = 0; i < 2; i++) {
            page.waitForRequest("**/api/accounts/me", () -> {});
        }
    }

    /* Checks that the view fits a phone, and takes a screenshot in both sizes. */
    static void screenshots(Page page, String name) {
        screenshot(page, name);
        page.setViewportSize(390, 844);
        assertThat(page.locator("html")).hasJSProperty("scrollWidth", 390);
        screenshot(page, name + "-phone");
        page.setViewportSize(1280, 800);
    }

    static void screenshot(Page page, String name) {
        page.screenshot(new Page.ScreenshotOptions().setFullPage(true)
                .setPath(TestBrowser.output().resolve("screenshots/console-" + name + ".png")));
    }
}
