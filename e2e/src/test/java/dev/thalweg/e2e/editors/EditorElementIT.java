package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.ForcedColors;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code thalweg-editor} from the npm package. The backend exports what users have written. */
@Tag("interop")
class EditorElementIT {
    private static final String SHORT = "<p>Quiet motor</p><p>Steel housing</p>";
    private static final String LONG = """
            <h2>Garden pump</h2><p style="text-align: center">It lifts <b>4 m<sup>3</sup></b> an hour,
            says <span data-type="mention" data-id="u7" data-label="Grace">@Grace</span>.</p>
            <ul><li>Quiet motor<ol><li>Below 50 dB</li></ol></li><li>Steel housing</li></ul>
            <blockquote><p>See the <a href="https://example.org/manual">manual</a>.</p></blockquote>
            <table><tr><th>Weight</th><th>Cable</th></tr><tr><td>9 kg</td><td>10 m</td></tr></table>
            <pre><code>PUMP-4</code></pre><hr><p>Last words</p>""";
    private static final String PICTURE = "<svg xmlns='http://www.w3.org/2000/svg' width='240' height='80'>"
            + "<rect width='240' height='80' fill='steelblue'/></svg>";

    private static EditorBackend backend;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private final String id = UUID.randomUUID().toString();
    private List<String> scopes = Scopes.ALL;
    private SharedDocument<SharedString> document;
    private Page page;

    @BeforeAll
    static void start() throws Exception {
        backend = EditorBackend.start();
    }

    @AfterAll
    static void stop() throws Exception {
        if (backend != null) {
            backend.stop();
        }
    }

    @Test
    void startsWithoutMovingOrWritingAnything() throws IOException {
        create(LONG);
        String before = html();
        for (int width : new int[] {1280, 360}) {
            page = render("Ada", LONG, width);
            String places = "[...document.querySelectorAll('thalweg-editor, h2, li, td, pre')]"
                    + ".flatMap((each) => ['top', 'left', 'bottom'].map((side) => Math.round(each.getBoundingClientRect()[side])))";
            assertThat(page.getByText("Last words")).isVisible();
            Object rendered = page.evaluate(places);
            start(page);
            assertThat(page.evaluate(places)).as("at %d pixels", width).isEqualTo(rendered);
            assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(width);
            select("motor");
            tool("Bold").focus();
            assertThat(page.evaluate("container.dirty")).isEqualTo(false);
        }
        assertThat(html()).isEqualTo(before);
    }

    @Test
    void showsAndKeepsAllOfTheStandardSchema() {
        open("""
                <p>Start <span data-type="emoji" data-name="sun"></span> <span data-type="inline-math" data-latex="x^2"></span>
                <span data-type="mention" data-id="u7" data-label="Grace">@Grace</span> <mark>marked</mark>
                <span style="color: red">red</span> H<sub>2</sub>O</p><div data-type="block-math" data-latex="y^3"></div>
                <div data-youtube-video><iframe src="https://www.youtube.com/embed/abc"></iframe></div>
                <details open><summary>Care</summary><p>Drain it.</p></details>
                <ul data-type="taskList"><li data-type="taskItem" data-checked="true"><p>Oiled</p></li></ul><p>End</p>""");
        String before = html();
        for (String words : List.of(":sun:", "x^2", "@Grace", "y^3", "embed/abc", "Care", "Drain it.", "Oiled")) {
            assertThat(text(page)).containsText(words);
        }
        assertThat(text(page).locator("iframe")).hasCount(0);
        assertThat(text(page).locator("mark, sub, [style*=color], :checked")).hasCount(4);
        select("End");
        press("ControlOrMeta+a", "ControlOrMeta+x");
        await(html -> !html.contains("Care"));
        press("ControlOrMeta+v");
        awaitHtml(before);
        assertThat(browser.console()).noneMatch(line -> line.contains("left out"));
    }

    @Test
    void saysWhyAnUndoIsImpossible() {
        open(SHORT);
        caretBehind("motor");
        page.keyboard().insertText("bike");
        awaitHtml(SHORT.replace("motor", "motorbike"));
        document.edit(text -> RichTexts.setHtml(text.collaborative(), SHORT));
        assertThat(text(page)).not().containsText("bike");
        press("ControlOrMeta+z");
        assertThat(alert()).containsText("Your last change cannot be undone");
        assertThat(tool("Undo")).isDisabled();
    }

    @Test
    void theToolbarFormatsAndShowsWhatIsActive() {
        open(SHORT);
        assertThat(tool("Undo")).isDisabled();
        select("Quiet");
        for (String name : List.of("Bold", "Italic", "Underline", "Strikethrough")) {
            tool(name).click();
            assertThat(tool(name)).hasAttribute("aria-pressed", "true");
        }
        await(html -> List.of("<strong>", "<em>", "<u>", "<s>").stream().allMatch(html::contains));
        tool("Clear formatting").click();
        choose("Style", "Heading 2");
        choose("Alignment", "Centre");
        assertThat(tool("Style")).hasText("Heading 2");
        select("Steel");
        tool("Quote").click();
        String heading = "<h2 style=\"text-align: center\">Quiet motor</h2>";
        awaitHtml(heading + "<blockquote><p>Steel housing</p></blockquote>");
        tool("Quote").click();
        tool("Bulleted list").click();
        caretBehind("housing");
        page.keyboard().type("\nRustproof");
        tool("Increase level").click();
        tool("Numbered list").click();
        awaitHtml(heading + "<ul><li><p>Steel housing</p><ol><li><p>Rustproof</p></li></ol></li></ul>");
        tool("Decrease level").click();
        String flat = heading + "<ul><li><p>Steel housing</p></li><li><p>Rustproof</p></li></ul>";
        awaitHtml(flat);
        tool("Undo").click();
        await(html -> !html.equals(flat));
        tool("Redo").click();
        awaitHtml(flat);

        select("Quiet");
        choose("Table", "Insert table");
        page.keyboard().type("Weight");
        List.of("Add row below", "Add column after", "Add column after", "Switch header row")
                .forEach(item -> choose("Table", item));
        assertThat(text(page).locator("td")).hasCount(20);
        press("Tab");
        choose("Table", "Delete column");
        await(html -> html.startsWith(heading + "<table>") && html.contains("Weight")
                && html.split("<td", -1).length == 17);
        choose("Table", "Delete row");
        assertThat(text(page).locator("td")).hasCount(12);
        choose("Table", "Delete table");
        awaitHtml(flat);
    }

    @Test
    void aKeyboardReachesEverythingAndSubmitsNoForm() {
        open("<p>Quiet motor</p><table><tr><td>Weight</td></tr></table>");
        page.getByLabel("Name").fill("Pump");
        press("Tab", "End");
        assertThat(tool("Table")).isFocused();
        press("ArrowRight", "ArrowRight", "Tab");
        assertThat(text(page)).isFocused();
        select("Quiet");
        press("Alt+F10");
        assertThat(tool("Redo")).isFocused();
        press("ArrowRight", "ArrowDown", "ArrowDown", "Escape");
        assertThat(tool("Style")).isFocused();
        press("Enter", "ArrowDown", "Enter");
        assertThat(text(page)).isFocused();

        press("ControlOrMeta+k");
        assertThat(page.evaluate("String([...CSS.highlights.get('thalweg-editor-selection')])")).isEqualTo("Quiet");
        page.keyboard().type("javascript:alert(1)\n");
        Locator address = page.getByLabel("Address");
        assertThat(address).hasAccessibleDescription("Enter a web or email address, such as example.org.");
        document.edit(body -> body.insertText(1, "Very "));
        assertThat(text(page)).containsText("Very");
        address.fill("example.org/pump");
        press("Enter");
        await(html -> html.startsWith("<h1>Very <a href=\"https://example.org/pump\">Quiet</a> motor</h1>"));
        caretBehind("Qu");
        press("ControlOrMeta+k");
        assertThat(address).hasValue("https://example.org/pump");
        press("Tab", "Enter");
        caretBehind("Weight");
        press("ControlOrMeta+k");
        page.keyboard().type("jo@example.org\n!");
        await(html -> html.startsWith("<h1>Very Quiet motor</h1>")
                && html.contains("Weight<a href=\"mailto:jo@example.org\">jo@example.org</a>!"));

        press("Escape", "Tab");
        assertThat(page.getByText("Submit")).isFocused();
        assertThat(page.evaluate("[submitted, ...container.initialObjects.fields.keys()].join()")).isEqualTo("0,name");
    }

    @Test
    void picturesGoToTheApplicationAndAFailureLosesNoTyping() throws IOException {
        open(SHORT);
        caretBehind("motor");
        chooseFile("pump.png", "image/png", photo("still.png"));
        assertThat(page.getByLabel("Uploading a picture")).isVisible();
        assertThat(page.locator("thalweg-status")).not().hasText("Saved");
        caretBehind("Quiet");
        page.keyboard().type(" new");
        answer(0, "resolve('/pictures/' + uploads[0].file.name)");
        awaitHtml("<p>Quiet new motor</p><div><img src=\"/pictures/pump.png\"></div><p>Steel housing</p>");
        assertThat(tool("Alternative text")).isDisabled();
        text(page).locator("img[src]").click();
        tool("Alternative text").click();
        page.keyboard().type("A \"blue\" pump\n");
        await(html -> html.contains("alt=\"A &quot;blue&quot; pump\""));
        choose("Table", "Insert table");
        await(html -> html.contains("pump\"></div><table>"));
        choose("Table", "Delete table");

        caretBehind("housing");
        transfer("paste", "");
        page.waitForFunction("uploads.length === 2");
        page.keyboard().type(" and lid");
        answer(1, "reject(new Error('<b>too large</b>'))");
        assertThat(alert()).hasText("paste.png could not be uploaded: <b>too large</b>");
        Axe.findsNothingSerious(page, "a failed upload");
        transfer("drop", "");
        browser.expect("upload must return a relative, http or https URL, was blob:local");
        answer(2, "resolve('blob:local')");
        assertThat(alert()).containsText("drop.png could not be uploaded: Please try again. You may have to log in");
        transfer("paste", "<p>Lid</p><img src='PICTURE'><img src='file:///C:/Temp/clip.png'>");
        assertThat(alert()).containsText("A picture was not in the clipboard");
        answer(3, "resolve('/pictures/' + uploads[3].file.name)");
        await(html -> html.contains("Steel housing and lid") && html.contains("/pictures/image.png")
                && html.split("<img", -1).length == 3);

        page.evaluate("element.upload = undefined");
        assertThat(tool("Picture")).isHidden();
        transfer("drop", "");
        assertThat(alert()).hasText("Pictures cannot be added to this text.");
        alert().getByLabel("Dismiss").click();
        assertThat(alert()).isEmpty();
    }

    @Test
    void theAttributeUploadPostsOnlyToTheOwnOrigin() {
        browser.expect("the attribute upload must be a URL of|status of 401|ERR_FAILED");
        open(SHORT);
        List<String> posted = new ArrayList<>();
        page.route("**/thalweg/csrf", route -> route.fulfill(new Route.FulfillOptions().setBody("{\"_csrf\":\"7\"}")));
        page.route("**/upload", route -> {
            posted.add(route.request().url());
            route.fulfill(new Route.FulfillOptions().setStatus(posted.size() == 1 ? 401 : 201)
                    .setHeaders(Map.of("Location", backend.pages().address("/pictures/posted.png"))));
        });
        page.evaluate("url => element.setAttribute('upload', url)", backend.service().address() + "/upload");
        caretBehind("motor");
        transfer("paste", "");
        answer(0, "reject(new Error('The property wins.'))");
        assertThat(alert()).containsText("The property wins.");
        page.evaluate("element.upload = undefined");
        transfer("paste", "");
        assertThat(alert()).containsText("Please try again.");
        assertThat(posted).isEmpty();

        assertThat(page.evaluate("element.setAttribute('upload', '/upload'), element.upload")).isNull();
        transfer("paste", "");
        assertThat(alert()).containsText("You are no longer logged in.");
        transfer("paste", "");
        await(html -> html.contains("<img src=\"/pictures/posted.png\">"));

        page.route("**/thalweg/csrf", Route::abort);
        transfer("paste", "");
        assertThat(alert()).containsText("There is no connection.");
    }

    @Test
    void pastingKeepsWhatTheSchemaHas() {
        open("<p></p>");
        String item = "<p class=MsoListParagraph style='text-indent:-18pt;mso-list:l%d level%d lfo1'><![if !supportLists]>"
                + "<span style='font-family:Symbol'><span style='mso-list:Ignore'>%s<span>&nbsp; </span></span></span>"
                + "<![endif]>%s<o:p></o:p></p>\n";
        assertPasted(
                "<html xmlns:o='urn:schemas-microsoft-com:office:office'><head><style>p { margin: 0 }</style></head><body>"
                        + "<h1>Parts</h1><p class=MsoNormal><b>Two</b> <span class=msoDel><del>old </del></span>lists<o:p></o:p></p>"
                        + item.formatted(0, 1, "·", "Hose") + item.formatted(0, 2, "o", "Clamp")
                        + item.formatted(0, 1, "·", "Filter")
                        + item.formatted(1, 1, "3.", "Fill")
                        + "<div style='mso-element:comment-list'><p>Too dear</p></div></body></html>",
                "<h1>Parts</h1><p><strong>Two</strong> lists</p><ul><li><p>Hose</p><ul><li><p>Clamp</p></li></ul></li>"
                        + "<li><p>Filter</p></li></ul><ol start=\"3\"><li><p>Fill</p></li></ol>");
        String span = "<span style='color:#000000;background-color:transparent;font-weight:%d;white-space:pre-wrap'>%s</span>";
        assertPasted(
                "<b style='font-weight:normal' id='docs-internal-guid-1'><p dir=ltr>" + span.formatted(400, "Plain ")
                        + span.formatted(700, "bold")
                        + "</p><ul><li dir=ltr><p dir=ltr>One</p></li><ul><li><p>Two</p></li></ul></ul></b>",
                "<p>Plain <strong>bold</strong></p><ul><li><p>One</p><ul><li><p>Two</p></li></ul></li></ul>");
        assertPasted("<p class=lead onclick='steal()'><a class=btn rel=me href='https://example.org/'>Shop</a> "
                + "<a href='javascript:steal()'>now</a> <span style='color: red'>red</span></p><script>steal()</script>"
                + "<img src='/pictures/shop.png' alt=Shop><table><tr><td>Cell</td></tr></table>",
                "<p><a href=\"https://example.org/\">Shop</a> now <span style=\"color: red\">red</span></p>"
                        + "<div><img src=\"/pictures/shop.png\" alt=\"Shop\"></div>"
                        + "<table><tr><td><p>Cell</p></td></tr></table>");
    }

    @Test
    void pastingLeavesOutWhatWordHides() {
        open("<p></p>");
        String anchor = "<a class=msocomanchor href='#_msocom_1'>[AB1]</a>";
        assertPasted("<html><head><style><!-- p.Advice, span.Aside {color:blue; display:none; mso-hide:all;}"
                + " p.MsoNormal {margin:0} --></style></head><body><p class=Advice>Name the period.</p>"
                + "<p class=MsoNormal>Ten<span class=Aside> or 20</span> days<span style='display:none;mso-hide:all'> at least</span>"
                + anchor + " net<span class=MsoCommentReference>" + anchor
                + "<span style='mso-special-character:comment'>&nbsp;</span></span><span hidden>?</span>.</p></body></html>",
                "<p>Ten days net.</p>");
    }

    @Test
    void typedAndPastedSignsStayAsTheyAre() {
        open("<p></p>");
        String signs = "2 * 3 * 4 __init__ **a** _b_ ~~c~~ ==d== `e` ![f](g)";
        text(page).click();
        page.keyboard().type(signs + "\n- Hose");
        awaitHtml("<p>" + signs + "</p><ul><li><p>Hose</p></li></ul>");
        assertPasted("<p>" + signs + " https://example.org/</p>",
                "<p>" + signs + " <a href=\"https://example.org/\">https://example.org/</a></p>");
    }

    @Test
    void typingInALinkKeepsItWhole() {
        String link = "<p><a href=\"/pictures/%s\"%s>%s</a></p>";
        open(link.formatted(1, " target=_blank", "Hose") + link.formatted(2, "", "Clamp")
                + link.formatted(3, " target=_blank rel='noopener noreferrer nofollow'", "Filter") + "<p>Lid</p>");
        for (String start : List.of("Ho", "Cl", "Fi")) {
            caretBehind(start);
            press("x");
        }
        select("Lid");
        press("ControlOrMeta+k");
        page.keyboard().type("lid.html\n");
        awaitHtml(link.formatted(1, " data-target=\"_blank\"", "Hoxse") + link.formatted(2, "", "Clxamp")
                + link.formatted(3, " data-target=\"_blank\" data-rel=\"noopener noreferrer nofollow\"", "Fixlter")
                + "<p><a href=\"lid.html\">Lid</a></p>");

        backend.client().lock(id).join();
        assertReadOnly();
        page.context().route("**/pictures/*", route -> route.fulfill(new Route.FulfillOptions().setBody("Clamps")));
        Page tab = page.context().waitForPage(text(page).getByText("Clxamp")::click);
        assertThat(tab.getByText("Clamps")).isVisible();
        assertThat(tab.evaluate("opener")).isNull();
        assertThat(text(page)).isVisible();
    }

    @Test
    void aFileThatIsNoPictureIsNotUploaded() throws IOException {
        open(SHORT);
        select("motor");
        byte[] heic = photo("phone.heic");
        Map.of("manual.pdf", "application/pdf", "renamed.png", "image/png").forEach((name, type) -> {
            chooseFile(name, type, "%PDF-1.7".getBytes(StandardCharsets.UTF_8));
            assertThat(alert()).hasText(name + ": A picture could not be added.");
        });
        chooseFile("cut.jpg", "image/jpeg", Arrays.copyOf(photo("baseline.jpg"), 4000));
        assertThat(alert()).hasText("cut.jpg could not be uploaded: The file is damaged.");
        Map.of("phone.heic", "image/heic", "phone.svg", "image/svg+xml").forEach((name, type) -> {
            chooseFile(name, type, heic);
            assertThat(alert()).hasText(name + " could not be uploaded: Its format is not accepted.");
        });
        chooseFile("pump.svg", "image/svg+xml", PICTURE.getBytes(StandardCharsets.UTF_8));
        answer(0, "resolve('/pictures/' + uploads[0].file.name)");
        awaitHtml("<p>Quiet motor</p><div><img src=\"/pictures/pump.svg\"></div><p>Steel housing</p>");
    }

    @Test
    void twoUsersWriteCommentAndSuggest() {
        open(SHORT);
        Page ada = page;
        caretBehind("motor");
        ada.keyboard().type(" inside");
        Page bob = page = start(render("Bob", SHORT, 1280));
        select("Steel");
        assertThat(ada.locator(".thalweg-caret-name")).hasText("Bob");
        threadsOf(bob).add("Which alloy?");
        assertThat(text(ada).locator(".thalweg-comment")).hasText("Steel");
        bob.getByLabel("Suggest changes").check();
        select("housing");
        bob.keyboard().type("case");
        select("Quiet");
        tool("Bold").click();
        assertThat(threadsOf(ada).suggestions()).hasCount(2);
        assertThat(text(ada).locator(".thalweg-insertion")).hasText("case");
        awaitHtml("<p>Quiet motor inside</p><p>Steel housing</p>");
        threadsOf(ada).button("Accept all (2)").click();
        awaitHtml("<p><strong>Quiet</strong> motor inside</p><p>Steel case</p>");
    }

    @Test
    void followsALockAReplacedContainerAndLostRights() throws Exception {
        browser.expect("40[13]");
        open(SHORT);
        select("Quiet");
        double top = text(page).boundingBox().y;
        tool("Link").click();
        backend.client().lock(id).join();
        assertReadOnly();
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        assertThat(text(page).boundingBox().y).isEqualTo(top);
        Axe.findsNothingSerious(page, "a locked text");
        backend.client().unlock(id).join();
        assertThat(tool("Bold")).isVisible();

        caretBehind("Steel");
        page.evaluate("window.old = container");
        start(page).evaluate("old.close()");
        page.keyboard().type(" pump");
        awaitHtml("<p>Quiet motor</p><p>Steel pump housing</p>");
        select("pump");
        threadsOf(page).add("Still works");
        assertThat(text(page).locator(".thalweg-comment")).hasText("pump");

        scopes = List.of(Scopes.READ);
        backend.service().revoke("Ada", id);
        assertReadOnly();

        browser.expect("text must name a SharedString of the container, was fields");
        page.waitForConsoleMessage(
                new Page.WaitForConsoleMessageOptions().setPredicate(line -> line.text().contains("was fields")),
                () -> page.evaluate("element.setAttribute('text', 'fields')"));
        page.evaluate("element.text = 'body'");
        assertThat(text(page)).containsText("Steel pump housing");
    }

    @Test
    void isAccessibleInEachLookAndLanguage() throws IOException {
        open(LONG);
        inspect("light");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        inspect("dark");
        page.emulateMedia(new Page.EmulateMediaOptions().setForcedColors(ForcedColors.ACTIVE));
        inspect("forced");
        page.emulateMedia(
                new Page.EmulateMediaOptions().setForcedColors(ForcedColors.NONE).setColorScheme(ColorScheme.LIGHT));
        page.setViewportSize(360, 640);
        inspect("360");

        page.evaluate("document.documentElement.lang = 'de-CH', messages.de.editorQuote = 'Blockzitat'");
        select("Steel");
        assertThat(tool("Fett")).hasAttribute("title", "Fett (Strg+B)");
        assertThat(tool("Blockzitat")).isVisible();
        assertThat(page.evaluate("Object.keys(messages.de).sort()"))
                .isEqualTo(page.evaluate("Object.keys(messages.en).sort()"));
    }

    private void inspect(String look) throws IOException {
        for (Map.Entry<String, String> each : Map.of("Table", "Weight", "Link", "manual").entrySet()) {
            select(each.getValue());
            tool(each.getKey()).click();
            assertThat(page.locator(".thalweg-editor-popup"))
                    .isInViewport(new IsInViewportOptions().setRatio(1));
            String name = "editor-" + look + "-" + each.getKey();
            page.screenshot(
                    new Page.ScreenshotOptions().setPath(TestBrowser.output().resolve("screenshots/" + name + ".png")));
            // With forced colours, axe compares those of the stylesheet with those of the system.
            if (!look.equals("forced")) {
                Axe.findsNothingSerious(page, name, "target-size");
            }
            press("Escape");
        }
    }

    private void assertReadOnly() {
        assertThat(page.locator("thalweg-editor").getByText("Read-only")).isVisible();
        assertThat(page.getByRole(AriaRole.TOOLBAR, new Page.GetByRoleOptions().setName("Formatting"))).hasCount(0);
        assertThat(text(page)).hasAttribute("contenteditable", "false");
        assertThat(text(page)).hasAttribute("aria-readonly", "true");
    }

    private void assertPasted(String pasted, String expected) {
        text(page).press("ControlOrMeta+a");
        press("Delete");
        transfer("paste", pasted);
        awaitHtml(expected);
    }

    private void create(String html) {
        document = backend.create(id, html);
        document.synced().join();
    }

    private void open(String html) {
        create(html);
        page = start(render("Ada", html, 1280));
    }

    private Page render(String user, String html, int width) {
        Page opened = browser.blank(new Browser.NewContextOptions().setViewportSize(width, 720));
        opened.exposeFunction("issueToken", arguments -> backend.token(id, user, scopes));
        opened.route("**/pictures/*",
                route -> route.fulfill(new Route.FulfillOptions().setContentType("image/svg+xml").setBody(PICTURE)));
        opened.navigate(backend.pages().address("/editor.html"));
        opened.evaluate("html => render(html)", html.contains("<iframe") ? "" : html);
        return opened;
    }

    private Page start(Page opened) {
        opened.evaluate("options => start(options)", Map.of("url", backend.service().address(), "id", id));
        text(opened).waitFor();
        return opened;
    }

    private static Locator text(Page opened) {
        return opened.getByRole(AriaRole.TEXTBOX, new Page.GetByRoleOptions().setName("Description").setExact(true));
    }

    /* The name of a menu's button ends with its active item. */
    private Locator tool(String name) {
        return page.locator("thalweg-editor [role=toolbar]")
                .locator("[aria-label='%1$s'], [aria-label^='%1$s: ']".formatted(name));
    }

    private Locator alert() {
        return page.locator(".thalweg-editor-bar > [role=alert]");
    }

    private void choose(String menu, String item) {
        tool(menu).click();
        page.getByRole(AriaRole.MENU).getByText(item).click();
    }

    private static byte[] photo(String name) throws IOException {
        return Files.readAllBytes(Path.of(System.getProperty("thalweg.root"), "e2e/editors/photos", name));
    }

    private void chooseFile(String name, String type, byte[] content) {
        page.waitForFileChooser(tool("Picture")::click).setFiles(new FilePayload(name, type, content));
    }

    private void select(String words) {
        page.evaluate("select", List.of(words, false));
    }

    private void caretBehind(String words) {
        page.evaluate("select", List.of(words, true));
    }

    private void transfer(String type, String html) {
        page.evaluate("transfer", List.of(type, html));
    }

    private void answer(int upload, String call) {
        page.waitForFunction("uploads.length > " + upload);
        page.evaluate("uploads[" + upload + "]." + call);
    }

    private void press(String... keys) {
        List.of(keys).forEach(page.keyboard()::press);
    }

    private String html() {
        return document.read(body -> RichTexts.toHtml(body.collaborative())).replace("\n", "");
    }

    private void awaitHtml(String expected) {
        try {
            page.waitForCondition(() -> html().equals(expected));
        } catch (TimeoutError e) {
            assertThat(html()).isEqualTo(expected);
        }
    }

    private void await(Predicate<String> condition) {
        try {
            page.waitForCondition(() -> condition.test(html()));
        } catch (TimeoutError e) {
            assertThat(html()).matches(condition);
        }
    }
}
