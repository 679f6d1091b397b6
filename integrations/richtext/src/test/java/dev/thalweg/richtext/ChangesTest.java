package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.TextEdit;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The changes of a text between two points of the history, as HTML. */
class ChangesTest {
    record Page(SharedString body, SharedMap cards, DocumentObjects objects) {
        static final DocumentType<Page> TYPE = DocumentType.of(parts -> new Page(
                parts.object("body", SharedString.TYPE), parts.object("cards", SharedMap.TYPE), parts.objects()));

        SharedString card(String key) {
            return objects.find(Objects.requireNonNull(Handle.read(cards.get(key))), SharedString.TYPE).orElseThrow();
        }
    }

    private final InMemoryService service = ThalwegClient.inMemory();
    private final ThalwegClient client = service.client("Ada");
    private final SharedDocument<Page> ada = get(client.open("page", Page.TYPE));
    private final SharedDocument<Page> bob = get(service.client("Bob").open("page", Page.TYPE));

    @AfterEach
    void close() {
        service.close();
    }

    /* A sign after the name of an element stands for data-change. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <p>a b c</p> | <p>a x c</p> | <p>a <del>b</del><ins>x</ins> c</p>
            <p>a b</p> | <p>a <b>b</b></p> | <p>a <strong><span ~>b</span></strong></p>
            <p><b>a b</b></p> | <p><b>a</b></p> | <p><strong>a<del> b</del></strong></p>
            <p>a</p> | <h2>a</h2> | <h2 ~>a</h2>
            <p>a</p> | <p>a</p><p>b</p> | <p>a</p><p +><ins>b</ins></p>
            <p>a</p><p>b</p> | <p>b</p> | <p -><del>a</del></p><p>b</p>
            <p>a</p> | <p>a</p><p></p> | <p>a</p><p +><ins>¶</ins></p>
            <p>a</p> | <ul><li>a</li></ul> | <ul><li><p ~>a</p></li></ul>
            <ul><li>a</li><li>b</li></ul> | <ul><li>a</li></ul> | \
            <ul><li><p>a</p></li><li -><p -><del>b</del></p></li></ul>
            <table><tr><td>a</td></tr></table> | <table><tr><td>a</td></tr><tr><td>b</td></tr></table> | \
            <table><tr><td><p>a</p></td></tr><tr +><td +><p +><ins>b</ins></p></td></tr></table>
            <table><tr><td>a</td><td>b</td></tr></table> | <table><tr><td>a</td></tr></table> | \
            <table><tr><td><p>a</p></td><td -><p -><del>b</del></p></td></tr></table>
            <p>a</p><hr> | <p>a</p> | <p>a</p><del><hr></del>
            <p>a</p><hr> | <p>a</p><h2>b</h2> | <p>a</p><del><hr></del><h2 +><ins>b</ins></h2>
            <p>a</p> | <p>a<img src=/i></p> | <p>a<ins><img src="/i"></ins></p>
            <p>a</p><img src=/i> | <p>a</p><img src=/k> | \
            <p>a</p><del><div><img src="/i"></div></del><ins><div><img src="/k"></div></ins>
            <p>a</p><img src=/i> | <p>a</p><img src=/i width=9> | <p>a</p><div ~><div><img src="/i" width="9"></div></div>
            <p>a<img src=/i></p> | <p>a<img src=/k></p> | <p>a<del><img src="/i"></del><ins><img src="/k"></ins></p>
            <p>a <span data-type=mention data-id=u></span></p> | <p>a <span data-type=mention data-id=v></span></p> | \
            <p>a <del><span data-type="mention" data-id="u">@u</span></del>\
            <ins><span data-type="mention" data-id="v">@v</span></ins></p>
            <pre>a b</pre> | <pre>a &lt;</pre> | <pre><code>a <del>b</del><ins>&lt;</ins></code></pre>
            """)
    void showsWhatARevisionHasChanged(String before, String after, String expected) {
        ada.edit(page -> RichTexts.setHtml(page.body().collaborative(), before));
        int from = point();
        bob.edit(page -> RichTexts.setHtml(page.body().collaborative(), after));
        assertThat(brief(html(from, Page::body)).replace(" Bob", "")).isEqualTo(expected);
    }

    @Test
    void showsSplitsAndJoinsOfBlocks() {
        ada.edit(page -> RichTexts.setHtml(page.body().collaborative(), "<p>ab</p><p>c</p>"));
        int from = point();
        ada.edit(page -> page.body().collaborative().apply(List.of(new TextEdit.Retain(2), new TextEdit.Insert("\n"),
                new TextEdit.Insert(Schema.MARKER, Block.PARAGRAPH))));
        point();
        bob.edit(page -> page.body().removeText(5, 7));
        assertThat(brief(html(from, Page::body)))
                .isEqualTo("<p>a<ins Ada>¶</ins></p><p>b<del Bob>¶</del></p><p>c</p>");
    }

    @Test
    void showsAnImageWhoseMarkerOrParagraphHasAnotherTypeNow() {
        ada.edit(page -> RichTexts.setHtml(page.body().collaborative(), "<img src=/i><p>b</p><p>c<img src=/k></p>"));
        int from = point();
        bob.edit(page -> {
            SharedString body = page.body();
            body.removeText(7, 8);
            body.annotateRange(5, 6, (JsonObject) RandomDocuments.json("{'$block':'codeBlock'}"));
            body.removeText(3, 4);
            body.annotateRange(2, 3, (JsonObject) RandomDocuments.json("{'$block':'image','$.src':'/m'}"));
            body.annotateRange(0, 1, (JsonObject) RandomDocuments.json("{'$block':'paragraph','$.src':null}"));
            body.insertText(1, "a");
        });
        assertThat(brief(html(from, Page::body)).replace(" Bob", "")).isEqualTo("""
                <del><div><img src="/i"></div></del><p +><ins>a</ins></p>\
                <p -><del>b</del></p><ins><div><img src="/m"></div></ins>\
                <pre ~><code>c<del><img src="/k"></del></code></pre>""");
    }

    @Test
    void showsOnlyTheNetEffectWithTheTimeOfItsLastEdit() {
        ada.edit(page -> page.body().insertText(0, "one two"));
        int from = point();
        ada.edit(page -> page.body().insertText(3, " and"));
        ada.edit(page -> page.body().annotateRange(0, 3, JsonObject.of("bold", JsonValue.of(true))));
        point();
        ada.undo();
        bob.edit(page -> page.body().replaceText(4, 7, "or"));
        String html = html(from, Page::body);
        assertThat(brief(html)).isEqualTo("<p>one<ins Ada> </ins><ins Bob>or</ins> two</p>");
        Instant time = get(client.changes("page", from, point())).getFirst().time();
        assertThat(Jsoup.parse(html).select("ins").attr("datetime"))
                .isEqualTo(time.truncatedTo(ChronoUnit.SECONDS).toString());
        assertThat(html(point(), Page::body)).isEqualTo("<p>one or two</p>\n");
    }

    @Test
    void escapesTextAndNames() {
        String hostile = "\"><script>&'";
        SharedDocument<Page> eve = get(service.client(
                JsonObject.of("id", JsonValue.of("id" + hostile), "name", JsonValue.of(hostile)), Scopes.ALL)
                .open("page", Page.TYPE));
        eve.edit(page -> {
            page.body().insertMarker(0, 1, Block.PARAGRAPH);
            page.body().insertText(1, hostile, JsonObject.of("link", RandomDocuments.json("{'href':'javascript:1'}")));
        });
        get(eve.synced());
        Element body = Jsoup.parse(html(0, Page::body)).body();
        assertThat(body.getAllElements()).extracting(Element::tagName).containsExactly("body", "p", "ins");
        assertThat(body.text()).isEqualTo(hostile);
        assertThat(body.select("p, ins").eachAttr("title")).containsExactly(hostile, hostile);
        assertThat(body.select("p, ins").eachAttr("data-author")).containsOnly("id" + hostile);
    }

    @Test
    void followsATextBehindAHandleThatMoves() {
        int empty = point();
        ada.edit(page -> {
            for (String key : List.of("first", "other")) {
                SharedString card = page.objects().create(SharedString.TYPE);
                card.insertText(0, key);
                page.cards().set(key, page.objects().handle(card).toJson());
            }
        });
        int created = point();
        bob.edit(page -> {
            page.card("first").insertText(5, " one");
            page.cards().set("copy", Objects.requireNonNull(page.cards().get("first")));
        });
        point();
        ada.edit(page -> page.card("first").insertText(9, "!"));
        ada.edit(page -> page.cards().set("first", Objects.requireNonNull(page.cards().get("other"))));
        ada.edit(page -> page.card("first").insertText(0, "an"));
        assertThat(brief(html(created, page -> page.card("copy"))))
                .isEqualTo("<p>first<ins Bob> one</ins><ins Ada>!</ins></p>");
        assertThat(brief(html(empty, page -> page.card("copy"))))
                .isEqualTo("<p><ins Ada>first</ins><ins Bob> one</ins><ins Ada>!</ins></p>");
    }

    @Test
    void failsForAnInvalidPoint() {
        assertThatThrownBy(() -> get(RichTextChanges.toHtml(client, "page", 0, 999, Page.TYPE, Page::body)))
                .hasMessageContaining("999");
    }

    /* Each user types only the first letter of their name, so every insertion shows who has made it. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void concurrentEditsLeadFromTheEarlierTextToTheLaterOne(int seed) {
        Random random = new Random(seed);
        ada.edit(page -> page.body().insertText(0, "0123456789".repeat(300)));
        int from = point();
        String earlier = ada.read(page -> page.body().getText());
        for (int round = 0; round < 6; round++) {
            bob.disconnect();
            for (int i = 0; i < 40; i++) {
                String letter = i % 2 == 0 ? "A" : "B";
                (i % 2 == 0 ? ada : bob).edit(page -> {
                    SharedString body = page.body();
                    int start = random.nextInt(body.getLength());
                    int count = 1 + random.nextInt(random.nextInt(20) == 0 ? 700 : 8);
                    int end = Math.min(body.getLength(), start + count);
                    switch (random.nextInt(4)) {
                        case 0 -> body.removeText(start, end);
                        case 1 -> body.annotateRange(start, end, JsonObject.of("bold", JsonValue.of(true)));
                        default -> body.insertText(start, letter.repeat(count));
                    }
                });
            }
            bob.connect();
            point();
        }
        Element html = Jsoup.parse(html(from, Page::body)).body();
        assertThat(html.select("ins")).isNotEmpty()
                .allMatch(ins -> ins.text().matches(ins.attr("title").charAt(0) + "+"));
        assertThat(html.select("del, [data-change]").eachAttr("title")).containsOnly("Ada", "Bob");
        assertThat(without(html, "ins")).isEqualTo(earlier);
        assertThat(without(html, "del")).isEqualTo(ada.read(page -> page.body().getText()));
    }

    /* A mixture of two texts can be any sequence of blocks, containers and tables. */
    @Test
    void everyMixtureOfTwoDocumentsCanBeWritten() {
        for (int seed = 0; seed < 200; seed++) {
            RandomDocuments documents = new RandomDocuments(new Random(seed));
            List<TextEdit> earlier = documents.contents(6);
            TrackedText text = new TrackedText(earlier);
            assertThat(RichTextChanges.write(text))
                    .isEqualTo(Format.HTML.write(BlockReader.read(Schema.STANDARD, earlier)));
            text.become(documents.changed(earlier), TrackedText.Stamp.UNKNOWN);
            String html = RichTextChanges.write(text);
            assertThat(Jsoup.parse(html).select("ins, del")).as("seed %s: %s", seed, html)
                    .hasSize(html.split("<ins |<del ", -1).length - 1);
        }
    }

    private static String without(Element html, String tag) {
        Element copy = html.clone();
        copy.select(tag).remove();
        return copy.text();
    }

    private String html(int from, Function<Page, SharedString> text) {
        return get(RichTextChanges.toHtml(client, "page", from, point(), Page.TYPE, text));
    }

    private static String brief(String html) {
        return html.replaceAll(" (datetime|data-author)=\"[^\"]*\"|\n", "").replaceAll(" title=\"(\\w*)\"", " $1")
                .replace("data-change=\"inserted\"", "+").replace("data-change=\"deleted\"", "-")
                .replace("data-change=\"formatted\"", "~");
    }

    private int point() {
        get(ada.synced());
        get(bob.synced());
        get(service.settled());
        return ada.sequenceNumber();
    }

    private static <T> T get(CompletableFuture<T> future) {
        return future.copy().orTimeout(1, TimeUnit.MINUTES).join();
    }
}
