package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.internal.versions.DocumentVersions;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.IntervalCollection;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.undo.UndoOutcome;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedStringContainerTest {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("text", SharedString.TYPE)
            .object("map", SharedMap.TYPE).build();
    private static final JsonObject BOLD = JsonObject.of("bold", JsonValue.of(true));

    private final Rig rig = new Rig(SCHEMA, SharedString.TYPE, SharedMap.TYPE);
    private final Peer ada = rig.create();
    private final Peer ben = rig.join();
    private final SharedString hers = text(ada);
    private final SharedString his = text(ben);

    private static SharedString text(Peer peer) {
        return peer.container.object("text", SharedString.TYPE);
    }

    private static SharedMap map(Peer peer) {
        return peer.container.object("map", SharedMap.TYPE);
    }

    private void assertSettlesAs(String text) {
        rig.service.settle();
        assertThat(hers.getText()).isEqualTo(text);
        assertThat(his.snapshot()).isEqualTo(hers.snapshot());
        assertThat(ada.container.quarantined()).isEmpty();
    }

    private UndoRedoStackManager undoFor(String text) {
        hers.insertText(0, text);
        assertSettlesAs(text);
        UndoRedoStackManager undo = new UndoRedoStackManager(ada.container);
        undo.track(hers);
        return undo;
    }

    @Test
    void editsBeforeAttachingArePartOfTheFirstSummary() {
        Peer first = rig.detached();
        text(first).insertText(0, "a rough draft");
        text(first).removeText(2, 8);
        text(first).getIntervalCollection("c").add(2, 6, BOLD);
        rig.attach(first);
        assertThat(text(rig.join()).snapshot()).isEqualTo(text(first).snapshot());
        assertThat(text(first).getText()).isEqualTo("a draft");
    }

    @Test
    void aListenerCanEditInTheMiddleOfABatch() {
        map(ben).subscribe(event -> {
            his.replaceText(0, 5, "FIRST");
            assertThatThrownBy(() -> ben.container.runTransaction(() -> {
                his.removeText(0, 3);
                throw new IllegalStateException("cancelled");
            })).hasMessage("cancelled");
            his.getIntervalCollection("c").add(0, 4, BOLD);
        });
        ada.container.runTransaction(() -> {
            hers.insertText(0, "first line");
            map(ada).set("key", JsonValue.of(1));
            hers.insertText(0, "the ");
        });
        assertSettlesAs("the FIRST line");
        assertThat(hers.getIntervalCollection("c").intervals().get(0).start()).isEqualTo(4);
    }

    @Test
    void anEditThatTheContainerRejectsChangesNothing() {
        UndoRedoStackManager undo = undoFor("small");
        JsonObject deep = Stream.iterate(BOLD, inner -> JsonObject.of("in", inner)).skip(2_000).findFirst().get();
        assertThatThrownBy(() -> hers.replaceText(0, 5, "x", deep)).isInstanceOf(IllegalArgumentException.class);
        assertThat(undo.canUndo()).isFalse();
        assertSettlesAs("small");
    }

    @Test
    void anUnknownOperationQuarantinesOnlyTheString() {
        hers.insertText(0, "kept");
        rig.service.settle();
        String path = ada.container.path(hers);
        int slash = path.lastIndexOf('/');
        rig.new Raw().submit("{\"type\":\"component\",\"contents\":{\"address\":\"" + path.substring(1, slash)
                + "\",\"contents\":{\"content\":{\"address\":\"" + path.substring(slash + 1)
                + "\",\"contents\":{\"type\":6}},\"type\":\"op\"}}}", null);
        assertThat(ada.container.quarantined()).hasSize(1);
        assertThat(hers.getText()).isEqualTo("kept");
        assertThatThrownBy(() -> hers.insertText(0, "x")).hasMessageContaining("unknown string operation 6");
        map(ada).set("key", JsonValue.of(1));
        rig.service.settle();
        assertThat(map(ben).get("key")).isEqualTo(JsonValue.of(1));
    }

    @Test
    void aCopyOfAVersionCanBeEditedConcurrently() {
        for (int i = 0; i < 20; i++) {
            hers.insertText(0, "ab");
            his.insertText(0, "-");
            rig.service.settle();
            his.removeText(0, 1);
        }
        hers.getIntervalCollection("c").add(3, 5, BOLD);
        rig.service.settle();
        RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
        Container.summarize(rig.services(rig.service.link(), Rig.SUMMARIZER), rig.documentId, summary);
        rig.service.settle();
        RecordedOutcome<String> copied = new RecordedOutcome<>();
        new DocumentVersions(new ContainerServices(new LossyService(ada).over(rig.service.link()), rig.timers, rig.ids,
                rig.types), rig.documentId).copy(summary.get().handle(), "copy", copied);
        rig.service.settle();
        rig.documentId = copied.get();
        SharedString one = text(rig.join());
        SharedString other = text(rig.join());
        assertThat(one.snapshot()).isEqualTo(hers.snapshot());
        one.insertText(one.getLength(), ">");
        other.insertText(0, "<");
        rig.service.settle();
        assertThat(other.getText()).isEqualTo("<" + hers.getText() + ">");
        assertThat(one.snapshot()).isEqualTo(other.snapshot());
    }

    @Test
    void undoKeepsTheEditsOfOthers() {
        UndoRedoStackManager undo = undoFor("ac");
        hers.insertText(1, "typed");
        assertSettlesAs("atypedc");
        his.insertText(3, "!");
        assertSettlesAs("aty!pedc");
        undo.undoOperation();
        assertSettlesAs("a!c");
        undo.redoOperation();
        assertSettlesAs("aty!pedc");
    }

    @Test
    void undoRestoresSingleRemovalsInTheirOrderAndThenTheInsertion() {
        UndoRedoStackManager undo = undoFor("[]");
        hers.insertText(1, "wxyz", BOLD);
        hers.removeText(2, 3);
        hers.removeText(2, 3);
        hers.removeText(1, 2);
        hers.removeText(1, 2);
        for (int i = 0; i < 5; i++) {
            his.insertText(0, " ");
            rig.service.advance(5_000);
        }
        for (String text : List.of("[z]", "[wz]", "[wyz]", "[wxyz]")) {
            undo.undoOperation();
            assertSettlesAs("     " + text);
        }
        assertThat(his.getSegments(6, 10)).containsExactly(new Segment.Text("wxyz", BOLD));
        undo.undoOperation();
        assertSettlesAs("     []");
        for (String text : List.of("[wxyz]", "[wyz]", "[wz]", "[z]", "[]")) {
            undo.redoOperation();
            assertSettlesAs("     " + text);
        }
    }

    @Test
    void undoSkipsWhatOthersHaveChangedToo() {
        UndoRedoStackManager undo = undoFor("one two");
        his.removeText(3, 7);
        hers.annotateRange(0, 3, BOLD);
        hers.removeText(3, 7);
        assertSettlesAs("one");
        his.annotateRange(0, 1, JsonObject.of("bold", JsonValue.of("very")));
        rig.service.settle();
        assertThat(undo.undoOperation().skipped()).extracting(UndoOutcome.Skipped::reason)
                .containsExactly(UndoOutcome.Reason.GONE);
        undo.undoOperation();
        assertSettlesAs("one");
        assertThat(his.getSegments(0, 3)).containsExactly(
                new Segment.Text("o", JsonObject.of("bold", JsonValue.of("very"))),
                new Segment.Text("ne", JsonObject.EMPTY));
    }

    @Test
    void undoRevertsEditsOfIntervals() {
        UndoRedoStackManager undo = undoFor("0123456789");
        IntervalCollection intervals = hers.getIntervalCollection("c");
        List<JsonValue> states = new ArrayList<>(List.of(hers.snapshot()));
        String id = intervals.add(1, 2, JsonObject.EMPTY);
        states.add(hers.snapshot());
        intervals.change(id, 4, 7);
        states.add(hers.snapshot());
        intervals.change(id, BOLD);
        states.add(hers.snapshot());
        intervals.removeIntervalById(id);
        for (JsonValue state : states.reversed()) {
            undo.undoOperation();
            assertSettlesAs("0123456789");
            assertThat(his.snapshot()).isEqualTo(state);
        }
    }

    @Test
    void undoAndRedoPassThroughTheSameStatesInReverse() {
        UndoRedoStackManager undo = undoFor("some text to begin with");
        Random random = new Random(5);
        List<JsonValue> states = new ArrayList<>(List.of(hers.snapshot()));
        int at = 0;
        for (int step = 0; step < 3_000; step++) {
            int kind = random.nextInt(10);
            if (kind < 3 && undo.canUndo()) {
                undo.undoOperation();
                assertThat(hers.snapshot()).as("undo at %d", step).isEqualTo(states.get(--at));
            } else if (kind < 6 && undo.canRedo()) {
                undo.redoOperation();
                assertThat(hers.snapshot()).as("redo at %d", step).isEqualTo(states.get(++at));
            } else if (kind < 9) {
                int start = random.nextInt(hers.getLength());
                int end = Math.min(hers.getLength(), start + 1 + random.nextInt(4));
                if (hers.getLength() < 8 || random.nextInt(3) == 0) {
                    ada.container.runTransaction(() -> hers.replaceText(start, start + random.nextInt(2),
                            Integer.toString(random.nextInt(1_000_000), 36)));
                } else if (random.nextBoolean()) {
                    hers.removeText(start, end);
                } else {
                    hers.annotateRange(start, end, JsonObject.of("n", JsonValue.of(step)));
                }
                states.subList(++at, states.size()).clear();
                states.add(hers.snapshot());
            } else {
                rig.service.advance(3_000);
            }
        }
        assertSettlesAs(hers.getText());
    }
}
