package dev.thalweg.service.management;

import static dev.thalweg.service.management.Setting.get;
import static dev.thalweg.service.management.Setting.remote;
import static dev.thalweg.service.management.Setting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.RunningProjection;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.ReviewEvent;
import dev.thalweg.jvm.comments.ReviewEvents;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The events that a backend gets for comments, mentions and suggestions. */
class ReviewEventsTest {
    private static final Author ADA = new Author("ada", "ada");
    private static final Author BOB = new Author("bob", "bob");
    private static final JsonObject MENTION = JsonObject.builder().put("$embed", "mention").put("$.id", "cem")
            .put("$.label", "Cem").build();

    record Page(SharedString body, SharedMap fields, Comments comments, DocumentObjects objects) {
        static final DocumentType<Page> TYPE = DocumentType.of(parts -> new Page(
                parts.object("body", SharedString.TYPE), parts.object("fields", SharedMap.TYPE),
                Comments.in(parts, "comments"), parts.objects()));

        String comment(Author author, String text) {
            return comments.add(Target.of("fields", "", "price"), "Price", author, text, List.of(ADA, BOB));
        }

        CommentThread first() {
            return comments.threads().getFirst();
        }

        List<String> suggestions() {
            return Suggestions.list(body).stream().map(Suggestion::id).toList();
        }

        void suggest(String markdown) {
            RichTexts.setMarkdown(Suggestions.by(BOB, body), markdown);
        }
    }

    private final List<ReviewEvent> received = new CopyOnWriteArrayList<>();
    private final Set<String> ids = new HashSet<>();
    private final AtomicInteger failures = new AtomicInteger();
    private ReviewEvents events = ReviewEvents.of("reviews", "comments", id -> true).since(Instant.EPOCH)
            .onComment(this::receive)
            .onMention(this::receive).onResolved(this::receive).onSuggestion(this::receive).onDecision(this::receive);
    private EmbeddedService service;
    private ThalwegClient backend;
    private ThalwegClient bobsClient;
    private SharedDocument<Page> ada;
    private SharedDocument<Page> bob;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        service = Setting.SQLITE_REMOTE.builders(folder).get()
                .rule(Comments.rule("comments", id -> true, edit -> edit.userId().equals("backend"))).start();
        backend = Setting.SQLITE_REMOTE.backend(service);
        bobsClient = remote(service.address(), "bob", Scopes.ALL);
        ada = get(service.client("ada").open("page", Page.TYPE,
                page -> RichTexts.setMarkdown(page.body().collaborative(), "Pack the tent today and leave early")));
        bob = get(bobsClient.open("page", Page.TYPE));
    }

    @AfterEach
    void stop() throws Exception {
        bobsClient.close();
        backend.close();
        service.close();
    }

    private void receive(ReviewEvent event) {
        if (failures.getAndDecrement() > 0) {
            throw new IllegalStateException("the handler of the test fails");
        }
        received.add(event);
    }

    private void edit(SharedDocument<Page> document, Consumer<Page> edit) {
        document.edit(edit);
        settle(document);
    }

    private void undo(SharedDocument<Page> document) {
        assertThat(document.undo()).isTrue();
        settle(document);
    }

    private void settle(SharedDocument<Page> author) {
        get(author.synced());
        int point = author == ada || author == bob ? author.sequenceNumber() : 0;
        until(() -> ada.sequenceNumber() >= point && bob.sequenceNumber() >= point);
    }

    private RunningProjection project() {
        return backend.project(events.projection().withPause(Duration.ZERO));
    }

    /* Runs the projection until it has caught up, and returns the events with new ids. */
    private List<String> news() {
        try (RunningProjection running = project()) {
            until(() -> running.backlog() == 0);
        }
        return take();
    }

    private List<String> take() {
        List<String> lines = new ArrayList<>();
        while (!received.isEmpty()) {
            ReviewEvent event = received.removeFirst();
            if (ids.add(event.id())) {
                lines.add(event.user().id() + switch (event) {
                    case ReviewEvent.Commented it -> " writes " + it.comment().body();
                    case ReviewEvent.Mentioned it -> " mentions " + it.mentioned().id()
                            + (it.thread() == null ? " in a text" : " at " + it.thread().quote());
                    case ReviewEvent.Resolved it -> " resolves " + it.thread().quote();
                    case ReviewEvent.Suggested it -> " suggests as " + it.author().id();
                    case ReviewEvent.Decided it -> (it.accepted() ? " accepts " : " declines ") + it.author().id();
                    case ReviewEvent.Edited it -> " edits to " + it.comment().body();
                    case ReviewEvent.Deleted it -> " deletes " + (it.thread() == null ? "a thread" : "a comment");
                    case ReviewEvent.Reopened it -> " reopens " + it.thread().quote();
                    default -> throw new AssertionError(event);
                });
            }
        }
        return lines;
    }

    @Test
    void commentsHaveTheUserAndTheTimeOfTheService() {
        Instant before = Instant.now().minusMillis(1);
        edit(ada, page -> page.comment(ADA, "@bob Too high?"));
        edit(bob, page -> page.comments().reply(page.first().id(), BOB, "No"));
        edit(bob, page -> page.comments().edit(page.first().id(), page.first().comments().getLast().id(), "No, @ada",
                List.of(ADA)));
        edit(get(backend.open("page", Page.TYPE)), page -> page.comments().resolve(page.first().id(), ADA));
        bob.edit(page -> page.comment(ADA, "Forged, @ada"));
        assertThatThrownBy(() -> get(bob.synced())).hasMessageContaining("You may only comment");
        failures.set(1);
        try (RunningProjection running = project()) {
            until(() -> running.backlog() == 0);
        }
        assertThat(received).allMatch(event -> event.documentId().equals("page") && event.time().isAfter(before));
        assertThat(take()).containsExactly("ada writes @bob Too high?", "ada mentions bob at Price",
                "bob writes No, @ada", "bob mentions ada at Price", "backend resolves Price");

        get(backend.deleteProjection("reviews"));
        assertThat(news()).as("ids are stable").isEmpty();
    }

    @Test
    void undoAndRestoresCauseNoNewEvents() {
        edit(ada, page -> page.comments().resolve(page.comment(ADA, "@bob Look"), ADA));
        edit(ada, page -> page.body().insertMarker(1, 1, MENTION));
        assertThat(news()).containsExactly("ada writes @bob Look", "ada mentions bob at Price", "ada resolves Price",
                "ada mentions cem in a text");
        int complete = ada.sequenceNumber();
        edit(ada, page -> {
            page.comments().delete(page.first().id());
            page.body().removeText(1, 2);
        });
        assertThat(news()).isEmpty();
        undo(ada);
        assertThat(news()).isEmpty();
        ada.redo();
        settle(ada);
        assertThat(news()).isEmpty();
        get(backend.restore("page", complete, List.of("body", "comments")));
        try (RunningProjection running = project()) {
            until(() -> running.backlog() == 0);
        }
        assertThat(received).as("not even repetitions").isEmpty();

        edit(ada, page -> page.comment(ADA, "@bob Wrong document"));
        undo(ada);
        edit(bob, page -> page.body().removeText(1, 2));
        edit(bob, page -> page.body().insertMarker(5, 1, MENTION));
        assertThat(news()).isEmpty();
        edit(bob, page -> page.body().insertMarker(9, 1, MENTION));
        assertThat(news()).containsExactly("bob mentions cem in a text");
    }

    @Test
    void aMentionWithANewKeyIsNewAfterAnEarlierOneWasDeleted() {
        JsonObject first = MENTION.with("$.key", JsonValue.of("first"));
        edit(ada, page -> page.body().insertMarker(1, 1, first));
        assertThat(news()).containsExactly("ada mentions cem in a text");
        edit(ada, page -> page.body().removeText(1, 2));
        assertThat(news()).isEmpty();
        edit(bob, page -> page.body().insertMarker(9, 1, MENTION.with("$.key", JsonValue.of("second"))));
        assertThat(news()).containsExactly("bob mentions cem in a text");
        undo(ada);
        assertThat(news()).isEmpty();
        edit(bob, page -> page.body().removeText(1, 2));
        edit(bob, page -> page.body().insertMarker(5, 1, first));
        assertThat(news()).isEmpty();
    }

    @Test
    void aTagIsNoMentionOfAUser() {
        edit(ada, page -> page.body().insertMarker(1, 1, MENTION.with("$.mentionSuggestionChar", JsonValue.of("#"))));
        assertThat(news()).isEmpty();
        edit(bob, page -> page.body().insertMarker(1, 1, MENTION.with("$.mentionSuggestionChar", JsonValue.of("@"))));
        assertThat(news()).containsExactly("bob mentions cem in a text");
    }

    @Test
    void aNewNameBeginsAtItsFirstStartAndContinuesAfterARestart() {
        edit(ada, page -> page.comment(ADA, "Old"));
        Instant edited = Instant.now();
        until(() -> Instant.now().isAfter(edited.plusMillis(2)));
        events = ReviewEvents.of("mails", "comments", id -> true).onComment(this::receive);
        assertThat(news()).isEmpty();

        edit(ada, page -> page.comment(ADA, "While it is stopped"));
        edit(get(service.client("ada").open("other", Page.TYPE)), page -> page.comment(ADA, "Elsewhere"));

        assertThat(news()).containsExactlyInAnyOrder("ada writes While it is stopped", "ada writes Elsewhere");
    }

    @Test
    void copiedAndEarlierContentHasNoEventsEvenAfterAnUndo() {
        edit(ada, page -> {
            page.comment(ADA, "@bob Early");
            page.body().insertMarker(1, 1, MENTION);
        });
        Instant edited = Instant.now();
        until(() -> Instant.now().isAfter(edited.plusMillis(2)));
        events = events.since(Instant.now());
        get(backend.copy("page", get(backend.saveVersion("page", "Template")).id(), "copy"));
        for (SharedDocument<Page> document : List.of(ada, get(service.client("ada").open("copy", Page.TYPE)))) {
            edit(document, page -> {
                page.comments().delete(page.first().id());
                page.body().removeText(1, 2);
            });
            assertThat(news()).isEmpty();
            undo(document);
            edit(document, page -> page.comment(ADA, "Late"));
            assertThat(news()).containsExactly("ada writes Late");
        }
    }

    @Test
    void suggestionsAndDecisionsAreReportedOnce() {
        edit(bob, page -> page.suggest("Pack the tarp today and **leave** early"));
        assertThat(news()).containsExactly("bob suggests as bob", "bob suggests as bob");
        edit(ada, page -> Suggestions.accept(page.body(), page.suggestions()));
        undo(ada);
        assertThat(news()).isEmpty();
        edit(ada, page -> Suggestions.accept(page.body(), page.suggestions()));
        assertThat(news()).containsExactly("ada accepts bob", "ada accepts bob");
        undo(ada);
        assertThat(news()).isEmpty();
        edit(ada, page -> Suggestions.decline(page.body(), page.suggestions()));
        assertThat(news()).containsExactly("ada declines bob", "ada declines bob");

        edit(bob, page -> page.suggest("Pack the tent today and leave very early"));
        undo(bob);
        assertThat(news()).isEmpty();
        edit(bob, page -> page.suggest("Pack the tent and leave early"));
        edit(ada, page -> Suggestions.accept(page.body(), page.suggestions()));
        assertThat(news()).containsExactly("bob suggests as bob", "ada accepts bob");
    }

    @Test
    void aMentionCountsWhenItIsAcceptedAndAlsoBehindAHandle() {
        edit(bob, page -> RichTexts.setHtml(Suggestions.by(BOB, page.body()), "<p>Pack the tent today and leave early"
                + "<span data-type=\"mention\" data-id=\"cem\" data-label=\"Cem\">@Cem</span></p>"));
        assertThat(news()).containsExactly("bob suggests as bob");
        edit(ada, page -> Suggestions.accept(page.body(), page.suggestions()));
        assertThat(news()).containsExactly("ada accepts bob", "ada mentions cem in a text");

        edit(bob, page -> {
            SharedString card = page.objects().create(SharedString.TYPE);
            card.insertMarker(0, 1, MENTION);
            page.fields().set("first", page.objects().handle(card).toJson());
        });
        assertThat(news()).containsExactly("bob mentions cem in a text");
        edit(bob, page -> page.fields().set("second", page.fields().get("first")));
        assertThat(news()).isEmpty();
    }

    @Test
    void anErasureLosesNoComment() {
        edit(ada, page -> page.comment(ADA, "First"));
        assertThat(news()).hasSize(1);
        edit(bob, page -> page.comment(BOB, "@ada Second"));
        get(backend.eraseHistory("page"));
        edit(bob, page -> page.comment(BOB, "Third"));
        assertThat(news()).containsExactly(" writes @ada Second", " mentions ada at Price", "bob writes Third");
    }

    @Test
    void aLargeDocumentIsKeptUntilAUserIsReplaced() {
        edit(ada, page -> {
            for (int i = 0; i < 3000; i++) {
                page.fields().set("key " + i, JsonValue.of("value ".repeat(20) + i));
            }
            page.comment(ADA, "@bob First");
        });
        String thread = ada.read(page -> page.first().id());
        try (RunningProjection running = project()) {
            until(() -> received.size() == 2 && running.backlog() == 0);
            edit(ada, page -> page.comments().delete(thread));
            edit(ada, page -> page.fields().delete("key 0"));
            undo(ada);
            undo(ada);
            edit(ada, page -> page.comments().reply(thread, ADA, "Second"));
            until(() -> received.size() >= 3 && running.backlog() == 0);
            assertThat(received).hasSize(3);

            ada.close();
            bob.close();
            get(backend.replaceUser("ada", new Author("former", "Former")));
            get(backend.replaceUser("bob", new Author("gone", "Gone")));
            SharedDocument<Page> later = get(backend.open("page", Page.TYPE));
            later.edit(page -> page.comments().reply(thread, new Author("cem", "Cem"), "Third"));
            until(() -> received.size() == 4);
            assertThat(((ReviewEvent.Commented) received.getLast()).thread().comments())
                    .extracting(comment -> comment.author().id()).containsExactly("former", "former", "cem");
        }
        var raw = DocumentType.of(parts -> parts.object("comments", SharedMap.TYPE));
        assertThat(get(backend.<SharedMap, String>read("page", raw,
                map -> map.keys().stream().map(key -> map.get(key).toJson()).toList().toString())))
                .contains("\"mentions\":[{\"id\":\"gone\",\"name\":\"Gone\"}]").doesNotContain("\"bob\"");
    }

    @Test
    void editsDeletionsAndReopeningsAreReportedEachTime() {
        events = events.onEdited(this::receive).onDeleted(this::receive).onReopened(this::receive);
        edit(ada, page -> page.comments().resolve(page.comment(ADA, "First"), ADA));
        edit(bob, page -> page.comments().reply(page.first().id(), BOB, "No"));
        assertThat(news()).hasSize(3);
        CommentThread thread = bob.read(Page::first);
        String reply = thread.comments().getLast().id();
        edit(bob, page -> page.comments().edit(thread.id(), reply, "Yes"));
        assertThat(news()).containsExactly("bob edits to Yes");
        undo(bob);
        assertThat(news()).containsExactly("bob edits to No");
        bob.redo();
        settle(bob);
        assertThat(news()).containsExactly("bob edits to Yes");
        edit(bob, page -> page.comments().reopen(thread.id()));
        assertThat(news()).containsExactly("bob reopens Price");
        edit(bob, page -> page.comments().delete(thread.id(), reply));
        edit(ada, page -> page.comments().resolve(thread.id(), ADA));
        assertThat(news()).containsExactly("bob deletes a comment", "ada resolves Price");
        edit(ada, page -> page.comments().delete(thread.id()));
        assertThat(news()).containsExactly("ada deletes a thread");

        get(backend.deleteProjection("reviews"));
        assertThat(news()).as("ids are stable").isEmpty();
    }

    @Test
    void anInboxFollowsADeletionAndItsUndoWhileALaterEventKeepsFailing() {
        Map<String, String> inbox = new ConcurrentHashMap<>();
        AtomicInteger blocked = new AtomicInteger();
        events = ReviewEvents.of("reviews", "comments", id -> true).since(Instant.EPOCH)
                .onMention(event -> inbox.put(event.comment().id(), event.excerpt()))
                .onDeleted(event -> inbox.remove(event.commentId())).onComment(event -> {
                    if (event.comment().body().equals("Blocks")) {
                        blocked.incrementAndGet();
                        throw new IllegalStateException("the handler of the test fails");
                    }
                });
        List<String> threads = new CopyOnWriteArrayList<>();
        edit(ada, page -> threads.add(page.comment(ADA, "@bob Look")));
        edit(bob, page -> threads.add(page.comment(BOB, "Blocks")));
        try (RunningProjection running = project()) {
            until(() -> inbox.size() == 1 && blocked.get() > 0);
            edit(ada, page -> page.comments().delete(threads.getFirst()));
            edit(bob, page -> threads.add(page.comment(BOB, "Blocks")));
            edit(bob, page -> page.comments().delete(threads.get(1)));
            until(inbox::isEmpty);
            undo(ada);
            edit(bob, page -> page.comments().delete(threads.get(2)));
            until(() -> inbox.containsValue("@bob Look") && running.backlog() == 0);
        }
    }

    @Test
    void onlyTheFailedCallIsRepeatedEvenIfTheDocumentIsLoadedAgain() {
        List<String> mails = new CopyOnWriteArrayList<>();
        AtomicBoolean down = new AtomicBoolean(true);
        events = events.onMention(event -> {
            if (event.mentioned().equals(BOB) && down.get()) {
                throw new IllegalStateException("the handler of the test fails");
            }
            mails.add(event.mentioned().id());
        });
        edit(ada, page -> page.comment(ADA, "@ada @bob Ready?"));
        edit(ada, page -> page.comment(ADA, "Later"));
        try (RunningProjection running = project()) {
            until(() -> running.failures() >= 2);
            assertThat(received).as("later events wait").hasSize(3);
            get(backend.eraseHistory("page"));
            down.set(false);
            until(() -> running.backlog() == 0);
        }
        assertThat(mails).containsExactly("ada", "bob");
        assertThat(received).hasSize(4);
    }

    @Test
    @Tag("slow")
    void thousandsOfEventsArriveOnceAndLetOtherDocumentsPass() {
        Set<String> begun = ConcurrentHashMap.newKeySet();
        List<String> mentions = Collections.synchronizedList(new ArrayList<>());
        AtomicInteger beforeOther = new AtomicInteger();
        events = ReviewEvents.of("reviews", "comments", id -> true).since(Instant.EPOCH).onMention(event -> {
            begun.add(event.documentId());
            mentions.add(event.id());
            if (event.documentId().equals("page")) {
                beforeOther.set(mentions.size());
            } else if (beforeOther.get() == 0) {
                Thread.sleep(50);
            }
        });
        for (int i = 0; i < 4; i++) {
            edit(get(backend.open("busy-" + i, Page.TYPE)), page -> {
                for (int k = 0; k < 75; k++) {
                    mentionFifty(page, "");
                }
            });
        }
        try (RunningProjection running = project()) {
            until(() -> begun.size() == 4);
            edit(ada, page -> page.comment(ADA, "@bob Urgent"));
            until(() -> mentions.size() > 15_000 && running.backlog() == 0);
        }
        assertThat(mentions).hasSize(15_001).hasSameSizeAs(Set.copyOf(mentions));
        // Without portions, a thread would be free after ten seconds, and so after 800 events.
        assertThat(beforeOther.get()).isLessThan(600);
    }

    @Test
    void aBodyIsNotSearchedAgainForEachMention() {
        List<Long> cpuNanos = new CopyOnWriteArrayList<>();
        events = events.onMention(event -> cpuNanos.add(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime()));
        edit(ada, page -> mentionFifty(page, " @".repeat(4750)));
        assertThat(news()).hasSize(51);
        assertThat(Duration.ofNanos(cpuNanos.get(10) - cpuNanos.getFirst())).isLessThan(Duration.ofMillis(100));
    }

    private static void mentionFifty(Page page, String rest) {
        List<Author> users = IntStream.range(0, 50).mapToObj(i -> new Author("user" + i, "User" + i)).toList();
        page.comments().add(Target.DOCUMENT, "Page", ADA,
                users.stream().map(user -> "@" + user.name()).collect(Collectors.joining(" ")) + rest, users);
    }

    @Test
    void aMentionThatMovesToAnotherTextIsNotNewButACopyIs() {
        JsonObject mention = MENTION.with("$.key", JsonValue.of("first"));
        edit(ada, page -> page.body().insertMarker(1, 1, mention));
        try (RunningProjection running = project()) {
            until(() -> received.size() == 1 && running.backlog() == 0);
            edit(bob, page -> page.body().removeText(1, 2));
            edit(bob, page -> page.comment(BOB, "Cut"));
            until(() -> received.size() == 2 && running.backlog() == 0);
            edit(bob, page -> addCard(page, "moved", mention));
            edit(bob, page -> page.comment(BOB, "Pasted"));
            until(() -> received.size() >= 3 && running.backlog() == 0);
            edit(bob, page -> addCard(page, "copied", mention));
            until(() -> received.size() >= 4 && running.backlog() == 0);
        }
        assertThat((ReviewEvent.Mentioned) received.getLast()).returns("fields", ReviewEvent.Mentioned::part)
                .returns(List.of("copied"), ReviewEvent.Mentioned::path)
                .returns("Ask @Cem", ReviewEvent.Mentioned::excerpt);
        assertThat(take()).containsExactly("ada mentions cem in a text", "bob writes Cut", "bob writes Pasted",
                "bob mentions cem in a text");
    }

    @Test
    void theMentionsInTheCopyOfANodeNotifyNobody() {
        edit(ada, page -> {
            SharedString text = page.objects().create(SharedString.TYPE);
            text.insertMarker(0, 1, MENTION);
            text.insertMarker(1, 1, MENTION.with("$.key", JsonValue.of("first")));
            SharedTree tree = page.objects().create(SharedTree.TYPE);
            TypedTree.over(tree, TreeTypes.array("board", "Texts", Handle.class))
                    .initialize(List.of(page.objects().handle(text)));
            page.fields().set("tree", page.objects().handle(tree).toJson());
        });
        assertThat(news()).containsExactly("ada mentions cem in a text", "ada mentions cem in a text");
        edit(bob, page -> {
            TreeNode texts = page.objects().find(Handle.read(page.fields().get("tree")), SharedTree.TYPE).orElseThrow()
                    .root();
            page.objects().copy(texts.get(0), texts::add);
        });
        undo(bob);
        assertThat(bob.redo()).isTrue();
        settle(bob);
        assertThat(news()).isEmpty();
    }

    private static void addCard(Page page, String key, JsonObject mention) {
        SharedString card = page.objects().create(SharedString.TYPE);
        card.insertText(0, "Ask ");
        card.insertMarker(4, 1, mention);
        page.fields().set(key, page.objects().handle(card).toJson());
    }

    @Test
    void eachOfTwoEqualMentionsHasTheWordsOfItsOwnBlock() {
        List<String> excerpts = new CopyOnWriteArrayList<>();
        events = events.onMention(event -> excerpts.add(event.part() + ": " + event.excerpt()));
        edit(ada, page -> RichTexts.setMarkdown(page.body().collaborative(), "Ask , please\n\n" + "words ".repeat(60)));
        edit(bob, page -> page.suggest("Ask , pretty please\n\n" + "words ".repeat(60)));
        edit(ada, page -> page.body().insertMarker(page.body().getLength() - 180, 1, MENTION));
        edit(ada, page -> page.body().insertMarker(5, 1, MENTION));
        edit(ada, page -> page.body().insertText(1, "Now: "));
        assertThat(news()).hasSize(3);
        assertThat(excerpts).containsExactly("body: …" + "words ".repeat(16) + "@Cem" + "words ".repeat(15) + "words…",
                "body: Now: Ask @Cem, please");
    }
}
