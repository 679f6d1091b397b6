package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.e2e.module.SyncApiContract;
import dev.thalweg.e2e.support.SyncProcess;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.Tables;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.Codecs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three browsers play the game on each of its hosts, while a Java client watches the room. */
@Tag("interop")
@Tag("deep")
class GameSampleIT {
    private static final String MARKUP = "<i>Cy</i> 😀";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private PresenceValue<JsonValue> world;

    @ParameterizedTest
    @ValueSource(strings = {"jvm", "cloudflare"})
    void threePlayers(String host, @TempDir Path folder) throws Exception {
        browser.expect("ERR_CONNECTION_|ERR_EMPTY_RESPONSE|WebSocket connection to"); // The host is killed.
        try (SyncProcess game = SyncProcess.game(host, folder);
                ThalwegClient java = ThalwegClient.at(game.url(), new InsecureTokenProvider("12345", "Watcher"))) {
            SharedDocument<Tables> room = SyncApiContract.get(java.openTables("meadow"));
            world = room.presence("world", Codecs.JSON);
            Page ada = join(game, "Ada", new Browser.NewContextOptions().setViewportSize(1280, 720));
            Page bob = join(game, "Bob",
                    new Browser.NewContextOptions().setViewportSize(390, 760).setIsMobile(true).setHasTouch(true));
            String adaId = idOf(ada);
            String bobId = idOf(bob);

            ada.keyboard().down("ArrowLeft");
            until(() -> player(adaId).number("x") < 260);
            ada.keyboard().up("ArrowLeft");
            CDPSession finger = bob.context().newCDPSession(bob);
            touch(finger, "touchStart", "{x:200,y:200}");
            touch(finger, "touchMove", "{x:200,y:215}");
            touch(finger, "touchMove", "{x:200,y:230}");
            until(() -> player(bobId).number("y") > 520);
            touch(finger, "touchEnd", "");

            // A late player gets the running wave, the names and the scores.
            until(() -> latest().number("wave") > 0);
            Page cy = join(game, MARKUP, new Browser.NewContextOptions().setViewportSize(640, 360));
            assertThat(cy.getByRole(AriaRole.STATUS)).containsText("3 playing");
            assertThat(row(ada, MARKUP)).isVisible();
            assertThat(ada.locator("li i")).hasCount(0);
            until(() -> score(cy, "Ada") > 0 && latest().array("enemies").size() > 0);
            screenshot(ada, host + "-laptop");
            screenshot(bob, host + "-phone");
            assertThat(bob.evaluate("document.documentElement.scrollWidth")).isEqualTo(390);
            cy.navigate("about:blank");
            assertThat(ada.getByRole(AriaRole.STATUS)).containsText("2 playing");

            PresenceValue<JsonValue> move = room.presence("move", Codecs.JSON);
            move.set(JsonValue.parse("{\"id\":\"jumper\",\"x\":5,\"y\":5}"));
            until(() -> player("jumper").optionalBool("ignored", false));
            assertThat(player("jumper").number("x")).isEqualTo(400);
            move.clear();

            // Ada reloads, and Bob's page reconnects by itself.
            int score = score(ada, "Ada");
            game.restart();
            ada.reload();
            assertThat(ada.getByLabel("Your name")).hasValue("Ada");
            until(() -> ada.getByRole(AriaRole.STATUS).textContent().contains("2 playing"));
            assertThat(bob.getByRole(AriaRole.STATUS)).containsText("2 playing");
            assertThat(score(ada, "Ada")).isPositive().isGreaterThanOrEqualTo(score);

            // A client that only watches does not keep the loop running.
            until(() -> room.connectionState() == ConnectionState.CONNECTED && !world.others().isEmpty());
            ada.navigate("about:blank");
            bob.navigate("about:blank");
            until(() -> world.others().isEmpty());
        }
    }

    private Page join(SyncProcess game, String name, Browser.NewContextOptions options) {
        Page page = browser.blank(options);
        // Without a graphics processor, three pages at 60 frames per second would occupy the machine.
        page.addInitScript("window.requestAnimationFrame = (draw) => setTimeout(draw, 100)");
        page.navigate(game.url() + "/?room=meadow");
        page.getByLabel("Your name").fill(name);
        page.getByLabel("Your name").press("Enter");
        assertThat(page.getByRole(AriaRole.STATUS)).containsText("playing");
        return page;
    }

    private static String idOf(Page page) {
        return (String) page.evaluate("sessionStorage.getItem('player')");
    }

    private static void touch(CDPSession session, String type, String points) {
        session.send("Input.dispatchTouchEvent",
                JsonParser.parseString("{type:" + type + ",touchPoints:[" + points + "]}").getAsJsonObject());
    }

    private static Locator row(Page page, String name) {
        return page.getByRole(AriaRole.LISTITEM).filter(new Locator.FilterOptions().setHasText(name));
    }

    private static int score(Page page, String name) {
        return Integer.parseInt(row(page, name).locator("b").textContent());
    }

    private static void screenshot(Page page, String name) {
        page.screenshot(new Page.ScreenshotOptions()
                .setPath(TestBrowser.output().resolve("screenshots").resolve("game-" + name + ".png")));
    }

    private JsonObject latest() {
        return (JsonObject) world.others().getFirst().value();
    }

    private JsonObject player(String id) throws Exception {
        return latest().array("players").values().stream().map(JsonObject.class::cast)
                .filter(player -> JsonValue.of(id).equals(player.get("id"))).findFirst().orElseThrow();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(90)).pollInSameThread().pollInterval(Duration.ofMillis(50))
                .ignoreException(NoSuchElementException.class).until(condition);
    }
}
