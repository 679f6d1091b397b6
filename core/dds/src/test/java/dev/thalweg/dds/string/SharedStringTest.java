package dev.thalweg.dds.string;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.string.StringNetwork.Client;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class SharedStringTest {
    private final StringNetwork network = new StringNetwork();
    private final Client ada = network.join();
    private final Client ben = network.join();
    private final SharedString hers = ada.string;
    private final SharedString his = ben.string;

    private static JsonObject json(String text) {
        try {
            return (JsonObject) JsonValue.parse(text.replace('\'', '"'));
        } catch (ProtocolException e) {
            throw new AssertionError(e);
        }
    }

    private void start(String text) {
        hers.insertText(0, text);
        network.settle();
        ada.sent.clear();
    }

    private void assertSettlesAs(String text) {
        network.settle();
        assertThat(hers.getText()).isEqualTo(text);
        network.clients.forEach(client -> assertThat(client.string.snapshot()).isEqualTo(hers.snapshot()));
    }

    private void remote(String operation) throws ProtocolException {
        ChannelDriver.of(hers).process(json(operation), new OperationContext(100, 99, 0, "other"), null);
    }

    @Test
    void theLaterOfTwoConcurrentInsertionsComesFirst() {
        start("[]");
        hers.insertText(1, "early");
        his.insertText(1, "late ");
        assertThat(hers.pending(1)).isTrue();
        assertThat(hers.pending(0)).isFalse();
        assertSettlesAs("[late early]");
        assertThat(hers.pending(6)).isFalse();
    }

    @Test
    void removalsAndAnnotationsSpareConcurrentInsertionsButObliteratesDoNot() {
        start("one two six");
        hers.enable(WriteOption.OBLITERATE);
        hers.obliterateRange(8, 11);
        hers.removeText(4, 7);
        hers.annotateRange(0, 3, json("{'bold':true}"));
        his.insertText(9, "3");
        his.insertText(5, "2");
        his.insertText(1, "1");
        assertSettlesAs("o1ne 2 ");
        assertThat(his.getSegments(0, 3)).containsExactly(new Segment.Text("o", json("{'bold':true}")),
                new Segment.Text("1", JsonObject.EMPTY), new Segment.Text("n", json("{'bold':true}")));
    }

    @Test
    void concurrentAdjustmentsAddUpWithinTheirLimits() {
        start("x");
        hers.enable(WriteOption.ANNOTATE_ADJUST);
        his.enable(WriteOption.ANNOTATE_ADJUST);
        hers.annotateAdjustRange(0, 1, json("{'a':{'delta':4},'b':{'delta':4}}"));
        his.annotateAdjustRange(0, 1, json("{'a':{'delta':3},'b':{'delta':3,'max':6}}"));
        assertSettlesAs("x");
        assertThat(hers.getPropertiesAtPosition(0)).isEqualTo(json("{'a':7,'b':6}"));
    }

    @Test
    void invalidEditsChangeAndSendNothing() {
        start("four");
        IntervalCollection notes = hers.getIntervalCollection("notes");
        List<Runnable> invalid = List.of(() -> hers.insertText(5, "x"), () -> hers.insertText(-1, "x"),
                () -> hers.removeText(3, 2), () -> hers.replaceText(2, 5, "x"),
                () -> hers.annotateRange(0, 1, json("{'markerId':'m'}")), () -> notes.add(1, 4, JsonObject.EMPTY),
                () -> notes.add(0, 1, json("{'intervalId':3}")),
                () -> hers.groupOperation(List.of(new StringEdit.Remove(0, 2), new StringEdit.Remove(0, 3))));
        invalid.forEach(edit -> assertThatThrownBy(edit::run).isInstanceOf(IllegalArgumentException.class));
        List<Runnable> needOptions = List.of(() -> hers.obliterateRange(0, 1),
                () -> hers.obliterateRange(0, Side.AFTER, 2, Side.BEFORE),
                () -> hers.annotateAdjustRange(0, 1, json("{'a':{'delta':1}}")),
                () -> notes.add(0, Side.AFTER, 1, Side.BEFORE, JsonObject.EMPTY));
        needOptions.forEach(edit -> assertThatThrownBy(edit::run).hasMessageContaining("needs the write option"));
        hers.enable(WriteOption.SIDED_OBLITERATE);
        assertThatThrownBy(() -> hers.obliterateRange(1, Side.AFTER, 1, Side.AFTER)).hasMessageContaining("position 1");
        hers.insertText(2, "");
        hers.removeText(2, 2);
        assertThat(ada.sent).isEmpty();
        assertThat(hers.getText()).isEqualTo("four");
    }

    @Test
    void unknownAndImpossibleOperationsAreRejected() {
        start("four");
        for (String operation : List.of("{'type':9}", "{'pos1':0,'seg':{'table':1},'type':0}",
                "{'pos1':5,'seg':'x','type':0}", "{'pos1':1,'pos2':9,'type':4}",
                "{'type':3,'ops':[{'pos1':0,'seg':'x','type':0},{'type':7}]}",
                "{'key':'c','type':'act','value':{'opName':'move','value':{}}}")) {
            assertThatThrownBy(() -> remote(operation)).isInstanceOf(ProtocolException.class);
        }
        assertThat(hers.getText()).isEqualTo("four");
    }

    @Test
    void positionsRelativeToMarkersAreRead() throws ProtocolException {
        start("ab");
        hers.insertMarker(1, 1, json("{'markerId':'p'}"));
        network.settle();
        remote("{'props':{'level':2},'relativePos1':{'id':'p','before':true},'relativePos2':{'id':'p'},'type':2}");
        remote("{'props':{'level':3},'relativePos1':{'id':'q','before':true},'relativePos2':{'id':'q'},'type':2}");
        assertThat(hers.getMarkerPosition("p")).isEqualTo(1);
        assertThat(hers.getSegments(0, 3)).containsExactly(new Segment.Text("a", JsonObject.EMPTY),
                new Segment.Marker(1, json("{'markerId':'p','level':2}")), new Segment.Text("b", JsonObject.EMPTY));
    }

    @Test
    void allListenersReceiveEventsInOrderWhenOneOfThemEdits() {
        List<StringEdit> seen = new ArrayList<>();
        hers.subscribe(event -> {
            if (hers.getLength() == 1) {
                hers.insertText(1, ")");
            }
        });
        hers.subscribe(event -> seen.addAll(((StringEvent.SequenceDelta) event).edits()));
        hers.insertText(0, "(");
        assertThat(seen).containsExactly(new StringEdit.Insert(0, new Segment.Text("(", JsonObject.EMPTY)),
                new StringEdit.Insert(1, new Segment.Text(")", JsonObject.EMPTY)));
    }

    @Test
    void aCursorIsResolvedInTheViewOfItsAuthor() {
        start("middle");
        hers.insertText(0, "my ");
        JsonValue cursor = hers.cursor(6, Side.AFTER);
        hers.insertText(0, "later ");
        his.removeText(0, 1);
        assertThat(his.resolveCursor(cursor)).isNull();
        assertThat(Objects.requireNonNull(hers.resolveCursor(cursor)).position()).isEqualTo(12);
        assertSettlesAs("later my iddle");
        StablePosition caret = Objects.requireNonNull(his.resolveCursor(cursor));
        assertThat(caret.position()).isEqualTo(11);
        his.insertText(11, "!");
        assertThat(caret.position()).isEqualTo(11);
        his.removeText(8, 13);
        for (int i = 0; i < 3; i++) {
            his.insertText(0, ">");
            network.settle();
        }
        assertThat(caret.position()).isEqualTo(11);
        assertThat(his.resolveCursor(cursor)).isNull();
        assertThatThrownBy(() -> his.resolveCursor(JsonValue.of(3))).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void intervalsSlideWhenTheRemovalIsSequenced() {
        start("0123456789");
        String id = hers.getIntervalCollection("c").add(2, 5, json("{'by':'Ada'}"));
        his.removeText(1, 4);
        assertSettlesAs("0456789");
        assertThat(his.getIntervalCollection("c").intervals())
                .containsExactly(new SequenceInterval(id, 1, Side.BEFORE, 2, Side.BEFORE, json("{'by':'Ada'}")));
        assertThat(his.getIntervalCollectionLabels()).containsExactly("c");
    }

    @Test
    void resubmittedEditsThatBeginOnARemovedCharacterKeepTheirRange() {
        start("<->");
        hers.enable(WriteOption.OBLITERATE);
        StablePosition caret = hers.createPosition(2, Side.AFTER);
        hers.insertText(2, "1234");
        String id = hers.getIntervalCollection("c").add(1, 5, JsonObject.EMPTY);
        hers.obliterateRange(1, 3);
        his.removeText(1, 2);
        ben.sequence(1);
        ada.reconnect();
        assertSettlesAs("<234>");
        assertThat(his.getIntervalCollection("c").getIntervalById(id))
                .isEqualTo(new SequenceInterval(id, 1, Side.BEFORE, 3, Side.BEFORE, JsonObject.EMPTY));
        assertThat(caret.position()).isEqualTo(1);
    }

    @Test
    void anIntervalWithoutTextLeftIsDeletedInsteadOfResubmitted() {
        start("gone");
        hers.getIntervalCollection("c").add(1, 2, JsonObject.EMPTY);
        his.removeText(0, 4);
        ben.sequence(1);
        List<StringEvent> events = new ArrayList<>();
        hers.subscribe(events::add);
        ada.reconnect();
        assertSettlesAs("");
        assertThat(hers.getIntervalCollectionLabels()).isEmpty();
        assertThat(ada.sent.getLast()).contains("\"delete\"");
        assertThat(((StringEvent.IntervalChanged) events.getLast()).interval()).isNull();
    }

    @Test
    void aLateClientKnowsWhereAnInsertionStandsAmongRemovedText() {
        start("<->");
        Client slow = network.join();
        network.settle();
        hers.removeText(1, 2);
        his.insertText(2, "1");
        slow.string.insertText(2, "2");
        ada.sequence(1);
        ben.sequence(1);
        ada.receive(Integer.MAX_VALUE);
        ada.copy();
        assertSettlesAs("<21>");
    }

    @Test
    void longTextsAndLoneSurrogatesSurviveBothSummaryFormats() throws ProtocolException {
        start("🌊".repeat(15_000));
        for (int at = 1; at < 30_000; at += 6_000) {
            hers.annotateRange(at, at + 2, json("{'cut':true}"));
        }
        for (int i = 0; i < 3; i++) {
            hers.insertText(0, "x");
            network.settle();
        }
        SummaryNode.Tree usual = ChannelDriver.of(hers).summarize();
        hers.enable(WriteOption.SNAPSHOT_V1);
        SummaryNode.Tree version1 = ChannelDriver.of(hers).summarize();
        assertThat(Objects.requireNonNull(usual.tree("content")).entries()).containsKey("body");
        assertThat(Objects.requireNonNull(version1.tree("content")).entries()).containsKeys("body_0", "body_1");
        assertThat(SharedString.TYPE.load("s", "r", usual).snapshot()).isEqualTo(hers.snapshot());
        SharedString loaded = SharedString.TYPE.load("s", "r", version1);
        assertThat(SharedString.TYPE.load("s", "r", ChannelDriver.of(loaded).summarize()).snapshot())
                .isEqualTo(hers.snapshot());
        SummaryNode.Tree damaged = new SummaryBuilder().put("content", new SummaryBuilder()
                .text("header", Objects.requireNonNull(usual.tree("content")).requireText("header", "")).build())
                .build();
        assertThatThrownBy(() -> SharedString.TYPE.load("s", "r", damaged)).hasMessageContaining("body");
    }

    @Test
    void historyThatAllClientsHaveSeenIsForgotten() throws ProtocolException {
        for (int i = 0; i < 3_000; i++) {
            hers.insertText(hers.getLength(), "ab");
            hers.removeText(hers.getLength() - 1, hers.getLength());
            network.settle();
        }
        int[] runs = {0};
        ada.kernel().sequence().positions().forEach(0, hers.getLength(), (run, from, to) -> runs[0]++);
        assertThat(runs[0]).isLessThan(100);
        assertThat(Objects.requireNonNull(ChannelDriver.of(hers).summarize().tree("content"))
                .requireText("catchupOps", ""))
                .hasSizeLessThan(2_000);
    }
}
