package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedNode;
import dev.thalweg.schema.TypedTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A job learns the outcome of each of its edits, and needs no listener. */
class SubmitTest {
    record Card(@Identifier String id, String title, Handle text) {}

    record Columns(List<Card> todo, List<Card> done) {}

    record Board(TypedTree<Columns> tree, DocumentObjects objects) {
        void add(String id) {
            tree.root().array("todo", Card.class)
                    .add(new Card(id, id, objects.handle(objects.create(SharedString.TYPE))));
        }

        boolean has(String id) {
            return tree.root().find(id, Card.class).isPresent();
        }

        TypedNode<Card> card(String id) {
            return tree.root().find(id, Card.class).orElseThrow();
        }

        SharedString text(String id) {
            return objects.find(card(id).value().text(), SharedString.TYPE).orElseThrow();
        }

        void type(String id, String words) {
            text(id).insertText(text(id).getLength(), words);
        }

        void finish(String id) {
            tree.root().array("done", Card.class).move(0, card(id));
        }
    }

    private static final DocumentType<Board> TYPE = DocumentType
            .of(parts -> new Board(parts.tree("board", TreeTypes.of("test", Columns.class)), parts.objects()));

    private volatile boolean deferring;
    private final InMemoryService service = ThalwegClient.inMemory().rule(EditRule.of(TYPE, id -> true, edit -> {
        if (edit.after().has("forbidden")) {
            edit.reject("Not that card");
        } else if (deferring && edit.after().has("slow")) {
            throw new IllegalStateException("the rule cannot decide");
        }
    }));
    private final ThalwegClient jobClient = service.client("Job");
    private final ThalwegClient adaClient = service.client("Ada");
    private final SharedDocument<Board> ada = create("board");

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        service.close();
    }

    private SharedDocument<Board> create(String id) {
        var document = adaClient.open(id, TYPE, board -> board.tree().initialize(new Columns(List.of(), List.of())))
                .join();
        assertSaved(document.submit(board -> List.of("a", "b", "c").forEach(board::add)));
        return document;
    }

    private SharedDocument<Board> open(boolean stored) {
        var job = (stored ? jobClient.openExisting("board", TYPE, folder) : jobClient.openExisting("board", TYPE))
                .join();
        service.settled().join();
        return job;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachEditHasItsOwnOutcomeAndNothingElseReportsIt(boolean stored) {
        SharedDocument<Board> job = open(stored);
        service.pause(jobClient);
        var late = job.submit(board -> board.card("a").remove());
        var saved = job.submit(board -> board.card("c").set("title", "renamed"));
        var rejected = job.submit(board -> board.add("forbidden"));
        var dependent = job.submit(board -> board.type("forbidden", "words"));
        var unplaced = job.submit(board -> board.type("b", "words"));
        var last = job.submit(board -> board.add("d"));
        var synced = job.synced();
        assertSaved(job.submit(board -> {}));
        ada.edit(board -> board.type("a", "mine"));
        assertSaved(ada.submit(board -> board.card("b").remove()));
        service.resume(jobClient);

        assertThat(returned(late).code()).isEqualTo("late-removal");
        assertSaved(saved);
        assertThat(returned(rejected).reason()).isEqualTo("Not that card");
        assertThat(returned(dependent).reason()).contains("needs an edit that was rejected");
        assertThat(returned(unplaced).code()).isEqualTo("place-deleted");
        assertSaved(last);
        synced.join();
        job.synced().join();
        List<Object> reports = new CopyOnWriteArrayList<>();
        job.onRejectedEdit(reports::add);
        job.onReturnedWork(reports::add);
        assertThat(reports).isEmpty();
        job.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachTryOfARemovalIsChecked(boolean stored) {
        SharedDocument<Board> job = open(stored);
        for (int attempt = 0; attempt < 3; attempt++) {
            service.pause(jobClient);
            var removal = job.submit(board -> board.card("a").remove());
            assertSaved(ada.submit(board -> board.type("a", "x")));
            service.resume(jobClient);
            assertThat(returned(removal).code()).isEqualTo("late-removal");
            service.settled().join();
        }
        assertThat(job.<String>read(board -> board.text("a").getText())).isEqualTo("xxx");
        assertSaved(job.submit(board -> board.card("a").remove()));
    }

    @Test
    void anEarlierClientOfTheSameUserIsProtectedToo() {
        ThalwegClient otherInstance = service.client("Job");
        SharedDocument<Board> other = otherInstance.openExisting("board", TYPE).join();
        assertSaved(other.submit(board -> board.type("b", "joined")));
        service.pause(otherInstance);
        var typed = other.submit(board -> board.type("a", "mine"));
        SharedDocument<Board> job = open(false);
        service.pause(jobClient);
        var removal = job.submit(board -> board.card("a").remove());
        service.resume(otherInstance);
        assertSaved(typed);
        service.resume(jobClient);
        assertThat(returned(removal).code()).isEqualTo("late-removal");
    }

    @Test
    void aPlainEditThatNeedsASubmittedOneIsReportedAsUsual() {
        SharedDocument<Board> job = open(false);
        job.disconnect();
        var rejected = job.submit(board -> board.add("forbidden"));
        job.edit(board -> board.type("forbidden", "words"));
        job.connect();
        returned(rejected);
        List<UnsentEdit> others = new CopyOnWriteArrayList<>();
        job.onRejectedEdit(edit -> others.addAll(edit.edits()));
        assertThat(others).singleElement().extracting(UnsentEdit::operation).asString().contains("words");
    }

    @Test
    void theRejectionOfACancelledCallFailsTheClosing() {
        SharedDocument<Board> job = open(false);
        job.disconnect();
        job.submit(board -> board.add("forbidden")).cancel(false);
        job.connect();
        await().until(() -> !job.isDirty());
        assertThatThrownBy(job::close).isInstanceOf(ServiceException.class).hasMessageContaining("Not that card");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closingWaitsForTheOutcomes(boolean stored) {
        SharedDocument<Board> job = open(stored);
        List<CompletableFuture<EditOutcome>> outcomes = job.read(unused -> {
            var both = List.of(job.submit(board -> board.add("d")), job.submit(board -> board.add("forbidden")));
            job.close();
            return both;
        });
        job.closed().join();
        assertSaved(outcomes.get(0));
        returned(outcomes.get(1));
    }

    @Test
    void anEditThatIsPendingAtTheEndFailsItsFutureAndTheClosing() {
        SharedDocument<Board> job = open(false);
        job.disconnect();
        var outcome = job.submit(board -> board.add("d"));
        assertThatThrownBy(job::close).isInstanceOf(ServiceException.class);
        assertThatThrownBy(outcome::join).hasCauseInstanceOf(ServiceException.class);
    }

    @Test
    void aDiscardedEditFails() {
        SharedDocument<Board> job = open(true);
        job.disconnect();
        var outcome = job.submit(board -> board.add("d"));
        job.discardPending().join();
        assertThatThrownBy(outcome::join).hasMessageContaining("discarded");
        job.connect();
        assertSaved(job.submit(board -> board.add("e")));
    }

    @Test
    void aLaterEditThatIsDeferredDelaysNoEarlierOutcome() {
        SharedDocument<Board> job = open(false);
        deferring = true;
        service.pause(jobClient);
        var first = job.submit(board -> board.add("d"));
        var slow = job.submit(board -> board.add("slow"));
        service.resume(jobClient);
        assertSaved(first);
        assertThat(slow).isNotDone();
        deferring = false;
        assertSaved(slow);
    }

    private void cutOff(SharedDocument<Board> job, boolean offline) {
        if (offline) {
            job.disconnect();
        }
        service.pause(jobClient);
    }

    private void reconnect(SharedDocument<Board> job) {
        service.resume(jobClient);
        job.connect();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void plainWordsInADeletedCardReturnTogetherWithItsMove(boolean stored, boolean offline) {
        SharedDocument<Board> job = open(stored);
        List<String> codes = new CopyOnWriteArrayList<>();
        List<String> texts = new CopyOnWriteArrayList<>();
        job.onReturnedWork(work -> {
            work.items().forEach(item -> codes.add(item.code()));
            texts.add(work.document().text("a").getText());
        });
        cutOff(job, offline);
        job.edit(board -> board.type("a", "one "));
        job.edit(board -> board.finish("a"));
        job.edit(board -> board.type("a", "two"));
        job.edit(board -> board.type("b", "stays"));
        assertSaved(ada.submit(board -> board.card("a").remove()));
        reconnect(job);
        await().untilAsserted(() -> assertThat(codes).containsExactly("late-move", "place-deleted"));
        assertThat(texts).containsExactly("one two");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void textInADeletedCardIsReturnedAlthoughALaterMoveKeepsTheCardInView(boolean stored, boolean offline) {
        SharedDocument<Board> job = open(stored);
        cutOff(job, offline);
        var outcomes = List.of(job.submit(board -> board.type("a", "one")), job.submit(board -> board.type("a", "two")),
                job.submit(board -> board.card("a").set("title", "new")), job.submit(board -> board.finish("a")));
        assertSaved(ada.submit(board -> board.card("a").remove()));
        reconnect(job);
        assertThat(outcomes).map(outcome -> returned(outcome).code())
                .containsExactly("place-deleted", "place-deleted", "place-deleted", "late-move");
        job.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionWhoseRequiredNodeIsGoneIsReturned(boolean offline) {
        SharedDocument<Board> job = open(false);
        cutOff(job, offline);
        var met = job.submit(board -> board.tree().tree().transaction(List.of(board.card("c").node()),
                () -> board.card("c").remove()));
        var outcome = job.submit(board -> board.tree().tree().transaction(List.of(board.card("a").node()),
                () -> board.card("b").node().set("title", TreeContent.of(JsonValue.of("after a")))));
        assertSaved(ada.submit(board -> board.card("a").remove()));
        reconnect(job);
        assertSaved(met);
        assertThat(returned(outcome).code()).isEqualTo("place-deleted");
    }

    @Test
    void mistakesAreThrownAndChangeNothing() {
        assertThatThrownBy(() -> ada.submit(board -> {
            board.add("d");
            throw new ArithmeticException();
        })).isInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> ada.edit(board -> ada.submit(inner -> inner.add("d")).cancel(false)))
                .hasMessageContaining("inside another edit");
        try (Draft<Board> draft = jobClient.draft("board", TYPE).join()) {
            assertThatThrownBy(() -> draft.submit(board -> board.add("d"))).hasMessageContaining("merge");
        }
        assertThat(ada.<Boolean>read(board -> board.has("d"))).isFalse();
    }

    @Test
    void anEditOfALocalFirstDocumentIsSavedWhenItArrives() {
        var notes = jobClient.openText("notes").join();
        notes.disconnect();
        var outcome = notes.submit(text -> text.insert(0, "words"));
        assertThat(outcome).isNotDone();
        notes.connect();
        assertSaved(outcome);
    }

    /* A word is reported as saved exactly if the board or the archive has it. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    void anArchiveHasEverySavedWordOfTheCardsThatItRemoves(int seed) {
        Random random = new Random(seed);
        SharedDocument<Board> job = open(seed % 4 == 0);
        Map<String, CompletableFuture<EditOutcome>> words = new HashMap<>();
        Map<CompletableFuture<EditOutcome>, List<String>> removals = new HashMap<>();
        List<String> ids = new ArrayList<>(List.of("a", "b", "c"));
        for (int step = 0; step < 80; step++) {
            String id = ids.get(Math.max(0, ids.size() - 1 - random.nextInt(3)));
            String word = "<" + step + ">";
            ThalwegClient client = random.nextBoolean() ? adaClient : jobClient;
            SharedDocument<Board> document = client == adaClient ? ada : job;
            switch (random.nextInt(12)) {
                case 0, 1, 2, 3 ->
                        ada.read(now -> now.has(id) ? words.put(word, ada.submit(board -> board.type(id, word)))
                                : null);
                case 4, 5 -> job.read(now -> {
                    List<String> archived = now.has(id) ? List.of(now.text(id).getText()) : List.of();
                    return archived.isEmpty() ? null
                            : removals.put(job.submit(board -> board.card(id).remove()), archived);
                });
                case 6 -> {
                    ids.add(word);
                    var _ = ada.submit(board -> board.add(word));
                }
                case 7 -> ada.read(now -> now.has(id) ? ada.submit(board -> board.finish(id)) : null);
                case 8 -> service.pause(client);
                case 9 -> document.disconnect();
                default -> {
                    service.resume(client);
                    document.connect();
                }
            }
            service.settled().join();
        }
        List.of(adaClient, jobClient).forEach(service::resume);
        List.of(ada, job).forEach(SharedDocument::connect);
        StringBuilder all = new StringBuilder();
        removals.forEach((outcome, texts) -> all.append(outcome(outcome).saved() ? texts.getFirst() : ""));
        Stream.of(ada, job).forEach(document -> document.synced().join());
        service.settled().join();
        job.read(board -> all.append(ids.stream().filter(board::has).map(id -> board.text(id).getText()).toList()));
        words.forEach((word, outcome) -> assertThat(all.toString().contains(word))
                .as("seed %d: %s is %s", seed, word, outcome(outcome)).isEqualTo(outcome(outcome).saved()));
        List.of(ada, job).forEach(SharedDocument::close);
    }

    private static EditOutcome outcome(CompletableFuture<EditOutcome> future) {
        return future.orTimeout(30, TimeUnit.SECONDS).join();
    }

    private static void assertSaved(CompletableFuture<EditOutcome> future) {
        assertThat(outcome(future)).isEqualTo(new EditOutcome.Saved());
    }

    private static EditOutcome.Returned returned(CompletableFuture<EditOutcome> future) {
        assertThat(outcome(future)).isInstanceOf(EditOutcome.Returned.class);
        return (EditOutcome.Returned) future.join();
    }
}
