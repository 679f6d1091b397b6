package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Suggestions together with undo, drafts, the history and the checks of the service. */
class SuggestionServiceTest {
    private static final DocumentType<SharedString> TYPE = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE)).undoAll();
    private static final Author BOB = new Author("Bob", "Bob");
    private static final String ORIGINAL = "an oak by the lake here\n";
    private static final String REVISED = "an elm by the **lake** here\n";

    private final InMemoryService service = ThalwegClient.inMemory();
    private final ThalwegClient client = service.client("Ada");
    private final SharedDocument<SharedString> ada = get(
            client.open("page", TYPE, text -> RichTexts.setMarkdown(text.collaborative(), ORIGINAL)));
    private final SharedDocument<SharedString> bob = get(service.client("Bob").open("page", TYPE));

    @AfterEach
    void close() {
        service.close();
    }

    private static <T> T get(CompletableFuture<T> future) {
        return future.copy().orTimeout(1, TimeUnit.MINUTES).join();
    }

    private int point() {
        get(ada.synced());
        get(bob.synced());
        get(service.settled());
        assertThat(contents(bob)).isEqualTo(contents(ada));
        return ada.sequenceNumber();
    }

    private static List<TextEdit> contents(SharedDocument<SharedString> document) {
        return document.read(text -> text.collaborative().contents());
    }

    private static List<String> ids(SharedString text) {
        return Suggestions.list(text).stream().map(Suggestion::id).toList();
    }

    private String markdown() {
        return ada.read(text -> RichTexts.toMarkdown(text.collaborative()));
    }

    private int suggest() {
        bob.edit(text -> RichTexts.setMarkdown(Suggestions.by(BOB, text), REVISED));
        return point();
    }

    @Test
    void aDecisionCanBeUndoneAndRedone() {
        suggest();
        List<TextEdit> pending = contents(ada);
        for (boolean accept : List.of(false, true)) {
            ada.edit(text -> decide(text, accept));
            point();
            List<TextEdit> decided = contents(ada);
            assertThat(markdown()).isEqualTo(accept ? REVISED : ORIGINAL);
            assertThat(ada.undo()).isTrue();
            point();
            assertThat(contents(ada)).isEqualTo(pending);
            assertThat(ada.redo()).isTrue();
            point();
            assertThat(contents(ada)).isEqualTo(decided);
            assertThat(ada.undo()).isTrue();
        }
    }

    /** @param offline whether the second decision is resubmitted after a reconnect, rather than only delayed */
    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true", "false, true"})
    void ofOppositeDecisionsTheFirstCounts(boolean firstAccepts, boolean offline) {
        suggest();
        List<RejectedEdit> rejected = new CopyOnWriteArrayList<>();
        ada.onRejectedEdit(rejected::add);
        if (offline) {
            ada.disconnect();
        } else {
            service.pause(client);
        }
        bob.edit(text -> decide(text, firstAccepts));
        get(bob.synced());
        ada.edit(text -> decide(text, !firstAccepts));
        if (offline) {
            ada.connect();
        } else {
            service.resume(client);
        }
        get(ada.synced().exceptionally(failure -> null));
        point();
        assertThat(rejected).extracting(RejectedEdit::code).containsExactly("suggestion-decided");
        assertThat(markdown()).isEqualTo(firstAccepts ? REVISED : ORIGINAL);
        assertThat(contents(ada).toString()).doesNotContain("$decided", "Bob");
    }

    private void link(String words, String address) {
        bob.edit(text -> {
            int start = text.getText().indexOf(words) + 1;
            JsonObject stored = text.getPropertiesAtPosition(start);
            JsonValue link = JsonObject.of("href", JsonValue.of(address));
            JsonObject changes = JsonObject.of("link", link);
            text.annotateRange(start, start + words.length(), stored.get("$format:link") instanceof JsonObject tag
                    ? changes.with("$format:link", tag.with("after", link)) : changes);
        });
        get(bob.synced());
    }

    /** @param changed the words whose link is changed: those of an insertion, of a format, or of no suggestion */
    @ParameterizedTest
    @CsvSource({"elm, true, 1", "elm, false, 1", "lake, true, 1", "lake, false, 1", "here, true, 0", "here, false, 0"})
    void aDecisionCoversWhatItsAuthorSaw(String changed, boolean offline, int rejections) {
        String revised = "an [elm](/a) **too** by the [lake](/a) here\n";
        bob.edit(text -> RichTexts.setMarkdown(Suggestions.by(BOB, text), revised));
        point();
        List<RejectedEdit> rejected = new CopyOnWriteArrayList<>();
        ada.onRejectedEdit(rejected::add);
        if (offline) {
            ada.disconnect();
        } else {
            service.pause(client);
        }
        ada.edit(text -> decide(text, true));
        link(changed, "/b");
        service.resume(client);
        ada.connect();
        get(ada.synced().exceptionally(failure -> null));
        point();
        assertThat(rejected).hasSize(rejections).allMatch(each -> "suggestion-decided".equals(each.code()));
        assertThat(markdown()).isEqualTo(rejections > 0 ? ORIGINAL : revised.replace("here", "[here](/b)"));
    }

    @Test
    void aRedoDecidesOnWhatItsAuthorSeesNow() {
        suggest();
        ada.edit(text -> decide(text, true));
        assertThat(ada.undo()).isTrue();
        point();
        bob.edit(text -> text.removeText(text.getText().indexOf("elm") + 2, text.getText().indexOf("elm") + 3));
        link("em", "/b");
        point();
        assertThat(ada.redo()).isTrue();
        point();
        assertThat(markdown()).isEqualTo("an [em](/b) by the **lake** here\n");
    }

    @Test
    void aRedoDecidesOnASuggestionThatWasWithdrawnAndMadeAgain() {
        suggest();
        ada.edit(text -> decide(text, true));
        assertThat(ada.undo()).isTrue();
        point();
        assertThat(List.of(bob.undo(), bob.redo())).containsOnly(true);
        point();
        assertThat(ada.redo()).isTrue();
        point();
        assertThat(markdown()).isEqualTo(REVISED);
        assertThat(ada.<List<String>>read(SuggestionServiceTest::ids)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, true", "true, false", "false, false"})
    void theUndoOfARestoreLeavesOneVersionOfAReplacement(boolean accepted, boolean decidedAgain) {
        int suggested = suggest();
        ada.edit(text -> decide(text, accepted));
        point();
        get(client.restore("page", suggested));
        point();
        if (decidedAgain) {
            bob.edit(text -> decide(text, !accepted));
            point();
        }
        List<RejectedEdit> rejected = new CopyOnWriteArrayList<>();
        ada.onRejectedEdit(rejected::add);
        assertThat(ada.undo()).isTrue();
        get(ada.synced().exceptionally(failure -> null));
        point();
        assertThat(rejected).hasSize(decidedAgain ? 1 : 0);
        assertThat(markdown()).isEqualTo(accepted == decidedAgain ? ORIGINAL : REVISED);
        assertThat(contents(ada).toString()).doesNotContain("$decided", "Bob");
    }

    private static void decide(SharedString text, boolean accept) {
        assertThat(accept ? Suggestions.accept(text, ids(text)) : Suggestions.decline(text, ids(text))).isEqualTo(2);
    }

    @Test
    void tokensThatMayOnlySuggestCanSendAllRevisions() {
        Random random = new Random(3);
        RandomDocuments documents = new RandomDocuments(random);
        List<TextEdit> original = documents.contents(4);
        ada.edit(text -> text.collaborative().apply(original));
        point();
        String base = markdown();
        List<String> names = List.of("eve", "kim");
        List<SharedDocument<SharedString>> reviewers = names.stream()
                .map(name -> get(service.client(JsonObject.builder().put("id", name).put("name", name).build(),
                        List.of(Scopes.READ, "part:suggest:text")).open("page", TYPE)))
                .toList();
        for (int i = 0; i < 40; i++) {
            get(service.settled());
            Author author = new Author(names.get(i % 2), names.get(i % 2));
            reviewers.get(i % 2).edit(text -> {
                var view = Suggestions.by(author, text);
                for (int round = random.nextInt(2); round < 2; round++) {
                    RichTexts.setHtml(view, Format.HTML.write(BlockReader.read(Schema.STANDARD,
                            documents.changed(view.contents()))));
                }
                MarkdownAppender appender = RichTexts.append(view, random.nextInt(2) * view.length());
                List.of("**a", "b** c").subList(0, random.nextInt(3)).forEach(appender::write);
                assertThat(appender.finish()).isEmpty();
            });
            // This fails if the service has rejected the edit.
            get(reviewers.get(i % 2).synced());
        }
        point();
        assertThat(markdown()).isEqualTo(base);
        assertThat(ada.read(Suggestions::list)).extracting(each -> each.author().id()).contains("eve", "kim");
    }

    @Test
    void aDraftSuggestsChangesOfTheVersionThatWasRead() {
        try (var draft = get(client.draft("page", TYPE))) {
            bob.edit(text -> text.insertText(1, "See "));
            point();
            draft.edit(text -> RichTexts.setMarkdown(Suggestions.by(new Author("Ada", "Ada"), text), REVISED));
            get(draft.merge());
        }
        point();
        assertThat(markdown()).isEqualTo("See " + ORIGINAL);
        ada.edit(text -> Suggestions.accept(text, ids(text)));
        assertThat(markdown()).isEqualTo("See " + REVISED);
    }

    @Test
    void aRestoreBringsBackTheSuggestionsOfItsPoint() {
        int start = point();
        int suggested = suggest();
        List<TextEdit> pending = contents(ada);
        ada.edit(text -> Suggestions.accept(text, ids(text)));
        point();
        get(client.restore("page", suggested));
        point();
        assertThat(contents(ada)).isEqualTo(pending);
        get(client.restore("page", start));
        point();
        assertThat(ada.read(Suggestions::list)).isEmpty();
        assertThat(markdown()).isEqualTo(ORIGINAL);
    }

    private String changes(int from) {
        return get(RichTextChanges.toHtml(client, "page", from, point(), TYPE, Function.identity()))
                .replaceAll(" (datetime|data-author)=\"[^\"]*\"|</?p>|\n", "").replaceAll(" title=\"(\\w*)\"", " $1");
    }

    @Test
    void theHistoryShowsASuggestionWhenItIsAccepted() {
        int start = point();
        int suggested = suggest();
        bob.edit(text -> text.insertText(text.getLength() - 1, "!"));
        assertThat(changes(start)).isEqualTo("an oak by the lake here<ins Bob>!</ins>");
        ada.edit(text -> Suggestions.accept(text, ids(text)));
        assertThat(List.of(changes(start), changes(suggested)))
                .containsOnly("an <del Ada>oak</del><ins Ada>elm</ins> by"
                        + " the <strong><span data-change=\"formatted\" Ada>lake</span></strong> here<ins Bob>!</ins>");
    }

    @Test
    void theHistoryFollowsTheBaseThroughRandomSuggestionsAndDecisions() {
        Random random = new Random(5);
        int start = point();
        for (int i = 0; i < 150; i++) {
            bob.edit(text -> {
                var target = random.nextInt(3) == 0 ? text.collaborative() : Suggestions.by(BOB, text);
                int position = 1 + random.nextInt(target.length() - 1);
                target.apply(List.of(new TextEdit.Retain(position), new TextEdit.Insert("xy"),
                        new TextEdit.Delete(Math.min(random.nextInt(3), target.length() - 1 - position))));
                List<String> some = ids(text).stream().filter(id -> random.nextInt(4) == 0).toList();
                assertThat(random.nextBoolean() ? Suggestions.accept(text, some) : Suggestions.decline(text, some))
                        .isEqualTo(some.size());
            });
        }
        // A change that the replay had missed would have no author.
        assertThat(Jsoup.parse(changes(start)).select("ins, del")).isNotEmpty().allMatch(each -> each.hasAttr("bob"));
    }

    @Test
    void aViewerCanListButNeitherSuggestNorDecide() {
        suggest();
        SharedDocument<SharedString> eve = get(
                service.client(JsonObject.of("id", JsonValue.of("eve")), List.of(Scopes.READ)).open("page", TYPE));
        get(service.settled());
        assertThat(eve.read(Suggestions::list)).hasSize(2);
        assertThatIllegalStateException().isThrownBy(() -> eve.edit(text -> Suggestions.accept(text, ids(text))));
        assertThatIllegalStateException().isThrownBy(
                () -> eve.edit(text -> RichTexts.setMarkdown(Suggestions.by(new Author("eve", ""), text), "mine")));
    }
}
