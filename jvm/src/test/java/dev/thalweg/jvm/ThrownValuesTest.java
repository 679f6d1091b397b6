package dev.thalweg.jvm;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.Throwables;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.TextEdit;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Callbacks of applications can throw anything, also errors and checked exceptions that they do not declare. */
class ThrownValuesTest {
    record Poll(SharedCounter votes, SharedString notes) {
        void vote() {
            votes.increment(1);
            notes.insertText(0, "v");
        }

        String shown() {
            return votes.value() + notes.getText();
        }
    }

    private static final DocumentType<Poll> POLL = DocumentType.of(
            parts -> new Poll(parts.object("votes", SharedCounter.TYPE), parts.object("notes", SharedString.TYPE)));

    private final InMemoryService service = ThalwegClient.inMemory();
    private final ThalwegClient ada = service.client("Ada");
    private final ThalwegClient bob = service.client("Bob");

    static List<Throwable> thrown() {
        return List.of(new IllegalStateException("unchecked"), new AssertionError("error"), new IOException("checked"),
                new Throwable("neither"), new CompletionException(new IllegalArgumentException("of another future")),
                new CancellationException("of another future"));
    }

    @AfterEach
    void close() {
        service.close();
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void anEditIsRolledBackAndRedoSurvives(Throwable thrown) throws Exception {
        var hers = get(ada.open("poll", POLL));
        hers.edit(Poll::vote);
        hers.undo();
        assertThat(catchThrowable(() -> hers.edit(poll -> {
            poll.vote();
            Throwables.rethrow(thrown);
        }))).isSameAs(thrown);
        assertThat(hers.read(Poll::shown)).isEqualTo("0");
        assertThat(hers.redo()).isTrue();
        get(hers.synced());
        assertThat(get(bob.open("poll", POLL)).read(Poll::shown)).isEqualTo("1v");
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void aListenerThatAlsoThrowsDuringTheRollbackDoesNotEndIt(Throwable thrown) throws Exception {
        var hers = get(ada.open("poll", POLL));
        Subscription listener = hers.read(poll -> poll.notes().subscribe(event -> Throwables.rethrow(thrown)));
        assertThat(catchThrowable(() -> hers.edit(Poll::vote))).isSameAs(thrown);
        assertThat(hers.read(Poll::shown)).isEqualTo("0");
        hers.edit(poll -> {
            listener.cancel();
            poll.vote();
        });
        get(hers.synced());
        assertThat(get(bob.open("poll", POLL)).read(Poll::shown)).isEqualTo("1v");
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void listenersDoNotAffectRemoteEditsOrEachOther(Throwable thrown) throws Exception {
        var hers = get(ada.open("poll", POLL));
        var his = get(bob.open("poll", POLL));
        var herText = get(ada.openText("minutes"));
        var hisText = get(bob.openText("minutes"));
        his.read(poll -> poll.votes().subscribe(event -> Throwables.rethrow(thrown)));
        his.onRemoteEdit(user -> Throwables.rethrow(thrown));
        AtomicInteger polls = new AtomicInteger();
        AtomicInteger texts = new AtomicInteger();
        his.subscribe(poll -> Throwables.rethrow(thrown));
        his.subscribe(poll -> polls.incrementAndGet());
        hisText.subscribe(text -> Throwables.rethrow(thrown));
        hisText.subscribe(text -> texts.incrementAndGet());
        for (int i = 0; i < 2; i++) {
            hers.edit(Poll::vote);
            herText.edit(text -> text.insert(0, "t"));
            get(service.settled());
        }
        assertThat(his.read(Poll::shown)).isEqualTo("2vv");
        assertThat(hisText.<Integer>read(text -> text.length())).isEqualTo(2);
        assertThat(List.of(polls.get(), texts.get())).allMatch(calls -> calls >= 2);
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void otherFunctionsPassItOn(Throwable thrown) throws Exception {
        assertThat(failure(ada.open("poll", POLL, poll -> Throwables.rethrow(thrown)))).isSameAs(thrown);
        assertThat(failure(ada.create(POLL, poll -> Throwables.rethrow(thrown)))).isSameAs(thrown);
        assertThat(failure(ada.openExisting("poll", POLL))).isInstanceOf(ServiceException.class);
        assertThat(failure(get(ada.open("poll", POLL)).ask((poll, answer) -> Throwables.rethrow(thrown))))
                .isSameAs(thrown);
        var text = get(ada.openText("minutes"));
        assertThat(catchThrowable(() -> text.edit(now -> Throwables.rethrow(thrown)))).isSameAs(thrown);
    }

    @Test
    void theUndoManagerOfATextKeepsRedo() throws Exception {
        var hers = get(ada.open("poll", POLL));
        var text = hers.read(poll -> poll.notes().collaborative());
        var undo = hers.read(poll -> text.undoManager(List.of("editor")));
        hers.edit(poll -> text.apply(List.of(new TextEdit.Insert("kept")), "editor"));
        hers.edit(poll -> undo.undo());
        assertThat(catchThrowable(() -> hers.edit(poll -> {
            text.apply(List.of(new TextEdit.Insert("refused")), "editor");
            throw new IllegalStateException("refused");
        }))).hasMessage("refused");
        assertThat(hers.<Boolean>read(poll -> undo.canUndo())).isFalse();
        hers.edit(poll -> undo.redo());
        assertThat(hers.read(Poll::shown)).isEqualTo("0kept");
    }

    private static Throwable failure(CompletableFuture<?> future) throws Exception {
        return get(future.handle((result, failure) -> failure));
    }
}
