package dev.thalweg.jvm.comments;

import static dev.thalweg.jvm.comments.Page.ADA;
import static dev.thalweg.jvm.comments.Page.BOB;
import static dev.thalweg.jvm.comments.Page.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.Side;
import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What Bob can do with a thread of Ada under {@link Comments#rule}. */
class CommentRuleTest {
    private static final String OTHERS = "You may not edit or delete the comments of others";
    private static final String NAME = "You may only comment with the id 'Bob' and the name 'Bob' of your token";

    private final InMemoryService service = ThalwegClient.inMemory()
            .rule(Comments.rule("comments", id -> true, edit -> edit.userId().equals("moderator")));
    private final List<String> reasons = new CopyOnWriteArrayList<>();
    private SharedDocument<Page> ada;
    private SharedDocument<Page> bob;
    private String thread;
    private String comment;

    @BeforeEach
    void open() {
        ada = watched(get(service.client("Ada").open("page", Page.TYPE, page -> {
            page.write("Pack the tent.", "Buy pegs.");
            thread = page.comments().add(page.body(), "the tent", ADA, "Which?");
            comment = page.comments().thread(thread).orElseThrow().comments().getFirst().id();
        })));
        bob = watched(get(service.client("Bob").open("page", Page.TYPE)));
    }

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void usersWriteEditDeleteAndUndoTheirOwnComments() {
        accepted(page -> page.comments().reply(thread, BOB, "Red"));
        String reply = bob.read(page -> page.comments().thread(thread).orElseThrow().comments().getLast().id());
        accepted(page -> page.comments().edit(thread, reply, "Blue"));
        accepted(page -> page.comments().resolve(thread, BOB));
        accepted(page -> page.comments().delete(thread, reply));
        accepted(page -> page.comments().delete(page.comments().add(page.body(), "pegs", BOB, "Ten")));
        accepted(page -> page.comments().add(page.body(), "pegs", BOB, "Ten"));
        for (int i = 0; i < 3; i++) {
            bob.undo();
        }
        assertThat(settled()).isEmpty();
        assertThat(ada.read(Page::shown)).containsExactly("the tent: [Ada Which?, Bob Blue] resolved by Bob");
        ada.edit(page -> page.comments().reopen(thread));
        assertThat(settled()).isEmpty();
    }

    @Test
    void nobodyWritesUnderAnotherName() {
        rejected(page -> page.comments().reply(thread, ADA, "Red"), NAME);
        rejected(page -> page.comments().reply(thread, new Author("Bob", "Ada"), "Red"), NAME);
        rejected(page -> page.comments().add(page.body(), "pegs", ADA, "Ten"), NAME);
        rejected(page -> page.comments().resolve(thread, ADA), NAME);
    }

    @Test
    void nobodyChangesTheCommentsOfOthers() {
        rejected(page -> page.comments().edit(thread, comment, "Any"), OTHERS);
        rejected(page -> page.comments().delete(thread), OTHERS);
        String key = thread + "/" + comment;
        assertThat(raw(SharedMap::clear)).containsExactly(OTHERS);
        assertThat(raw(map -> map.set(key, asBob(map, key)))).containsExactly(OTHERS);
        assertThat(raw(map -> map.set(thread + "/0",
                asBob(map, key).with("order", JsonValue.of(-1)).with("quote", JsonValue.of("pegs")))))
                .containsExactly("A reply must have the quotation of its thread");
        assertThat(raw(map -> map.set(thread + "/0", asBob(map, key).with("body", JsonValue.of("x".repeat(10_001))))))
                .containsExactly("a comment has 10001 characters, the limit is 10000");
        for (String other : List.of("a/b", "a/b/c", thread)) {
            assertThat(raw(map -> map.set(other, JsonValue.of("text"))))
                    .containsExactly("The comments can only have comments and resolutions");
        }
    }

    @Test
    void anchorsOfOthersCanOnlyBeRestored() {
        rejected(page -> page.anchors().removeIntervalById(thread),
                "You may not delete a thread that has comments of others");
        rejected(page -> move(page, 21, 25), "You may not move the comments of others to other words");
        rejected(page -> move(page, 6, 7), "You may not move the comments of others to other words");

        // Words are dragged, and changed on the way.
        accepted(page -> {
            page.body().insertText(21, "a tent, ");
            move(page, 21, 27);
            page.body().removeText(6, 14);
        });
        assertThat(ada.read(Page::shown)).containsExactly("a tent: [Ada Which?]");
        accepted(page -> move(page, 13, 20));

        ada.edit(page -> page.body().replaceText(12, 21, " one tent "));
        assertThat(settled()).isEmpty();
        accepted(page -> move(page, 13, 21));
        assertThat(ada.read(Page::shown)).containsExactly("one tent: [Ada Which?]");
    }

    @Test
    void anEditOfTheTextDoesNotPermitRemovingTheAnchorOfOthers() {
        rejected(page -> {
            page.body().insertText(1, "Now: ");
            page.anchors().removeIntervalById(thread);
        }, "You may not delete a thread that has comments of others");
    }

    @Test
    void aReplyOfAnEarlierReleaseIsAccepted() {
        assertThat(raw(map -> map.set(thread + "/0", StoredComment.signed(BOB).put("body", "Red").put("created", 1)
                .put("order", 1).put("text", ((JsonObject) Objects.requireNonNull(map.get(thread + "/" + comment)))
                        .get("text") instanceof JsonString text ? text.value() : "")
                .put("quote", "the tent").build()))).isEmpty();
        assertThat(ada.read(Page::shown)).containsExactly("the tent: [Ada Which?, Bob Red]");
    }

    @Test
    void offlineCommentsAreAcceptedAfterConcurrentChanges() {
        bob.disconnect();
        bob.edit(page -> page.comments().reply(thread, BOB, "Red"));
        bob.edit(page -> page.comments().resolve(thread, BOB));
        bob.edit(page -> page.comments().add(page.body(), "pegs", BOB, "Ten"));
        ada.edit(page -> {
            page.comments().delete(thread);
            page.body().removeText(16, 27);
        });
        get(ada.synced());
        bob.connect();
        assertThat(settled()).isEmpty();
        assertThat(ada.read(Page::shown)).containsExactly("the tent: [Bob Red] resolved by Bob",
                "gone pegs: [Bob Ten]");
    }

    @Test
    void aThreadCannotBeDeletedOnceAnotherUserHasReplied() {
        ada.disconnect();
        ada.edit(page -> page.comments().delete(thread));
        bob.edit(page -> page.comments().reply(thread, BOB, "Red"));
        get(bob.synced());
        ada.connect();
        assertThat(settled()).containsExactly("You may not delete a thread that has comments of others");
        assertThat(ada.read(Page::shown)).containsExactly("the tent: [Ada Which?, Bob Red]");
    }

    @Test
    void aTextCanBeRemovedAndPutBackWithTheThreadsOfOthers() {
        ada.edit(page -> {
            SharedString card = page.objects().create(SharedString.TYPE);
            card.insertText(0, "Pegs");
            page.cards().set("first", page.objects().handle(card).toJson());
            page.comments().add(card, "Pegs", ADA, "How many?");
        });
        assertThat(settled()).isEmpty();
        accepted(page -> page.cards().set("second", Objects.requireNonNull(page.cards().get("first"))));
        accepted(page -> page.cards().clear());
        bob.undo();
        assertThat(settled()).isEmpty();
        assertThat(ada.<Integer>read(page -> page.cards().size())).isEqualTo(2);
    }

    @Test
    void aRestoreBringsBackTheAnchorsOfOthersAndKeepsTheirComments() {
        ada.edit(page -> page.body().insertText(10, "big "));
        settled();
        int point = ada.sequenceNumber();
        ada.edit(page -> {
            page.body().removeText(0, 20);
            page.comments().reply(thread, ADA, "None");
            page.comments().add(page.body(), "pegs", ADA, "Ten");
        });
        settled();
        get(service.client("Bob").restore("page", point));
        assertThat(settled()).isEmpty();
        assertThat(bob.read(Page::shown)).containsExactly("the big tent: [Ada Which?, Ada None]", "pegs: [Ada Ten]");

        // The threads can also be restored, but not by everybody.
        assertThatThrownBy(() -> get(service.client("Bob").restore("page", point, List.of("comments"))))
                .hasMessageContaining("others");
        get(service.client("moderator").restore("page", point, List.of("comments")));
        settled();
        assertThat(bob.read(Page::shown)).containsExactly("the big tent: [Ada Which?]");
    }

    @Test
    void onlyModeratorsCreateAndDeleteTheCommentsOfOthers() {
        Consumer<Page> content = page -> {
            page.write("Pegs");
            page.comments().add(page.body(), "Pegs", ADA, "How many?");
        };
        assertThatThrownBy(() -> get(service.client("Bob").open("forged", Page.TYPE, content)))
                .hasMessageContaining("A new document can only have comments with the id 'Bob'");
        ThalwegClient moderator = service.client("moderator");
        get(moderator.open("imported", Page.TYPE, content));

        String version = get(moderator.versions("page")).getFirst().id();
        assertThatThrownBy(() -> get(service.client("Bob").copy("page", version, "copy")))
                .hasMessageContaining("A new document can only have comments");
        get(moderator.copy("page", version, "copy"));
        assertThat(get(service.client("Bob").open("copy", Page.TYPE)).read(Page::shown))
                .containsExactly("the tent: [Ada Which?]");

        get(moderator.open("page", Page.TYPE)).edit(page -> page.comments().delete(thread));
        assertThat(settled()).isEmpty();
        assertThat(ada.read(Page::shown)).isEmpty();
    }

    @Test
    void aRenamedUserEditsEarlierCommentsAndThePartCanBeAdded() {
        ThalwegClient renamed = service.client(JsonObject.builder().put("id", "Ada").put("name", "Ada L").build(),
                Scopes.ALL);
        SharedDocument<Page> later = watched(get(renamed.open("page", Page.TYPE)));
        // An edit before the connection is open would be sent with the new name.
        get(service.settled());
        later.edit(page -> page.comments().edit(thread, comment, "Why?"));
        get(renamed.open("old", DocumentType.of(parts -> parts.object("body", SharedString.TYPE)),
                body -> body.insertText(0, "Pegs")));
        SharedDocument<Page> old = watched(get(service.client("Bob").open("old", Page.TYPE)));
        old.edit(page -> page.comments().add(page.body(), "Pegs", BOB, "Ten"));
        assertThat(settled()).isEmpty();
        assertThat(ada.read(Page::shown)).containsExactly("the tent: [Ada Why?]");
        assertThat(old.read(Page::shown)).containsExactly("Pegs: [Bob Ten]");
    }

    @Test
    void everyMemberOfAThreadHasALimit() {
        JsonObject valid = onDocument(BOB);
        JsonValue large = JsonValue.of("x".repeat(5000));
        JsonObject user = JsonObject.builder().put("id", "Ada").put("name", "Ada").build();
        assertThat(raw(map -> map.set("a/a", valid.with("mentions", JsonArray.of(user))))).isEmpty();
        List<JsonObject> excessive = List.of(valid.with("quote", large), valid.with("around", large),
                valid.with("text", JsonValue.of("/" + "x".repeat(4000))), valid.with("other", large),
                valid.with("x".repeat(5000), JsonValue.of(1)), valid.with("before", large).with("after", large),
                valid.with("created", JsonValue.of(1e30)), valid.with("edited", JsonValue.of(-1e30)),
                valid.with("mentions", JsonArray.of(user.with("id", large))),
                valid.with("mentions", JsonArray.of(user.with("name", large))),
                valid.with("mentions", JsonArray.of(user.with("other", large))),
                valid.with("mentions", new JsonArray(Collections.<JsonValue>nCopies(51, user))));
        for (JsonObject value : excessive) {
            exceeds(map -> map.set("a/a", value));
            exceeds(map -> List.of("b/a", "b/b").forEach(key -> map.set(key, value)));
        }
        for (JsonValue mentions : List.of(large, JsonArray.of(large))) {
            assertThat(raw(map -> map.set("b/a", valid.with("mentions", mentions)))).singleElement().asString()
                    .contains("must be an array of users");
        }
        JsonObject resolution = StoredComment.signed(BOB).put("time", 1).build();
        exceeds(map -> map.set("x".repeat(1001) + "/a", valid));
        exceeds(map -> map.set("a/" + "x".repeat(257), valid));
        exceeds(map -> map.set("x".repeat(1001), resolution));
        exceeds(map -> map.set("a", resolution.with("other", large)));
        for (String property : List.of("intervalId", "other")) {
            bob.edit(page -> {
                page.body().enable(WriteOption.INTERVAL_STICKINESS);
                page.anchors().add(1, Side.BEFORE, 3, Side.AFTER, JsonObject.of(property, large));
            });
            assertThat(settled()).singleElement().asString().contains("the limit is 1000");
        }
    }

    @Test
    void aLongSelectionAndAStoredThreadAboveTheLimitsCanBeDiscussed() {
        accepted(page -> {
            page.body().insertText(1, "long ".repeat(1000));
            page.comments().reply(page.comments().add(page.body(), 1, 5000, BOB, "All this"), BOB, "And more");
        });
        String id = "t".repeat(2000);
        JsonValue large = JsonValue.of("x".repeat(5000));
        JsonObject stored = onDocument(BOB).with("quote", large).with("other", large).with("mentions",
                JsonArray.of(JsonObject.of("id", large, "name", JsonValue.of("Ada"))));
        get(service.client("moderator").open("page",
                DocumentType.of(parts -> parts.object("comments", SharedMap.TYPE))))
                .edit(map -> map.set(id + "/a", stored));
        assertThat(settled()).isEmpty();
        accepted(page -> page.comments().edit(id, "a", "@Ada Still?"));
        accepted(page -> page.comments().reply(id, BOB, "Anybody?"));
        ada.edit(page -> page.comments().reply(id, ADA, "Yes"));
        accepted(page -> page.comments().resolve(id, BOB));
        accepted(page -> page.comments().delete(id, "a"));
        assertThat(ada.read(page -> page.comments().thread(id)).orElseThrow().comments()).hasSize(2);
    }

    private static JsonObject onDocument(Author author) {
        return StoredComment.signed(author).put("body", "@Ada Ready?").put("created", 1).put("order", 0)
                .put("text", "/_target///").put("quote", "Page").build();
    }

    private void exceeds(Consumer<SharedMap> edit) {
        assertThat(raw(edit)).singleElement().asString().contains("the limit");
    }

    private void move(Page page, int from, int to) {
        page.body().enable(WriteOption.INTERVAL_STICKINESS);
        assertThat(page.anchors().change(thread, from, Side.BEFORE, to - 1, Side.AFTER)).isTrue();
    }

    private static JsonObject asBob(SharedMap map, String key) {
        return ((JsonObject) Objects.requireNonNull(map.get(key))).with("author", JsonValue.of("Bob")).with("name",
                JsonValue.of("Bob"));
    }

    private List<String> raw(Consumer<SharedMap> edit) {
        try (SharedDocument<SharedMap> document = watched(get(service.client("Bob").open("page",
                DocumentType.of(parts -> parts.object("comments", SharedMap.TYPE)))))) {
            document.edit(edit);
            get(document.synced().exceptionally(rejection -> null));
            return settled();
        }
    }

    private void accepted(Consumer<Page> edit) {
        bob.edit(edit);
        assertThat(settled()).isEmpty();
    }

    private void rejected(Consumer<Page> edit, String reason) {
        bob.edit(edit);
        assertThat(settled()).containsExactly(reason);
        assertThat(bob.read(Page::shown)).containsExactly("the tent: [Ada Which?]");
    }

    /** Returns the reasons of the rejections since the last call. */
    private List<String> settled() {
        get(ada.synced().exceptionally(rejection -> null));
        get(bob.synced().exceptionally(rejection -> null));
        get(service.settled());
        List<String> found = List.copyOf(reasons);
        reasons.clear();
        return found;
    }

    private <T> SharedDocument<T> watched(SharedDocument<T> document) {
        Subscription unused = document.onRejectedEdit(edit -> reasons.add(edit.reason()));
        return document;
    }
}
