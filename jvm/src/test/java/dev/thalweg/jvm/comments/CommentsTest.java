package dev.thalweg.jvm.comments;

import static dev.thalweg.jvm.comments.Page.ADA;
import static dev.thalweg.jvm.comments.Page.BOB;
import static dev.thalweg.jvm.comments.Page.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.Side;
import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TypeScriptSchema;
import dev.thalweg.schema.DocumentType;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Reading and writing threads. */
class CommentsTest {
    private final InMemoryService service = ThalwegClient.inMemory();
    private final SharedDocument<Page> ada = get(
            service.client("Ada").open("page", Page.TYPE, page -> page.write("Pack the tent.", "Buy the 🍎 pie.")));
    private final SharedDocument<Page> bob = get(service.client("Bob").open("page", Page.TYPE));

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void threadsHaveRepliesAndFollowTheirWords() {
        ada.edit(page -> page.comments().add(page.body(), "pie", ADA, "Which?"));
        ada.edit(page -> page.comments().add(page.body(), "the tent", ADA, "Too havy"));
        bob.edit(page -> page.body().insertText(10, "big "));
        assertThat(shown()).containsExactly("the big tent: [Ada Too havy]", "pie: [Ada Which?]");

        CommentThread tent = first();
        bob.edit(page -> page.comments().reply(tent.id(), BOB, "No"));
        ada.edit(page -> page.comments().edit(tent.id(), tent.comments().getFirst().id(), "Too heavy"));
        bob.edit(page -> page.comments().resolve(tent.id(), BOB));
        assertThat(shown()).startsWith("the big tent: [Ada Too heavy, Bob No] resolved by Bob");
        assertThat(first().quote()).isEqualTo("the tent");
        assertThat(first().comments()).extracting(comment -> comment.edited() != null).containsExactly(true, false);

        ada.edit(page -> page.comments().reopen(tent.id()));
        ada.edit(page -> page.comments().delete(tent.id(), tent.comments().getFirst().id()));
        assertThat(shown()).startsWith("the big tent: [Bob No]");
        bob.edit(page -> page.comments().delete(tent.id(), first().comments().getFirst().id()));
        assertThat(shown()).containsExactly("pie: [Ada Which?]");
        assertThat(ada.<Integer>read(page -> page.anchors().intervals().size())).isOne();
        assertThat(ada.<Boolean>read(page -> page.comments().thread(tent.id()).isPresent())).isFalse();
    }

    @Test
    void aPictureHasThreadsButAnEmptyParagraphHasNone() {
        ada.edit(page -> {
            page.write("");
            page.body().insertText(0, "\n");
            page.body().insertMarker(0, 1, JsonObject.builder().put("$block", "image").build());
            page.comments().add(page.body(), 0, 2, ADA, "Old");
        });
        assertThat(first()).extracting(CommentThread::quote, CommentThread::from, CommentThread::to)
                .containsExactly("\uFFFC", 0, 1);
        assertThatThrownBy(() -> ada.edit(page -> page.comments().add(page.body(), page.body().getLength() - 2,
                page.body().getLength(), ADA, "Empty"))).isInstanceOf(IllegalArgumentException.class);
        assertThat(shown()).hasSize(1);
        bob.edit(page -> page.body().removeText(0, 2));
        assertThat(shown()).containsExactly("gone \uFFFC: [Ada Old]");
    }

    @Test
    void wordsAreSearchedWithoutSuggestedInsertionsFirst() {
        JsonObject suggested = JsonObject.of("$insertion",
                JsonObject.builder().put("id", "s1").put("author", "Bob").build());
        ada.edit(page -> {
            page.body().insertText(10, "Pack of a ", suggested);
            page.comments().add(page.body(), "Pack", ADA, "When?");
            page.comments().add(page.body(), "the tent", ADA, "Which?");
            page.comments().add(page.body(), "of a", ADA, "Why?");
        });
        assertThat(shown()).containsExactly("Pack: [Ada When?]", "the Pack of a tent: [Ada Which?]",
                "of a: [Ada Why?]");
    }

    @Test
    void surroundingsThatTheTextHasLostAreNotStoredAgain() {
        ada.edit(page -> page.comments().add(page.body(), "tent", ADA, "Which?"));
        CommentThread tent = first();
        ada.edit(page -> page.comments().reply(tent.id(), ADA, "The red one?"));
        ada.edit(page -> {
            page.body().removeText(1, 6);
            page.comments().reply(tent.id(), ADA, "Or the blue?");
            page.comments().edit(tent.id(), tent.comments().getFirst().id(), "Whose?");
        });
        get(ada.synced());
        assertThat(get(service.client("Cy").<SharedMap, List<String>>read("page",
                DocumentType.of(parts -> parts.object("comments", SharedMap.TYPE)),
                map -> map.keys().stream().map(key -> (JsonObject) map.get(key))
                        .filter(comment -> comment.has("around"))
                        .map(comment -> comment.get("body").toJson()).toList())))
                .containsExactly("\"The red one?\"");
    }

    @Test
    void deletedWordsAreFoundAgainByTheirQuotation() {
        ada.edit(page -> page.comments().add(page.body(), "tent", ADA, "Which?"));
        assertThat(shown()).containsExactly("tent: [Ada Which?]");
        bob.edit(page -> page.body().removeText(0, 16));
        assertThat(shown()).containsExactly("gone tent: [Ada Which?]");
        bob.edit(page -> page.write("Mend the tent.", "Pack the tent."));
        assertThat(shown()).containsExactly("tent: [Ada Which?]");
        assertThat(first().from()).isEqualTo(43);
    }

    @Test
    void aThreadDoesNotMoveToEqualWordsInASimilarLine() {
        for (String label : List.of("", "Weather: ")) {
            SharedDocument<Page> days = get(service.client("Ada").open("days" + label.length(), Page.TYPE, page -> {
                page.write("Friday", label + "sunny", "Saturday", label + "foggy");
                page.comments().add(page.body(), "sunny", ADA, "Sure?");
            }));
            days.edit(page -> {
                int friday = page.comments().threads().getFirst().from();
                page.body().removeText(friday, friday + 5);
                page.body().insertText(friday, "rainy");
                int saturday = page.body().getLength() - 6;
                page.body().removeText(saturday, saturday + 5);
                page.body().insertText(saturday, "sunny");
            });
            get(days.synced());
            assertThat(days.read(Page::shown)).containsExactly("gone sunny: [Ada Sure?]");
        }
    }

    @Test
    void onlyCommentsOfEarlierReleasesHaveTheTextAroundTheirWords() {
        SharedDocument<SharedMap> stored = get(service.client("Ada").open("page",
                DocumentType.of(parts -> parts.object("comments", SharedMap.TYPE))));
        String text = ada.read(page -> page.objects().handle(page.body()).path());
        stored.edit(map -> map.set("old/first", StoredComment.signed(ADA).put("body", "Which?").put("created", 1)
                .put("order", 0).put("text", text).put("quote", "tent").put("before", "\nPack the ")
                .put("after", ".\n").build()));
        get(stored.synced());
        assertThat(shown()).containsExactly("tent: [Ada Which?]");

        bob.edit(page -> page.comments().reply("old", BOB, "Red"));
        bob.edit(page -> page.comments().add(page.body(), "pie", BOB, "Two"));
        bob.edit(page -> page.comments().delete("old", "first"));
        assertThat(shown()).containsExactly("tent: [Bob Red]", "pie: [Bob Two]");
        assertThat(stored.<String>read(map -> map.snapshot().toJson())).contains("Red", "Two")
                .doesNotContain("Pack", "Buy");
    }

    @Test
    void aUserWhoOnlyMovesAnAnchorIsNoAuthor() {
        ada.edit(page -> page.comments().add(page.body(), "tent", ADA, "Which?"));
        shown();
        String id = first().id();
        bob.edit(page -> {
            page.body().enable(WriteOption.INTERVAL_STICKINESS);
            page.anchors().change(id, 6, Side.BEFORE, 13, Side.AFTER);
        });
        assertThat(shown()).containsExactly("the tent: [Ada Which?]");
        assertThat(authors()).containsExactly("Ada");
        bob.edit(page -> page.comments().add(page.body(), "pie", BOB, "Two"));
        shown();
        assertThat(authors()).containsExactly("Bob", "Ada");
    }

    private List<String> authors() {
        return get(service.client("Ada").history("page")).periods().getFirst().users().stream().map(Author::id)
                .toList();
    }

    @Test
    void aReplySurvivesTheConcurrentDeletionOfItsThread() {
        ada.edit(page -> page.comments().add(page.body(), "tent", ADA, "Which?"));
        shown();
        String id = first().id();
        bob.disconnect();
        bob.edit(page -> page.comments().reply(id, BOB, "The red one"));
        ada.edit(page -> page.comments().delete(id));
        bob.connect();
        assertThat(shown()).containsExactly("tent: [Bob The red one]");
    }

    @Test
    void wordsCanSpanBlocksAndBeInATextBehindAHandle() {
        ada.edit(page -> {
            SharedString card = page.objects().create(SharedString.TYPE);
            card.insertText(0, "Pegs");
            page.cards().set("first", page.objects().handle(card).toJson());
            page.comments().add(card, 0, 4, ADA, "How many?");
            page.comments().add(page.body(), "tent.\nBuy", ADA, "Join these");
        });
        assertThat(shown()).containsExactly("tent.\nBuy: [Ada Join these]");
        assertThat(bob.<List<CommentThread>>read(page -> page.comments().threads()))
                .extracting(thread -> thread.quote() + " " + thread.from())
                .containsExactlyInAnyOrder("Pegs 0", "tent.\nBuy 10");
    }

    @Test
    void invalidArgumentsChangeNothing() {
        refused(page -> page.comments().add(page.body(), "the", ADA, "?"), "several times");
        refused(page -> page.comments().add(page.body(), "t.nt", ADA, "?"), "nowhere");
        refused(page -> page.comments().add(page.body(), "", ADA, "?"), "nowhere");
        refused(page -> page.comments().add(page.body(), 15, 17, ADA, "?"), "from 15 to 17");
        refused(page -> page.comments().add(page.body(), 17, 26, ADA, "?"), "whole characters");
        refused(page -> page.comments().add(page.body(), 3, 99, ADA, "?"), "length is 33");
        refused(page -> page.comments().add(page.body(), 99, 3, ADA, "?"), "from 99 to 3");
        refused(page -> page.comments().add(page.body(), "tent", ADA, " "), "blank");
        refused(page -> page.comments().add(page.body(), "tent", ADA, "x".repeat(10_001)), "the limit is 10000");
        refused(page -> page.comments().reply("none", ADA, "?"), "no thread none");
        refused(page -> page.comments().edit("none", "one", "?"), "no comment one");
        assertThat(shown()).isEmpty();
    }

    @Test
    void pagesGetTheCommentsAsAMap() {
        assertThat(TypeScriptSchema.of(Page.TYPE).text()).contains("comments: SharedMap");
    }

    private void refused(Consumer<Page> edit, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> ada.edit(edit)).withMessageContaining(message);
    }

    private CommentThread first() {
        return ada.read(page -> page.comments().threads(page.body()).getFirst());
    }

    private List<String> shown() {
        get(ada.synced());
        get(bob.synced());
        get(service.settled());
        assertThat(ada.read(Page::shown)).isEqualTo(bob.read(Page::shown));
        return bob.read(Page::shown);
    }
}
