package dev.thalweg.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.text.CollaborativeText.Affinity;
import dev.thalweg.text.CollaborativeText.Changed;
import dev.thalweg.text.TextEdit.Delete;
import dev.thalweg.text.TextEdit.Insert;
import dev.thalweg.text.TextEdit.Retain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What every {@link CollaborativeText} does. */
abstract class CollaborativeTextContract {
    static final JsonObject BOLD = JsonObject.of("bold", JsonValue.of(true));
    static final JsonObject LINK = JsonObject.of("link", JsonObject.of("href", JsonValue.of("/ferry")));
    static final JsonObject BLOCK = JsonObject.of("$block", JsonValue.of("heading"));
    static final String MARKER = String.valueOf(CollaborativeText.MARKER);
    static final String EDITOR = "editor";

    CollaborativeText ada;
    CollaborativeText ben;

    /** Returns the text of the first or the second client. */
    abstract CollaborativeText text(int client);

    /** Passes all edits to the other client. */
    abstract void exchange();

    /** Inserts text at the start of the first client's text without the interface. */
    abstract void insertDirectly(String text);

    @BeforeEach
    void open() {
        ada = text(0);
        ben = text(1);
    }

    static void apply(CollaborativeText text, TextEdit... edits) {
        text.apply(List.of(edits), EDITOR);
    }

    void share(TextEdit... edits) {
        ada.apply(List.of(edits));
        exchange();
    }

    static String plain(CollaborativeText text) {
        return String.join("", text.contents().stream().map(edit -> ((Insert) edit).text()).toList());
    }

    static List<Changed> events(CollaborativeText text) {
        List<Changed> events = new ArrayList<>();
        text.subscribe(events::add);
        return events;
    }

    @Test
    void contentsHaveAttributesMarkersAndRanges() {
        share(new Insert(MARKER, BLOCK), new Insert("last "), new Insert("ferry", BOLD), new Insert("\n"));
        assertThat(text(1)).isSameAs(ben);
        assertThat(ben.readOnly()).isFalse();
        assertThat(ben.length()).isEqualTo(12);
        assertThat(ben.contents()).containsExactly(new Insert(MARKER, BLOCK), new Insert("last "),
                new Insert("ferry", BOLD), new Insert("\n"));
        assertThat(ben.contents(4, 8)).containsExactly(new Insert("t "), new Insert("fe", BOLD));
        assertThat(ben.contents(3, 3)).isEmpty();
        assertThatIllegalArgumentException().isThrownBy(() -> ben.contents(3, 13)).withMessageContaining("0 to 12");
    }

    @Test
    void insertedTextHasExactlyItsAttributes() {
        share(new Insert("ab", BOLD));
        share(new Retain(1), new Insert("x", LINK.with("bold", JsonNull.NULL)), new Retain(1), new Insert("y"));
        assertThat(ben.contents()).containsExactly(new Insert("a", BOLD), new Insert("x", LINK), new Insert("b", BOLD),
                new Insert("y"));
    }

    @Test
    void linksAndMarkersDoNotExpand() {
        share(new Insert("a" + MARKER));
        apply(ada, new Retain(1, LINK), new Retain(1, BLOCK));
        apply(ben, new Insert("1"), new Retain(1), new Insert("2"), new Retain(1), new Insert("3"));
        exchange();
        assertThat(ada.contents()).containsExactly(new Insert("1"), new Insert("a", LINK), new Insert("2"),
                new Insert(MARKER, BLOCK), new Insert("3"));
    }

    @Test
    void oneCallIsOneEventInEachClient() {
        share(new Insert("one two six"));
        List<Changed> hers = events(ada);
        List<Changed> his = events(ben);
        List<TextEdit> edits = List.of(new Retain(3, BOLD), new Retain(1), new Insert("ten", LINK), new Delete(2),
                new Retain(5), new Insert("!"));
        ada.apply(edits, EDITOR);
        ada.apply(List.of(new Retain(2)), EDITOR);
        exchange();
        assertThat(hers).containsExactly(new Changed(edits, true, EDITOR));
        assertThat(his).containsExactly(new Changed(edits, false, null));
    }

    @Test
    void aBatchIsOneEventAndDirectEditsAreReported() {
        List<Changed> hers = events(ada);
        List<Changed> his = events(ben);
        insertDirectly("b");
        insertDirectly("a");
        exchange();
        assertThat(hers).containsExactly(new Changed(List.of(new Insert("b")), true, null),
                new Changed(List.of(new Insert("a")), true, null));
        assertThat(his).containsExactly(new Changed(List.of(new Insert("ab")), false, null));
    }

    @Test
    void invalidEditsChangeNothing() {
        share(new Insert("a😀b"));
        List<Changed> hers = events(ada);
        JsonValue deep = JsonValue.of(1);
        for (int i = 0; i < 2_000; i++) {
            deep = JsonObject.of("in", deep);
        }
        for (TextEdit invalid : List.of(new Retain(4), new Delete(4), new Delete(-1), new Delete(Integer.MAX_VALUE),
                new Delete(1), new Retain(1, BOLD), new Insert("\uD83D"), new Insert("x", JsonObject.of("deep", deep)),
                new Retain(2, JsonObject.of("", JsonValue.of(1))))) {
            assertThatIllegalArgumentException().isThrownBy(() -> apply(ada, new Insert("x"), new Delete(1), invalid));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> ada.cursor(2, Affinity.BEFORE));
        assertThatIllegalArgumentException().isThrownBy(() -> ada.cursor(5, Affinity.BEFORE));
        assertThatIllegalArgumentException().isThrownBy(() -> ada.position(JsonValue.of("here")));
        exchange();
        assertThat(hers).isEmpty();
        assertThat(List.of(plain(ada), plain(ben))).containsOnly("a😀b");
    }

    @Test
    void listenersThatEditOrThrowDoNotDisturbOthers() {
        ben.subscribe(event -> {
            if (!event.local()) {
                ben.apply(List.of(new Insert("> ")), "quote");
            }
        });
        List<Changed> his = events(ben);
        share(new Insert("yes"));
        assertThat(his).containsExactly(new Changed(List.of(new Insert("yes")), false, null),
                new Changed(List.of(new Insert("> ")), true, "quote"));
        Subscription failing = ben.subscribe(event -> {
            throw new IllegalStateException("listener");
        });
        List<Changed> later = events(ben);
        assertThatIllegalStateException().isThrownBy(() -> apply(ben, new Insert("!")));
        failing.cancel();
        exchange();
        assertThat(later).hasSize(1);
        assertThat(plain(ada)).isEqualTo("!> yes");
    }

    @Test
    void cursorsFollowEditsInBothClients() {
        share(new Insert("ac"));
        apply(ada, new Retain(1), new Insert("b"));
        JsonValue before = ada.cursor(2, Affinity.BEFORE);
        JsonValue after = ada.cursor(2, Affinity.AFTER);
        assertThat(ben.position(before)).isEmpty();
        exchange();
        assertThat(ben.position(before)).hasValue(2);
        assertThat(ben.position(after)).hasValue(2);
        apply(ben, new Insert("12"), new Retain(2), new Insert("xyz"));
        exchange();
        for (int i = 0; i < 5; i++) {
            apply(i % 2 == 0 ? ada : ben, new Retain(ada.length()), new Insert("."));
            exchange();
        }
        for (CollaborativeText text : List.of(ada, ben)) {
            assertThat(text.position(before)).hasValue(4);
            assertThat(text.position(after)).hasValue(7);
        }
    }

    @Test
    void cursorsFollowTextThatUndoRestores() {
        share(new Insert("one two six"));
        JsonValue cursor = ada.cursor(6, Affinity.BEFORE);
        TextUndo undo = ada.undoManager(List.of(EDITOR));
        apply(ada, new Retain(4), new Delete(4));
        assertThat(ada.position(cursor)).hasValue(4);
        undo.undo();
        assertThat(ada.position(cursor)).hasValue(6);
    }

    @Test
    void remoteEditsWaitUntilAllHoldsHaveEnded() {
        share(new Insert("ac"));
        List<Changed> his = events(ben);
        Subscription first = ben.holdRemote();
        Subscription second = ben.holdRemote();
        share(new Insert("1"));
        apply(ben, new Retain(1), new Insert("b"));
        exchange();
        first.cancel();
        first.cancel();
        assertThat(plain(ben)).isEqualTo("abc");
        assertThat(his).hasSize(1);
        second.cancel();
        assertThat(his).last().isEqualTo(new Changed(List.of(new Insert("1")), false, null));
        exchange();
        assertThat(List.of(plain(ada), plain(ben))).containsOnly("1abc");
    }

    @Test
    void undoTakesOnlyItsOriginsInSteps() {
        TextUndo undo = ada.undoManager(List.of(EDITOR));
        assertThatIllegalStateException().isThrownBy(() -> ada.undoManager(List.of(EDITOR)));
        apply(ada, new Insert("ad"));
        ada.apply(List.of(new Retain(1), new Insert("-")), "plugin");
        apply(ada, new Retain(2), new Insert("c"));
        undo.stopCapturing();
        apply(ada, new Retain(4, BOLD));
        exchange();
        apply(ben, new Insert("B"));
        exchange();
        List<Changed> hers = events(ada);
        assertThat(undo.undo()).isTrue();
        assertThat(ada.contents()).containsExactly(new Insert("Ba-cd"));
        assertThat(undo.undo()).isTrue();
        assertThat(hers).hasSize(2).last().isEqualTo(
                new Changed(List.of(new Retain(1), new Delete(1), new Retain(1), new Delete(2)), true, undo));
        assertThat(List.of(undo.canUndo(), undo.undo(), undo.canRedo())).containsExactly(false, false, true);
        assertThat(List.of(undo.redo(), undo.redo())).containsOnly(true);
        exchange();
        assertThat(ben.contents()).containsExactly(new Insert("B"), new Insert("a-cd", BOLD));
        undo.undo();
        apply(ada, new Insert("!"));
        assertThat(undo.canRedo()).isFalse();
        undo.close();
        apply(ada, new Insert("!"));
        assertThat(undo.canUndo()).isFalse();
    }

    @Test
    void theUndoOfAStepWithoutEffectLeavesTheStepBeforeIt() {
        TextUndo undo = ada.undoManager(List.of(EDITOR));
        apply(ada, new Insert("a"));
        undo.stopCapturing();
        apply(ada, new Insert("b"));
        exchange();
        apply(ben, new Delete(1));
        exchange();
        assertThat(List.of(undo.undo(), undo.canRedo())).containsOnly(false);
        assertThat(plain(ada)).isEqualTo("a");
        assertThat(undo.undo()).isTrue();
        assertThat(ada.length()).isZero();
    }

    @Test
    void overtypedCharactersReturnInTheirOrderBesideTheTypingOfOthers() {
        share(new Insert("<abc"));
        TextUndo undo = ada.undoManager(List.of(EDITOR));
        for (int at = 1; at <= 3; at++) {
            apply(ada, new Retain(at), new Insert("x"), new Delete(1));
            undo.stopCapturing();
        }
        for (String added : List.of("1", "2", "3")) {
            undo.undo();
            exchange();
            apply(ben, new Retain(ben.length()), new Insert(added));
            exchange();
        }
        assertThat(plain(ada)).isEqualTo("<abc123");
    }

    @Test
    void settingAnAttributeAgainDoesNotPreventItsUndo() {
        share(new Insert("a"));
        TextUndo undo = ada.undoManager(List.of(EDITOR));
        apply(ada, new Retain(1, BOLD));
        apply(ada, new Retain(1, BOLD));
        undo.undo();
        assertThat(ada.contents()).containsExactly(new Insert("a"));
    }

    @Test
    void undoRestoresManyBlocks() {
        List<TextEdit> blocks = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            blocks.addAll(List.of(new Insert(MARKER, BLOCK), new Insert("line " + i + "\n")));
        }
        ada.apply(blocks);
        TextUndo undo = ada.undoManager(List.of(EDITOR));
        apply(ada, new Delete(ada.length()));
        undo.undo();
        exchange();
        assertThat(ben.contents()).isEqualTo(blocks);
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("thalweg.text.seeds", 30));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eventsKeepACopyEqualAndClientsConverge(int seed) {
        Random random = new Random(seed);
        List<CollaborativeText> texts = List.of(ada, ben);
        List<TextUndo> undos = texts.stream().map(text -> text.undoManager(List.of(EDITOR))).toList();
        List<List<Unit>> copies = List.of(new ArrayList<>(), new ArrayList<>());
        ada.subscribe(event -> change(copies.get(0), event.edits()));
        ben.subscribe(event -> change(copies.get(1), event.edits()));
        List<Subscription> holds = new ArrayList<>();
        for (int step = 0; step < 120; step++) {
            int client = random.nextInt(2);
            CollaborativeText text = texts.get(client);
            switch (random.nextInt(14)) {
                case 0, 1 -> exchange();
                case 2 -> undos.get(client).undo();
                case 3 -> undos.get(client).redo();
                case 4, 5 -> undos.get(client).stopCapturing();
                case 6 -> holds.add(text.holdRemote());
                case 7 -> holds.forEach(Subscription::cancel);
                default -> {
                    List<TextEdit> edits = edits(random, text.length());
                    List<Unit> expected = change(units(text), edits);
                    text.apply(edits, random.nextInt(4) == 0 ? null : EDITOR);
                    assertThat(units(text)).as("step %d: %s", step, edits).isEqualTo(expected);
                }
            }
            assertThat(copies).as("step %d", step).containsExactly(units(ada), units(ben));
        }
        holds.forEach(Subscription::cancel);
        exchange();
        assertThat(units(ada)).isEqualTo(units(ben)).isEqualTo(copies.get(0)).isEqualTo(copies.get(1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void undoAndRedoPassThroughEarlierStates(int seed) {
        Random random = new Random(seed);
        TextUndo undo = ada.undoManager(List.of(EDITOR));
        List<List<Unit>> states = new ArrayList<>(List.of(units(ada)));
        for (int step = 0; step < 15; step++) {
            // The insertion makes each step visible.
            ada.apply(edits(random, ada.length()), EDITOR);
            apply(ada, new Retain(random.nextInt(ada.length() + 1)), new Insert("+"));
            undo.stopCapturing();
            states.add(units(ada));
        }
        int state = states.size() - 1;
        for (int move = 0; move < 60; move++) {
            if (random.nextInt(5) < (move < 30 ? 4 : 1)) {
                state -= undo.undo() ? 1 : 0;
            } else {
                state += undo.redo() ? 1 : 0;
            }
            assertThat(units(ada)).as("move %d", move).isEqualTo(states.get(state));
        }
    }

    private static List<TextEdit> edits(Random random, int length) {
        List<JsonObject> attributes = List.of(JsonObject.EMPTY, JsonObject.EMPTY, BOLD, LINK, BLOCK,
                JsonObject.of("bold", JsonNull.NULL, "link", JsonNull.NULL));
        List<TextEdit> edits = new ArrayList<>();
        int left = length;
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            JsonObject chosen = attributes.get(random.nextInt(attributes.size()));
            int kind = random.nextInt(6);
            int units = kind < 2 ? 0 : random.nextInt((kind == 2 ? Math.min(left, 6) : left) + 1);
            left -= units;
            edits.add(switch (kind) {
                case 0 -> new Insert(Integer.toString(random.nextInt(5_000), 36), chosen);
                case 1 -> new Insert(MARKER + "m", chosen);
                case 2 -> new Delete(units);
                case 3 -> new Retain(units, chosen);
                default -> new Retain(units);
            });
        }
        return edits;
    }

    /** A character with its attributes. */
    private record Unit(char character, Map<String, JsonValue> attributes) {
        Unit with(JsonObject changes) {
            Map<String, JsonValue> changed = new TreeMap<>(attributes);
            for (int i = 0; i < changes.size(); i++) {
                changed.put(changes.name(i), changes.value(i));
            }
            changed.values().removeIf(JsonNull.NULL::equals);
            return new Unit(character, changed);
        }
    }

    private static List<Unit> units(CollaborativeText text) {
        return change(new ArrayList<>(), text.contents());
    }

    private static List<Unit> change(List<Unit> units, List<TextEdit> edits) {
        int position = 0;
        for (TextEdit edit : edits) {
            switch (edit) {
                case Retain retain -> {
                    units.subList(position, position + retain.length())
                            .replaceAll(unit -> unit.with(retain.attributes()));
                    position += retain.length();
                }
                case Insert insert -> {
                    for (int i = 0; i < insert.text().length(); i++) {
                        units.add(position++, new Unit(insert.text().charAt(i), Map.of()).with(insert.attributes()));
                    }
                }
                case Delete delete -> units.subList(position, position + delete.length()).clear();
            }
        }
        return units;
    }
}
