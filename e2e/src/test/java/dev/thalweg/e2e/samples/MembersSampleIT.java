package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The sample with a login: two members and a viewer in three browsers, each with Thalweg's and Fluid's client. */
@Tag("interop")
@Tag("deep")
class MembersSampleIT {
    /* Connects as the user of the page, asks for write access, and sends an operation. Returns the service's answers. */
    private static final String WRITE_ANYWAY = """
            async () => {
              const { token } = await (await fetch("api/accounts/tenants/acme/token", {
                method: "POST", headers: { "content-type": "application/json" },
                body: JSON.stringify({ document: "flood-stores" }),
              })).json();
              const created = await fetch("documents/acme", {
                method: "POST", headers: { authorization: `Bearer ${token}` },
                body: JSON.stringify({ summary: { type: "tree", entries: [] } }),
              });
              const socket = new WebSocket(`ws://${location.host}/socket.io/?EIO=4&transport=websocket`);
              const answer = await new Promise((resolve, reject) => {
                socket.onerror = reject;
                socket.onmessage = ({ data }) => {
                  if (data.startsWith("0")) socket.send("40");
                  if (data.startsWith("40")) socket.send("42" + JSON.stringify(["connect_document", {
                    tenantId: "acme", id: "flood-stores", token, mode: "write", versions: ["^0.4.0"],
                    client: { mode: "write", details: { capabilities: { interactive: true } }, permission: [], scopes: [],
                      user: { id: "" } },
                  }]));
                  if (!data.startsWith("42")) return;
                  const [event, ...rest] = JSON.parse(data.slice(2));
                  if (event === "connect_document_success") socket.send("42" + JSON.stringify(["submitOp", rest[0].clientId,
                    [[{ type: "op", contents: "{}", clientSequenceNumber: 1, referenceSequenceNumber: 1 }]]]));
                  if (event === "nack" || event === "connect_document_error") resolve(JSON.stringify(rest));
                };
              });
              socket.close();
              return `${created.status} ${answer}`;
            }""";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Page login(String address, String email) {
        Page page = browser.visit(address, new Browser.NewContextOptions().setViewportSize(1280, 800));
        page.getByLabel("E-mail address").fill(email);
        page.getByLabel("Password").fill("correct horse");
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Log in")).click();
        return page;
    }

    private static Locator half(Page page, String name) {
        return page.getByRole(AriaRole.REGION, new Page.GetByRoleOptions().setName(name));
    }

    private static Locator button(Locator half, String name) {
        return half.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name));
    }

    @Test
    void membersEditInBothClientsAndAViewerOnlyReads() throws Exception {
        Samples.install("samples/members");
        Samples.deleteData("members");
        browser.expect("401.* at .*/api/accounts/me");
        browser.expect("404.* at .*/commits"); // The first member creates the document.
        browser.expect("409.* at .*/documents/acme"); // Two members can try that at once.
        browser.expect("ERR_CONNECTION_REFUSED"); // The service ends before the pages do.
        try (ChildProcess sample = Samples.run("members",
                List.of("--port", Integer.toString(ChildProcess.freePort())))) {
            String address = sample.awaitLine("page ");
            Page wrong = login(address, "nobody@example.org");
            browser.expect("401.* at .*/api/accounts/login");
            assertThat(wrong.getByRole(AriaRole.ALERT)).containsText("password");

            Page ada = login(address, "ada@example.org");
            Page ben = login(address, "ben@example.org");
            List<Locator> halves = List.of(half(ada, "Thalweg"), half(ada, "Fluid Framework"), half(ben, "Thalweg"),
                    half(ben, "Fluid Framework"));
            for (Locator half : halves) {
                assertThat(half).containsText("Here: Ada, Ben");
            }
            button(halves.get(0), "Fewer pumps").click();
            button(halves.get(3), "More sandbags").click();
            halves.get(1).getByLabel("New item").fill("lamps");
            button(halves.get(1), "Add").click();
            for (Locator half : halves) {
                assertThat(half.getByRole(AriaRole.LISTITEM)).containsText(
                        new String[] {"lampsAda1", "pumpsAda3", "ropes12", "sandbagsBen301"});
            }

            Page eve = login(address, "eve@example.org");
            for (String name : List.of("Thalweg", "Fluid Framework")) {
                Locator half = half(eve, name);
                assertThat(half).containsText("You are a viewer");
                assertThat(half(ada, name)).containsText("Here: Ada, Ben, Eve");
                assertThat(half.getByRole(AriaRole.LISTITEM)).hasCount(4);
                for (Locator button : half.getByRole(AriaRole.BUTTON).all()) {
                    assertThat(button).isDisabled();
                }
            }
            browser.expect("403.* at .*/documents/acme");
            assertThat((String) eve.evaluate(WRITE_ANYWAY)).startsWith("403 ").contains("Invalid scope");
            button(halves.get(2), "More ropes").click();
            assertThat(half(eve, "Fluid Framework").getByRole(AriaRole.LISTITEM).nth(2)).containsText("ropesBen13");
            assertThat(half(eve, "Thalweg").getByRole(AriaRole.LISTITEM).nth(2)).containsText("ropesBen13");

            Path screenshots = TestBrowser.output().resolve("screenshots");
            ada.screenshot(new Page.ScreenshotOptions().setPath(screenshots.resolve("members.png")));
            eve.screenshot(new Page.ScreenshotOptions().setPath(screenshots.resolve("members-viewer.png")));
            // Her clients may try to reconnect before the page is loaded again.
            browser.expect("40[13].* at .*/(token|deltas|repos)");
            eve.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Log out")).click();
            assertThat(eve.getByLabel("E-mail address")).isVisible();
            logOutWithUnsavedWork(ada);
        }
    }

    private static void logOutWithUnsavedWork(Page page) {
        List<String> dialogs = new CopyOnWriteArrayList<>();
        page.onDialog(dialog -> {
            dialogs.add(dialog.type());
            dialog.accept();
        });
        page.evaluate("void (WebSocket.prototype.send = () => {})");
        button(half(page, "Thalweg"), "More ropes").click();
        page.waitForFunction("sessionStorage.length > 0");
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Log out")).click();
        assertThat(page.getByLabel("E-mail address")).isVisible();
        assertThat(dialogs).startsWith("confirm");
        assertThat(page.evaluate("sessionStorage.length")).isEqualTo(0);
    }
}
