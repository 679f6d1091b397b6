package dev.thalweg.e2e.editors;

import static dev.thalweg.e2e.editors.EditorUser.eventually;
import static dev.thalweg.e2e.editors.EditorUser.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.BrowserControl;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.internal.markup.Boundaries;
import dev.thalweg.richtext.internal.markup.ColumnFormat;
import dev.thalweg.richtext.internal.markup.EditHistory;
import dev.thalweg.richtext.internal.markup.KeptMarkup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Writing in {@code thalweg-editor}, beside a colleague's editor in the same page. Each subclass has another engine. */
@Tag("interop")
abstract class EditorScenarios {
    private static final String TOOLS = "subscript superscript color highlight | outdent indent rule | picture-text picture-width"
            + " | merge-cells split-cell fullscreen | undo style link align table";
    private static final String SHORT = "<p>Quiet motor</p><p>Steel housing</p>";
    private static final String PICTURE = "<img src=\"data:image/gif;base64,R0lGODlhAwABAIAAAEaCtAAAACwAAAAAAwABAAACAoQLADs=\""
            + " alt=\"%s\" width=\"120\" height=\"40\">";
    private static final String GONE = "What you selected has been deleted or changed meanwhile, so nothing was done.";

    private static EditorBackend backend;

    private SharedDocument<SharedString> document;
    private EditorUser ada;

    abstract BrowserControl browser();

    @BeforeAll
    static void startService() throws Exception {
        backend = EditorBackend.start();
    }

    @AfterAll
    static void stopService() throws Exception {
        if (backend != null) {
            backend.stop();
        }
    }

    @AfterEach
    void leave() {
        if (ada != null) {
            assertThat(ada.execute(
                    "[container, colleague.container].forEach(each => each.close({ discard: true })); return errors"))
                    .isEmpty();
        }
    }

    @Test
    void aUserWritesFormatsLinksAndMovesText() throws Exception {
        open("<p></p>", null);
        ada.click("element.dom");
        ada.type("# pump\nsee invoices.zip readme.md example.org www.example.pl ok\n- hose\n");
        ada.press("Control+b");
        ada.type("lid");
        String link = "<a href=\"https://%1$s\">%1$s</a>";
        String start = "<h1>pump</h1><p>see invoices.zip readme.md " + link.formatted("example.org") + " "
                + link.formatted("www.example.pl") + " ok</p>";
        awaitHtml(start + "<ul><li><p>hose</p></li><li><p><strong>lid</strong></p></li></ul>");
        ada.select("hose");
        ada.clickTool("Link");
        ada.type("parts.zip");
        ada.clickItem("Save");
        ada.select("ee");
        ada.press("Control+x");
        ada.caretBehind("lid");
        ada.clickTool("Table");
        ada.clickItem("Insert table");
        ada.press("Tab", "Control+v");
        eventually(() -> assertThat(html())
                .startsWith(start.replace("see", "s") + "<ul><li><p><a href=\"parts.zip\">hose</a>")
                .contains("</th><th><p>ee</p></th>"));
    }

    @Test
    void homeLeadsToTheStartOfALineThatBeginsWithACaret() throws Exception {
        open(SHORT, null);
        ada.click("colleague.dom.lastChild");
        ada.press("Home");
        ada.sees("element.dom.lastChild.firstChild.className?.includes('thalweg-caret')", true);
        ada.click("element.dom.lastChild");
        ada.press("Home");
        ada.type("xy");
        awaitHtml("<p>Quiet motor</p><p>xySteel housing</p>");

        ada.execute("colleague.dom.editor.commands.setTextSelection(14)");
        ada.sees("element.dom.lastChild.firstChild.className?.includes('thalweg-caret')", true);
        ada.press("End", "Home", "Enter");
        awaitHtml("<p>Quiet motor</p><p></p><p>xySteel housing</p>");
        ada.press("End", "Shift+Home");
        ada.type("z");
        awaitHtml("<p>Quiet motor</p><p></p><p>z</p>");
    }

    @Test
    void eachPopupFitsItsContentAndTheWindow() throws Exception {
        open("<p>Quiet motor</p>" + PICTURE.formatted("Front") + "<table><tr><td>Weight</td></tr></table>", TOOLS);
        for (String tool : List.of("Style", "Alignment", "Text colour", "Highlight", "Link", "Table",
                "Picture width")) {
            if (tool.equals("Picture width")) {
                ada.click("element.dom.querySelector('img[alt]')");
            } else {
                ada.select("Weight");
            }
            ada.clickTool(tool);
            ada.sees("$('.thalweg-editor-popup:popover-open') !== null", true);
            inspect(tool);
            ada.press("Escape");
        }
        ada.select("motor");
        ada.sees("$('.thalweg-bubble:popover-open') !== null", true);
        inspect("bubble");

        ada.execute("window.escapes = 0; addEventListener('keydown', ({ key }) => window.escapes += key === 'Escape')");
        ada.press("Alt+F10", "Escape");
        ada.sees("[document.activeElement === element.dom, escapes]", "true,0");
    }

    @Test
    void aPopupDoesNothingIfItsTargetIsGone() throws Exception {
        open("<table><tr><td>Pump</td></tr><tr><td>Hose</td></tr><tr><td>Valve</td></tr><tr><td>Lid</td></tr></table>"
                + PICTURE.formatted("Front") + PICTURE.formatted("Back") + "<p>See the manual.</p>", TOOLS);
        ada.caretBehind("Hose");
        ada.clickTool("Table");
        colleague("behind('Hose').deleteRow()");
        ada.sees("element.dom.querySelectorAll('tr').length", 3);
        ada.clickItem("Delete row");
        ada.sees("$('.thalweg-editor-bar > [role=alert]').textContent", GONE);

        ada.click("$('[aria-label=Dismiss]')");
        ada.click("textNode('Valve').parentNode");
        ada.sees("element.dom.editor.state.selection.$from.parent.textContent", "Valve");
        ada.clickTool("Table");
        colleague("behind('Valve').insertContent('s').addRowBefore()");
        colleague("behind('Pump').deleteRow()");
        ada.sees("element.dom.querySelector('table').textContent", "ValvesLid");
        ada.clickItem("Delete row");
        ada.sees(
                "[...element.querySelectorAll('tr, .thalweg-editor-bar > [role=alert]')].map((each) => each.textContent)",
                ",,Lid");

        ada.click("element.dom.querySelector('[alt=Front]')");
        ada.sees("element.dom.editor.state.selection.node?.attrs.alt", "Front");
        ada.clickTool("Alternative text");
        ada.type("the");
        ada.sees("colleague.dom.querySelectorAll('tr').length", 2);
        colleague(
                "behind('Lid').setNodeSelection(colleague.dom.editor.view.posAtDOM(colleague.dom.querySelector('[alt=Front]'), 0)).deleteSelection()");
        ada.sees("[...element.dom.querySelectorAll('img[src]')].map(({ alt }) => alt)", "Back");
        ada.sees("$('[role=dialog] [role=alert]').textContent", GONE);
        ada.type(" pump\n");
        ada.sees("$('[role=dialog] input').value", "the pump");
        ada.press("Escape");

        ada.select("manual");
        ada.press("Control+k");
        colleague("behind('manual').deleteRange({ from: end('See the '), to: end('manual') })");
        ada.sees("element.dom.lastChild.textContent", "See the .");
        ada.type("example.org\n");
        ada.sees("$('[role=dialog] input').value", "example.org");
        ada.execute("await container.synced()");
        eventually(() -> assertThat(html()).endsWith(PICTURE.formatted("Back") + "</p><p>See the .</p>")
                .containsOnlyOnce("<img"));
    }

    @Test
    void allTextIsReadableAndKeepsItsStoredColours() throws Exception {
        open("""
                <table><tr style="background-color: #036; color: white"><th>Size</th><th><b>Price</b> <mark>now</mark></th></tr></table>
                <p><span style="color: black">black</span> <span style="color: orange">orange</span> <mark>marked</mark>
                <span style="background-color: navy">navy</span> <a href="/pump"><span style="background-color: mediumblue">link</span></a>
                <span style="color: rgba(0, 0, 0, 0.1)">clear</span> <span style="color: firebrick">red</span>
                <span style="color: snow"><mark style="background-color: #fff3a3">pale</mark></span>
                <mark style="background-color: pink">pink</mark> <span style="font-size: 0px">tiny</span></p>""",
                TOOLS);
        String before = html();
        ada.execute("colleague.remove()");
        inspect("colours-light");
        ada.sees("getComputedStyle(textNode('red').parentNode).color", "rgb(178, 34, 34)");
        ada.sees("textNode('tiny').parentNode.offsetWidth > 10", true);
        ada.execute("document.documentElement.style.colorScheme = 'dark'");
        inspect("colours-dark");
        ada.select("black");
        ada.type("dark");
        ada.execute("document.documentElement.style.colorScheme = 'light'");
        ada.select("Size");
        ada.type("kind");
        ada.press("Control+a", "Control+x", "Control+v");
        ada.execute("await container.synced()");
        awaitHtml(before.replace(">black", ">dark").replace("Size", "kind"));
    }

    @Test
    void aPasteStaysReadableAndKeepsItsNumbers() throws Exception {
        open("<p></p>", null);
        String span = "<span style=\"%s\">%s</span>";
        String kept = span.formatted("color: orange", "Orange")
                + span.formatted("color: white; background-color: navy", "Navy");
        paste("<table><tr><td style='background:#2F5496'><p>" + span.formatted("color:white", "Model")
                + "</p></td><td bgcolor=black>" + span.formatted("color:yellow", "Price")
                + "</td><td style='background:#D9E2F3'>" + span.formatted("color:red", "Red") + "</td></tr></table><p>"
                + kept
                + "</p><p style='color:white'>" + span.formatted("background-color:navy", "Tag") + "</p>",
                "<table><tr><td><p>Model</p></td><td><p>Price</p></td><td><p>" + span.formatted("color: red", "Red")
                        + "</p></td></tr></table><p>" + kept + "</p><p>"
                        + span.formatted("color: white; background-color: navy", "Tag") + "</p>");

        String item = "<li><p>x</p></li>";
        paste(wordItems(0, "c)", "d)") + wordItems(1, "VII.") + wordItems(2, "i.", "j.") + wordItems(3, "(v)", "(vi)")
                + wordItems(4, "1.", "5.", "bb)"),
                "<ol start=\"3\" type=\"a\">" + item + item + "</ol><ol start=\"7\" type=\"I\">" + item
                        + "</ol><ol start=\"9\" type=\"a\">" + item + item + "</ol><ol start=\"5\" type=\"i\">" + item
                        + item
                        + "</ol><ol>" + item + "</ol><ol start=\"5\">" + item + "</ol><p>bb) x</p>");
        ada.sees("[...colleague.dom.querySelectorAll('ol')].map((each) => getComputedStyle(each).listStyleType)",
                "lower-alpha,upper-roman,lower-alpha,lower-roman,decimal,decimal");
    }

    @Test
    void aPasteLosesOnlyTheFontThatABrowserHasAdded() throws Exception {
        open("<p></p>", null);
        String font = "font-family: Georgia; font-size: 19px";
        String copied = "<span style=\"color: navy; " + font + "; -webkit-text-stroke-width: 0px\">quiet</span>";
        String chosen = "<span style=\"" + font + "\">motor</span>";
        paste(copied + chosen, "<p><span style=\"color: navy\">quiet</span>" + chosen + "</p>");
        paste("<b id=docs-internal-guid-1 style='font-weight: normal'>" + copied + "</b>",
                "<p><span style=\"color: navy; " + font + "\">quiet</span></p>");
    }

    @Test
    void aPastedLinkKeepsItsAddressIfItsLabelLooksLikeAnother() throws Exception {
        open("<p></p>", null);
        String link = "<a href=\"https://example.com/page?id=7\">%s</a>";
        paste("<p>" + link.formatted("example.com") + " and example.org</p>", "<p>" + link.formatted("example.com")
                + " and <a href=\"https://example.org\">example.org</a></p>");
        ada.select("and");
        ada.execute("element.dom.editor.view.pasteHTML(" + json(link.formatted("example.com")) + ")");
        eventually(() -> assertThat(html()).contains(link.formatted("and")));
    }

    @Test
    void aPasteKeepsItsFormatsUnderThePolicyOfTheManual() throws Exception {
        open("<p></p>", null);
        String manual = Files.readString(Path.of("../docs/reference/document-element.md"));
        String policy = Pattern.compile("`([a-z]+-src[^`]*)`").matcher(manual).results().map(each -> each.group(1))
                .collect(Collectors.joining("; "));
        assertThat(policy).startsWith("default-src 'self'");
        // The driver evaluates scripts, and the service has a port of its own.
        ada.execute(
                "document.head.append(Object.assign(document.createElement('meta'), { httpEquiv: 'Content-Security-Policy',"
                        + " content: " + json(policy + "; script-src 'unsafe-eval'; connect-src *") + " }))");
        paste("<b style='font-weight:normal'><p><span style='font-weight:400'>Quiet </span>"
                + "<span style='font-weight:700'>motor</span><span style='display:none'> at cost</span></p></b>",
                "<p>Quiet <strong>motor</strong></p>");
    }

    @Test
    void aNewLabelIsLinkedAsAWhole() throws Exception {
        String column = "<p><a class=btn href=/order>Order now</a></p><p>See <a href=/terms>terms</a>, too.</p>";
        open(column, null);
        Column kept = new Column(column);
        ada.select("Order now");
        for (String burst : List.of("buy", " ", "it ", "today")) {
            ada.type(burst);
            kept.follow();
        }
        ada.select("terms");
        for (String burst : List.of("our ", "rules ", " ", "here")) {
            ada.type(burst);
            kept.follow();
        }
        ada.caretBehind("today");
        ada.type(" or later");
        assertThat(kept.follow()).isEqualTo("<p><a class=btn href=/order>buy it today</a> or later</p>"
                + "<p>See <a href=/terms>our rules</a> here, too.</p>");
    }

    @Test
    void theDefaultColourAndLeftReachTheColumn() throws Exception {
        String column = "<p style=color:red>Closed</p><div align=center><p>Open</p></div>";
        open(column, TOOLS);
        Column kept = new Column(column);
        ada.select("Closed");
        ada.clickTool("Text colour");
        ada.clickItem("Default colour");
        ada.caretBehind("Open");
        ada.clickTool("Alignment");
        ada.clickItem("Left");
        assertThat(kept.follow())
                .isEqualTo("<p>Closed</p><div align=center><p style=\"text-align: start\">Open</p></div>");
    }

    @Test
    void wordsThatAreTypedForADeletedOfferReplaceIt() throws Exception {
        open("<p>Pay within 30 days.</p>", null);
        ada.execute("colleague.suggestions.suggesting = true");
        colleague("behind('30').insertContentAt({ from: end('within '), to: end('30') }, '45')");
        ada.sees("element.dom.textContent.includes('45')", true);
        ada.caretBehind("45");
        ada.press("Backspace", "Backspace");
        ada.type("60");
        ada.sees("colleague.suggestions.list().map(({ deleted, inserted }) => [deleted, inserted])", "30,60");
        awaitHtml("<p>Pay within 30 days.</p>");
        ada.execute("element.suggestions.acceptAll()");
        awaitHtml("<p>Pay within 60 days.</p>");
    }

    @Test
    void aReloadKeepsTheUsersOwnChoiceToSuggest() throws Exception {
        open(SHORT, null);
        String checkbox = "$('.thalweg-suggesting input')";
        ada.execute("element.suggestions.suggesting = true");
        load("Ada");
        ada.sees(checkbox + "?.checked", false);
        ada.click(checkbox);
        load("Eve");
        ada.sees(checkbox + "?.checked", false);
        load("Ada");
        ada.sees("[" + checkbox + "?.checked, element.suggestions.suggesting]", "true,true");
        ada.click(checkbox);
        load("Ada");
        ada.sees(checkbox + "?.checked", false);
    }

    /** A column with kept markup, which gets the edits of the text. */
    private final class Column {
        private final KeptMarkup markup = new KeptMarkup(ColumnFormat.forKeptMarkup());
        private String value;
        private String export = column();

        Column(String value) {
            this.value = value;
        }

        /** Applies the edits since the last call as one burst, and returns the value. */
        String follow() {
            ada.execute("await container.synced()");
            int sequenceNumber = Integer.parseInt(ada.execute("return container.sequenceNumber"));
            eventually(() -> assertThat(document.sequenceNumber()).isGreaterThanOrEqualTo(sequenceNumber));
            String after = column();
            value = markup.apply(value, export, after, Boundaries.NONE, EditHistory.EMPTY).column();
            export = after;
            return value;
        }
    }

    private static String wordItems(int list, String... signs) {
        return String.join("", Stream.of(signs).map(sign -> "<p style='mso-list:l" + list
                + " level1 lfo1'><span style='mso-list:Ignore'>" + sign + " </span>x</p>").toList());
    }

    private void paste(String pasted, String expected) {
        ada.execute("const { editor } = element.dom; editor.chain().selectAll().deleteSelection().run();"
                + " editor.view.pasteHTML(" + json(pasted) + ")");
        awaitHtml(expected);
    }

    @Test
    void theApplicationChoosesTheButtons() throws Exception {
        open(SHORT, null);
        String labels = "[...element.querySelectorAll('[role=toolbar] > div')].map((group) =>"
                + " [...group.children].map((each) => each.ariaLabel.split(':')[0])).join('|')";
        ada.sees(labels,
                "Undo,Redo|Style|Bold,Italic,Underline,Strikethrough,Link,Clear formatting|Bulleted list,Numbered list,"
                        + "Decrease level,Increase level,Quote,Alignment|Picture,Alternative text,Table");
        ada.execute("element.style.width = '300px'");
        ada.sees("tool('Table').getBoundingClientRect().right < element.getBoundingClientRect().right", true);
        inspect("narrow");

        ada.execute("console.error = (message) => window.logged = message; window.before = element.dom;"
                + " element.setAttribute('tools', '| italic blod|rule italic | |')");
        ada.sees(labels, "Italic|Horizontal rule");
        assertThat(ada.execute("return [logged, before === element.dom]"))
                .contains("unknown names blod", "bold", "fullscreen").endsWith("true");
        ada.execute("element.tools = ''");
        ada.sees("element.querySelector('.thalweg-editor-bar').offsetHeight", 0);
        ada.select("motor");
        ada.press("Control+b", "Control+k");
        ada.type("/motor\n");
        awaitHtml("<p>Quiet <a href=\"/motor\"><strong>motor</strong></a></p><p>Steel housing</p>");
    }

    @Test
    void fullScreenEndsWithEscapeOrWhenTheFocusLeaves() throws Exception {
        open(SHORT, TOOLS);
        String state = "[element.offsetHeight === innerHeight, tool('Full screen').ariaPressed]";
        ada.execute("$('main').style.transform = 'scale(1)'");
        ada.caretBehind("motor");
        ada.pressTool("Full screen");
        ada.sees(state, "true,true");
        ada.type("s");
        ada.clickTool("Style");
        inspect("full-screen");
        ada.press("Escape");
        ada.sees(state, "true,true");
        ada.press("Escape");
        ada.sees(state, "false,false");
        ada.type("!");
        awaitHtml("<p>Quiet motors!</p><p>Steel housing</p>");
        ada.clickTool("Full screen");
        ada.sees(state, "true,true");
        ada.press("Tab");
        ada.sees(state, "false,false");
    }

    /**
     * A use of a tool in a column with markup of its own. The colleague types "!" behind "mo" or "mot".
     *
     * @param result a part of the HTML afterwards, both in the text and in the column
     */
    record Use(String tool, String column, Consumer<EditorUser> prepare, List<String> keys, String result) {
        @Override
        public String toString() {
            return tool;
        }
    }

    static Stream<Use> uses() {
        String words = "<p class=\"own\">Quiet motor</p><p>End</p>";
        String table = "<table class=\"own\"><tr>%s</tr><tr><td>9</td><td>kg</td></tr></table><p>End</p>";
        Consumer<EditorUser> select = user -> user.select("motor");
        return Stream.of(new Use("Subscript", words, select, List.of(), "<sub>motor</sub>"),
                new Use("Superscript", words.replace("motor", "<sub>motor</sub>"), select, List.of(),
                        "Quiet <sup>motor</sup>"),
                new Use("Text colour", words, select, List.of("ArrowDown", "Enter"), "color: #b3261e\">motor</span>"),
                new Use("Text colour", words.replace("motor", "<span style=\"color: red\">motor</span>"), select,
                        List.of("End", "Enter"), "Quiet motor"),
                new Use("Highlight", words, select, List.of("Enter"), "background-color: #fff3a3\">motor</mark>"),
                new Use("Increase indent", words, select, List.of(), "padding-inline-start: 3em\">Quiet motor"),
                new Use("Decrease indent", words.replace("own", "own ql-indent-2"), select, List.of(), "ql-indent-1"),
                new Use("Horizontal rule", words, select, List.of(), "motor</p><hr><p>End"),
                new Use("Picture width", words + PICTURE.formatted("Pump"),
                        user -> user.click("element.dom.querySelector('img[alt]')"),
                        List.of("5", "0", "%", "Enter"), "width=\"50%\">"),
                new Use("Merge cells", table.formatted("<td>Quiet</td><td>motor</td>"), user -> {
                    user.caretBehind("Quiet");
                    user.press("Shift+ArrowRight");
                }, List.of(), "colspan=\"2\""),
                new Use("Merge cells", table.formatted("<td>Quiet</td><td>motor</td>"), user -> {
                    user.caretBehind("motor");
                    user.press("Shift+ArrowDown");
                }, List.of(), "rowspan=\"2\""),
                new Use("Split cell", table.formatted("<td colspan=\"2\">motor</td>"), select, List.of(),
                        "</td><td></td>"));
    }

    @ParameterizedTest
    @MethodSource("uses")
    void aToolWorksWithUndoKeptMarkupSuggestionsAndAColleague(Use use) throws Exception {
        open(use.column(), TOOLS);
        String before = html();
        String exported = column();
        apply(use);
        eventually(() -> assertThat(html().replace("<p></p>", "")).contains(use.result()));
        String after = html();
        KeptMarkup markup = new KeptMarkup(ColumnFormat.forKeptMarkup());
        assertThat(markup.apply(use.column(), exported, column(), markup.check(use.column(), exported),
                EditHistory.EMPTY).column()
                .replaceAll("\n|<p>(?:<br>|&nbsp;)?</p>", "").replace("<td><br></td>", "<td></td>"))
                .contains(use.result(), "own");
        ada.press("Control+z");
        awaitHtml(before);

        ada.execute("element.suggestions.suggesting = true");
        for (String decision : List.of("declineAll", "acceptAll")) {
            apply(use);
            ada.sees("colleague.suggestions.list().length > 0", true);
            // Formats and words arrive in two batches, and the service rejects a decision between them.
            ada.sees("JSON.stringify(colleague.suggestions.list()) === JSON.stringify(element.suggestions.list())",
                    true);
            awaitHtml(before);
            ada.execute("colleague.suggestions." + decision + "()");
            ada.sees("element.suggestions.list().length", 0);
            awaitHtml(decision.equals("acceptAll") ? after : before);
        }

        leave();
        open(use.column(), TOOLS);
        ada.execute("colleague.container.disconnect()");
        colleague("behind('mot').insertContent('!')");
        apply(use);
        awaitHtml(after);
        ada.execute("colleague.container.connect()");
        eventually(() -> assertThat(html()).contains("!"));
        assertThat(html().replaceAll("<[^>]*>", "")).contains("mot!or");
        ada.sees("JSON.stringify(element.dom.editor.getJSON()) === JSON.stringify(colleague.dom.editor.getJSON())",
                true);
        // The colleague's letter may lack the format, which divides the word's mark.
        assertThat(html().replaceAll("</(?:sub|sup|span|mark)>(?:<[^>]*>)?!(?:</[^>]*>)?<[^>]*>|<span[^>]*>!</span>|!",
                "")).isEqualTo(after);
    }

    private void apply(Use use) {
        use.prepare().accept(ada);
        ada.pressTool(use.tool());
        use.keys().forEach(ada::press);
    }

    /** @param tools null for the default ones */
    void open(String html, String tools) throws Exception {
        String id = UUID.randomUUID().toString();
        document = backend.create(id, html);
        document.synced().join();
        load("Ada", tools);
    }

    private void load(String user) throws Exception {
        leave();
        load(user, null);
    }

    private void load(String user, String tools) throws Exception {
        String id = document.id();
        browser().open(backend.pages().address("/editor.html"));
        ada = new EditorUser(browser());
        ada.sees("'render' in window", true);
        ada.execute("render(''); element.tools = " + json(tools) + "; await startBoth("
                + json(Map.of("url", backend.service().address(), "id", id, "tokens",
                        List.of(token(id, user), token(id, "Bob"))))
                + ")");
        ada.sees("[element, colleague].every((each) => each.dom.isContentEditable)", true);
    }

    private static String token(String id, String user) {
        return backend.token(id, user, Scopes.ALL);
    }

    /* Keys would take the focus from the first editor. */
    private void colleague(String commands) {
        ada.execute("""
                const end = (words) => colleague.dom.editor.view.posAtDOM(textNode(words, colleague.dom),
                    textNode(words, colleague.dom).data.indexOf(words) + words.length);
                const behind = (words) => colleague.dom.editor.chain().setTextSelection(end(words));
                %s.run()""".formatted(commands));
    }

    private void inspect(String name) throws IOException {
        ada.inspect(getClass().getSimpleName() + "-" + name.replace(' ', '-'));
    }

    private String html() {
        return document.read(body -> RichTexts.toHtml(body.collaborative())).replace("\n", "");
    }

    private String column() {
        return document.read(body -> ColumnFormat.forColumns().format().export(body.collaborative())).stripTrailing();
    }

    private void awaitHtml(String expected) {
        eventually(() -> assertThat(html()).isEqualTo(expected));
    }
}
