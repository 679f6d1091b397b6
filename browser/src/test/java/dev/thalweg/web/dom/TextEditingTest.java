package dev.thalweg.web.dom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextHistory;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of a binding, for both kinds of text. {@code StringPanelIT} has the events of a browser. */
@ParameterizedClass
@ValueSource(strings = {"service", "local-first"})
class TextEditingTest {
    @Parameter
    String kind;

    private final Clock clock = new Clock();
    private final Control control = new Control();
    private CollaborativeText text;
    private TextEditing editing;
    private boolean readOnly;
    private boolean refusing;

    private static final class Clock implements Timers {
        private record Task(double due, Runnable action) {}

        private final List<Task> tasks = new ArrayList<>();
        private double now;

        @Override
        public double now() {
            return now;
        }

        @Override
        public Subscription schedule(double delayMillis, Runnable action) {
            Task task = new Task(now + delayMillis, action);
            tasks.add(task);
            return () -> tasks.remove(task);
        }

        void pass(double millis) {
            now += millis;
            while (tasks.stream().filter(task -> task.due <= now).findFirst().orElse(null) instanceof Task task) {
                tasks.remove(task);
                task.action.run();
            }
        }
    }

    private static final class Control implements TextControl {
        boolean multiline = true;
        String value = "";
        int start;
        int end;
        boolean readOnly;
        int replacements;

        @Override
        public boolean isMultiline() {
            return multiline;
        }

        @Override
        public String value() {
            return value;
        }

        @Override
        public int selectionStart() {
            return start;
        }

        @Override
        public int selectionEnd() {
            return end;
        }

        @Override
        public void replace(int from, int to, String inserted, int newStart, int newEnd) {
            replacements++;
            value = value.substring(0, from) + inserted + value.substring(to);
            start = newStart;
            end = newEnd;
        }

        @Override
        public void setReadOnly(boolean now) {
            readOnly = now;
        }

        /** Returns the value with the selection in brackets. */
        @Override
        public String toString() {
            return value.substring(0, start) + "[" + value.substring(start, end) + "]" + value.substring(end);
        }
    }

    @BeforeEach
    void create() {
        text = kind.equals("service") ? SharedString.TYPE.create("notes", "Ada").collaborative()
                : new RichText(new TextHistory(new TextDocument("Ada"))).collaborative();
    }

    private void bind(String contents) {
        other(0, 0, contents);
        // Only a document can take rights away, or refuse an edit for its size.
        editing = new TextEditing(control, (CollaborativeText) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {CollaborativeText.class}, (proxy, method, arguments) -> {
                    if (refusing && method.getName().equals("apply")) {
                        throw new IllegalArgumentException("too large");
                    }
                    return method.getName().equals("readOnly") ? readOnly : method.invoke(text, arguments);
                }), clock);
    }

    private void other(int from, int to, String inserted) {
        text.apply(List.of(new TextEdit.Retain(from), new TextEdit.Insert(inserted), new TextEdit.Delete(to - from)));
    }

    private void input(int from, int to, String inserted, boolean composing) {
        control.replace(from, to, inserted, from + inserted.length(), from + inserted.length());
        editing.input(composing);
        clock.pass(0);
    }

    private void type(int from, int to, String inserted) {
        input(from, to, inserted, false);
    }

    private void select(int start, int end) {
        control.start = start;
        control.end = end;
    }

    private String stored() {
        return text.contents().stream().map(edit -> ((TextEdit.Insert) edit).text()).collect(Collectors.joining());
    }

    private void shows(String expected) {
        clock.pass(0);
        assertThat(control).hasToString(expected);
    }

    @Test
    void theSelectionStaysWithItsCharactersAndATurnIsOneChange() {
        bind("one two three");
        select(4, 7);
        int before = control.replacements;
        other(7, 7, "!");
        other(4, 4, "and ");
        other(0, 1, "");
        shows("ne and [two]! three");
        assertThat(control.replacements).isEqualTo(before + 1);
        other(5, 9, "");
        shows("ne an[o]! three");
        select(2, 2);
        other(2, 2, "w");
        shows("ne[]w ano! three");
    }

    @Test
    void theCaretDecidesBetweenEqualNeighbours() {
        bind("aaa");
        List<TextEdit> edits = new ArrayList<>();
        text.subscribe(change -> edits.addAll(change.edits()));
        type(1, 1, "a");
        type(2, 3, "");
        assertThat(edits).containsExactly(new TextEdit.Retain(1), new TextEdit.Insert("a"), new TextEdit.Retain(2),
                new TextEdit.Delete(1));
    }

    @Test
    void surrogatePairsStayWholeAndInvalidCharactersAreReplaced() {
        bind("\uD83D\uDE00");
        type(0, 2, "\uD83D\uDE01");
        assertThat(stored()).isEqualTo("\uD83D\uDE01");
        type(0, 2, "\uD83C\uDE01");
        assertThat(stored()).isEqualTo("\uD83C\uDE01");
        type(0, 0, "a\uFFFC\uD83Db");
        shows("a\uFFFDb[]\uD83C\uDE01");
        assertThat(stored()).isEqualTo(control.value);
    }

    @Test
    void lineEndsThatAControlWouldDropSurviveTyping() {
        control.multiline = false;
        bind("a\r\nb");
        assertThat(control.value).isEqualTo("a\u200B↵b");
        type(4, 4, "c");
        assertThat(stored()).isEqualTo("a\r\nbc");
    }

    @Test
    void undoRevertsTheTypingSinceAPauseAndKeepsTheEditsOfOthers() {
        bind(".");
        type(0, 0, "a");
        clock.pass(600);
        type(1, 1, "b");
        clock.pass(400);
        type(2, 2, "c");
        other(0, 0, "> ");
        assertThat(editing.revert(false)).isTrue();
        assertThat(control).hasToString("> a[].");
        assertThat(editing.revert(false)).isTrue();
        assertThat(editing.revert(false)).isFalse();
        shows("> [].");
        assertThat(editing.revert(true)).isTrue();
        shows("> a[].");
    }

    @Test
    void aCompositionHidesTheEditsOfOthersAndIsOneStep() {
        bind("()");
        input(1, 1, "k", true);
        other(2, 2, "!");
        other(1, 1, "¡");
        other(0, 1, "");
        clock.pass(10_000);
        shows("(k[])");
        input(1, 2, "か", true);
        input(2, 2, "わ", true);
        assertThat(stored()).isEqualTo("¡かわ!)");
        assertThat(editing.caret()).isEqualTo(3);
        input(1, 3, "川", true);
        editing.endComposition();
        shows("(川[])");
        clock.pass(50);
        shows("¡川[]!)");
        editing.revert(false);
        assertThat(stored()).isEqualTo("¡!)");
    }

    @Test
    void aDropMovesOnlyWhatWasDragged() {
        bind("one two ");
        editing.setDragging(true);
        other(2, 2, "-");
        shows("[]one two ");
        type(0, 4, "");
        type(4, 4, "one ");
        editing.setDragging(false);
        shows("-two one []");
    }

    @Test
    void aRefusedInputIsTakenBack() {
        bind("one two");
        refusing = true;
        assertThatThrownBy(() -> input(4, 7, "six", true)).hasMessage("too large");
        shows("one []two");
        refusing = false;
        type(4, 4, "x");
        readOnly = true;
        type(0, 1, "");
        assertThat(control.readOnly).isTrue();
        assertThat(editing.revert(false)).isFalse();
        assertThat(List.of(control.value, stored())).containsOnly("one xtwo");
        readOnly = false;
        editing.prepare();
        assertThat(control.readOnly).isFalse();
    }

    @Test
    void aListenerMayAnswerAnInput() {
        bind("");
        text.subscribe(change -> {
            if (change.origin() != null) {
                other(0, 0, "> ");
            }
        });
        type(0, 0, "a");
        shows("> a[]");
    }

    @Test
    void aResetOfTheFormDoesNotDeleteTheText() {
        bind("one");
        control.value = "";
        editing.prepare();
        type(3, 3, "!");
        assertThat(stored()).isEqualTo("one!");
    }

    @Test
    void afterTheEndTheControlIsReadOnlyUntilItIsBoundAgain() {
        bind("one");
        type(3, 3, "!");
        other(0, 0, "> ");
        editing.end();
        other(6, 6, "?");
        shows("> one![]");
        assertThat(control.readOnly).isTrue();
        assertThat(editing.revert(false)).isFalse();
        bind("");
        shows("> one![]?");
        assertThat(control.readOnly).isFalse();
    }

    /* Every character is unique, so the text must have exactly those that nobody has deleted, and the user's in their order. */
    @Test
    void randomInputsBesideHiddenEditsLoseNothing() {
        bind("");
        Random random = new Random(1);
        List<Integer> alive = new ArrayList<>();
        for (int step = 0; step < 2_000; step++) {
            boolean own = random.nextBoolean();
            String seen = own ? control.value : stored();
            int from = random.nextInt(seen.length() + 1);
            int to = Math.min(seen.length(), from + random.nextInt(4));
            String inserted = ("" + (char) (0x4E00 + 2 * step) + (char) (0x4E01 + 2 * step))
                    .substring(random.nextInt(3));
            alive.removeAll(seen.substring(from, to).chars().boxed().toList());
            inserted.chars().forEach(alive::add);
            if (own) {
                input(from, to, inserted, random.nextInt(8) > 0);
            } else {
                other(from, to, inserted);
            }
            String stored = stored();
            assertThat(stored.chars().sorted().boxed().toList()).as("step %d", step).isEqualTo(alive);
            assertThat(control.value.chars().map(stored::indexOf).filter(index -> index >= 0).toArray())
                    .as("step %d", step).isSorted();
        }
    }
}
