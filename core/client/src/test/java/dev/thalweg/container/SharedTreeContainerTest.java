package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeEvent;
import dev.thalweg.dds.tree.TreeHistory;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedTreeContainerTest {
    private static final ContainerSchema OBJECTS = ContainerSchema.builder().object("tree", SharedTree.TYPE)
            .object("map", SharedMap.TYPE).build();
    private static final NodeSchema LIST = new NodeSchema.ArrayNode(
            List.of("List", "Note", TreeSchema.STRING, TreeSchema.HANDLE));
    private static final TreeSchema SCHEMA = schema(FieldSchema.required(TreeSchema.STRING));

    private final Rig rig = new Rig(OBJECTS, SharedTree.TYPE, SharedMap.TYPE);
    private final Peer ada = rig.create();
    private final Peer ben = rig.join();
    private final SharedTree hers = tree(ada);
    private final SharedTree his = tree(ben);

    private static TreeSchema schema(FieldSchema text) {
        return new TreeSchema(FieldSchema.required("List"), Map.of("List", LIST, "Note",
                new NodeSchema.ObjectNode(Map.of("id", FieldSchema.identifier(), "text", text))));
    }

    private static SharedTree tree(Peer peer) {
        return peer.container.object("tree", SharedTree.TYPE);
    }

    private static TreeNode root(SharedTree tree) {
        return Objects.requireNonNull(tree.root());
    }

    private static TreeContent json(String text) {
        try {
            return TreeContent.of(JsonValue.parse(text.replace('\'', '"')));
        } catch (ProtocolException e) {
            throw new AssertionError(e);
        }
    }

    private static String text(SharedTree tree) {
        return tree.snapshot().toJson().replace('"', '\'');
    }

    private void start(String content) {
        hers.initialize(SCHEMA, json(content));
        rig.service.settle();
    }

    private void assertSettlesAs(String text) {
        rig.service.settle();
        assertThat(text(hers)).isEqualTo(text);
        assertThat(text(his)).isEqualTo(text);
        assertThat(ada.container.quarantined()).isEmpty();
        assertThat(ben.container.quarantined()).isEmpty();
    }

    private RecordedOutcome<SummaryReport> summarize() {
        RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
        Container.summarize(rig.services(rig.service.link(), Rig.SUMMARIZER), rig.documentId, summary);
        rig.service.settle();
        return summary;
    }

    private void advanceMinimum() {
        for (Peer peer : List.of(ada, ben, ada, ben)) {
            peer.container.object("map", SharedMap.TYPE).set("key", JsonValue.of(1));
            rig.service.settle();
        }
    }

    private void send(String operation) {
        rig.new Raw().submit("{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"type\":\"op\","
                + "\"content\":{\"address\":\"_C\",\"contents\":" + operation.replace('\'', '"') + "}}}}", null);
    }

    private static String commit(int version, String marks, String more) {
        return "{'revision':-1,'originatorId':'12345678-0000-4000-8000-000000000000','version':" + version + more
                + ",'changeset':[{'data':{'changes':[{'fieldKey':'rootFieldKey','fieldKind':"
                + "'ModularEditBuilder.Generic','change':[[0,{'fieldChanges':[{'fieldKey':'','fieldKind':'Sequence',"
                + "'change':" + marks + "}]}]]}]}}]}";
    }

    @Test
    void anEditFollowsItsNodeWhereverThatIsMoved() {
        start("[['a'],[]]");
        TreeNode moved = root(his).get(0);
        root(hers).get(1).move(0, root(hers), 0, 1);
        moved.add(TreeContent.of("b"));
        assertSettlesAs("[[['a','b']]]");
        assertThat(root(his).get(0).get(0)).isSameAs(moved);
        assertThat(moved.parent()).isSameAs(root(his).get(0));
        assertThat(root(his).contains(moved)).isTrue();
    }

    @Test
    void invalidEditsChangeAndSendNothing() {
        start("[{'text':'t'},[]]");
        TreeNode root = root(hers);
        TreeNode note = root.get(0);
        String before = text(hers);
        assertThatThrownBy(() -> root.add(TreeContent.of(1))).hasMessageContaining("not number");
        assertThatThrownBy(() -> root.add(json("{}"))).hasMessage("\"text\" in Note is required");
        assertThatThrownBy(() -> root.add(json("{'text':'t','x':1}"))).hasMessage("Note has no field \"x\"");
        assertThatThrownBy(() -> note.set("id", TreeContent.of("x"))).hasMessageContaining("cannot change");
        assertThatThrownBy(() -> note.remove("text")).hasMessageContaining("is required");
        assertThatThrownBy(() -> note.remove(0, 1)).hasMessageContaining("is not an array");
        assertThatThrownBy(() -> root.remove(1, 3)).hasMessageContaining("size 2");
        assertThatThrownBy(() -> root.get(1).move(0, root, 1, 2)).hasMessageContaining("into itself");
        assertThatThrownBy(() -> root.move(0, root(his), 0, 1)).hasMessageContaining("another tree");
        assertThatThrownBy(() -> root.add(json("[".repeat(124) + "]".repeat(124))))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> hers.upgradeSchema(schema(FieldSchema.required(TreeSchema.NUMBER))))
                .hasMessageContaining("string in field text of Note");
        assertThat(ada.container.dirty()).isFalse();
        assertSettlesAs(before);
    }

    @Test
    void aTransactionIsOneCommitAndFailsAsAWhole() {
        start("['a',[]]");
        List<TreeEvent> events = new ArrayList<>();
        hers.subscribe(events::add);
        TreeNode root = root(hers);
        hers.transaction(() -> {
            root.add(json("[]")).move(0, root, 0, 1);
            assertThatThrownBy(() -> hers.transaction(() -> {
                root.remove(0, 2);
                root.add(TreeContent.of(true));
            })).isInstanceOf(IllegalArgumentException.class);
            assertThat(events).isEmpty();
        });
        assertThat(events).filteredOn(TreeEvent.Committed.class::isInstance).hasSize(1);
        assertSettlesAs("[[],['a']]");
        root(his).remove(0, 1);
        ben.container.flush();
        hers.transaction(List.of(root.get(0)), () -> root.add(TreeContent.of("lost")));
        assertSettlesAs("[['a']]");
    }

    @Test
    void listenersOfNodesAndSubtreesAreNotifiedOncePerMessage() {
        start("[[{'text':'t'}]]");
        List<String> heard = new ArrayList<>();
        TreeNode note = root(his).get(0).get(0);
        note.onChanged(event -> heard.add("note " + event.keys() + " " + event.local()));
        root(his).onChanged(event -> heard.add("root"));
        root(his).onSubtreeChanged(event -> heard.add("below root"));
        root(hers).get(0).get(0).set("text", TreeContent.of("u"));
        root(hers).get(0).add(TreeContent.of("v"));
        rig.service.settle();
        assertThat(heard).containsExactly("note [text] false", "below root");
    }

    @Test
    void undoRestoresTheSameNodeLongAfterOthersHaveForgottenIt() {
        start("['a',['b'],'c']");
        TreeNode mine = root(hers).get(1);
        TreeNode theirs = root(his).get(1);
        TreeHistory history = hers.history(5);
        root(hers).remove(1, 2);
        for (int i = 0; i < 200; i++) {
            root(his).add(TreeContent.of("x"));
            root(his).remove(root(his).size() - 1, root(his).size());
            advanceMinimum();
        }
        assertThat(mine.status()).isEqualTo(TreeNode.Status.REMOVED);
        assertThat(theirs.status()).isEqualTo(TreeNode.Status.DELETED);
        assertThatThrownBy(() -> mine.remove(0, 1)).hasMessageContaining("not in the document");
        root(his).insert(1, List.of(TreeContent.of("new")));
        ben.container.flush();
        assertThat(history.undo()).isTrue();
        assertSettlesAs("['a','new',['b'],'c']");
        assertThat(root(hers).get(2)).isSameAs(mine);
        assertThat(history.redo()).isTrue();
        assertSettlesAs("['a','new','c']");
    }

    @Test
    void aRolledBackEditKeepsWhatCanBeRedone() {
        start("['a']");
        TreeHistory history = hers.history(5);
        root(hers).add(TreeContent.of("b"));
        history.undo();
        Runnable failing = () -> assertThatThrownBy(() -> ada.container.runTransaction(() -> {
            root(hers).add(TreeContent.of("x"));
            root(hers).remove(0, 1);
            throw new IllegalStateException("refused");
        })).hasMessage("refused");
        failing.run();
        failing.run();
        assertThat(history.redo()).isTrue();
        assertSettlesAs("['a','b']");
        history.undo();
        root(hers).add(TreeContent.of("c"));
        failing.run();
        assertThat(history.canRedo()).isFalse();
    }

    @Test
    void undoDoesNotMoveANodeIntoItself() {
        start("[['outer',['inner']]]");
        TreeHistory history = hers.history(5);
        root(hers).move(1, root(hers).get(0), 1, 2);
        rig.service.settle();
        root(his).get(1).move(1, root(his), 0, 1);
        rig.service.settle();
        history.undo();
        assertSettlesAs("[['inner',['outer']]]");
    }

    @Test
    void undoEndsAfterConcurrentMovesHavePutNodesIntoEachOther() {
        start("[['p'],['q'],{'id':'n','text':'kept'}]");
        TreeHistory history = hers.history(5);
        root(hers).get(1).move(0, root(hers), 0, 1);
        root(his).get(0).move(0, root(his), 1, 2);
        rig.service.settle();
        root(hers).remove(0, 1);
        history.undo();
        assertSettlesAs("[{'id':'n','text':'kept'}]");
    }

    @Test
    void anUpgradeThatIsSequencedAfterAConcurrentEditIsMadeAgain() {
        start("[]");
        TreeSchema wider = schema(FieldSchema.optional(TreeSchema.STRING));
        root(his).add(TreeContent.of("first"));
        ben.container.flush();
        hers.upgradeSchema(wider);
        rig.service.advance(1_000);
        assertSettlesAs("['first']");
        assertThat(his.schema()).isEqualTo(wider);
    }

    @Test
    void theFirstInitializationWinsAndEditsInsideAnotherAreReported() {
        his.initialize(SCHEMA, json("['his']"));
        ben.container.flush();
        hers.initialize(SCHEMA, json("['hers']"));
        root(hers).add(TreeContent.of("more"));
        rig.service.advance(1_000);
        assertSettlesAs("['his']");
        assertThat(ada.container.unsentEdits()).singleElement()
                .satisfies(edit -> assertThat(edit.operation().toJson()).contains("more"));
    }

    @Test
    void aTreeThatIsCreatedLaterIsFoundThroughAHandleInAnother() {
        start("[]");
        SharedTree later = ada.container.create(SharedTree.TYPE);
        later.initialize(SCHEMA, json("['inside']"));
        root(hers).add(TreeContent.of(ada.container.handle(later)));
        rig.service.settle();
        summarize().get();
        Peer late = rig.join();
        Handle handle = Objects.requireNonNull(Handle.read(root(tree(late)).get(0).value()));
        assertThat(text(late.container.channel(handle.path(), SharedTree.TYPE))).isEqualTo("['inside']");
    }

    @Test
    void noSummaryIsWrittenWhileAnOperationCanTakeNodesOutOfACycle() {
        start("[['p'],['q'],'r']");
        TreeNode lost = root(hers).get(0);
        root(hers).get(1).move(0, root(hers), 0, 1);
        root(his).get(0).move(0, root(his), 1, 2);
        ben.link.pauseDown(true);
        rig.service.settle();
        assertThat(lost.status()).isEqualTo(TreeNode.Status.REMOVED);
        assertThat(lost.toJson().toJson()).isEqualTo("[[\"q\"],\"p\"]");
        assertThat(summarize().requireFailure().retryable()).isTrue();
        ben.link.resume();
        assertSettlesAs("['r']");
        advanceMinimum();
        summarize().get();
        assertThat(text(tree(rig.join()))).isEqualTo("['r']");
    }

    @Test
    void aSummaryHasATransactionThatSwapsANodeAndItsChild() {
        start("[['outer',['inner']]]");
        ben.link.pauseDown(true);
        hers.transaction(() -> {
            root(hers).move(1, root(hers).get(0), 1, 2);
            root(hers).get(1).move(1, root(hers), 0, 1);
        });
        rig.service.settle();
        summarize().get();
        Peer late = rig.join();
        root(his).get(0).add(TreeContent.of("his"));
        ben.link.resume();
        assertSettlesAs("[['inner',['outer','his']]]");
        assertThat(text(tree(late))).isEqualTo(text(hers));
    }

    @Test
    void anUnknownVersionQuarantinesTheTreeWhichStaysReadable() {
        start("['a']");
        ben.link.pauseUp(true);
        root(his).add(TreeContent.of("pending"));
        send(commit(8, "[]", ""));
        assertThat(ben.container.quarantined().get("/A/_C")).contains("version 8");
        assertThat(text(his)).isEqualTo("['a','pending']");
        assertThatThrownBy(() -> root(his).remove(0, 1)).hasMessageContaining("channel \"tree\" does not accept edits");
        assertThat(text(his)).isEqualTo("['a','pending']");
        assertThat(summarize().requireFailure().message()).contains("version 8");
        assertThat(text(tree(rig.join()))).isEqualTo("['a']");
    }

    @Test
    void anOperationThatDoesNotFitChangesNothing() {
        start("['a']");
        send(commit(3, "[{'count':1,'effect':{'remove':{'id':0}}},{'count':1}]", ""));
        assertThat(ada.container.quarantined().get("/A/_C")).contains("exceed an array of size 1");
        assertThat(text(hers)).isEqualTo("['a']");
    }

    @Test
    void theMetadataOfACommitStaysInSummaries() throws ProtocolException {
        start("['a']");
        rig.new Raw().submit(("{'type':'idAllocation','contents':{'sessionId':'12345678-0000-4000-8000-000000000000',"
                + "'ids':{'firstGenCount':1,'count':1,'requestedClusterSize':512}}}").replace('\'', '"'), null);
        send(commit(7, "[{'count':1,'effect':{'remove':{'id':0}}}]", ",'customMetadata':{'m':{'why':'tidy'}}"));
        summarize().get();
        SummaryNode.Tree loaded = ChannelDriver.of(tree(rig.join())).summarize();
        assertThat(loaded.tree("indexes").tree("EditManager").requireText("String", "summary"))
                .contains("\"customMetadata\":{\"m\":{\"why\":\"tidy\"}}").endsWith("\"version\":7}");
    }

    @Test
    void aCommitThatAllowsNoChangeHasNoEffectAfterAConcurrentOne() {
        start("['a','b']");
        Rig.Raw raw = rig.new Raw();
        raw.submit(("{'type':'idAllocation','contents':{'sessionId':'12345678-0000-4000-8000-000000000000',"
                + "'ids':{'firstGenCount':1,'count':2,'requestedClusterSize':512}}}").replace('\'', '"'), null);
        String removal = commit(6, "[{'count':1,'effect':{'remove':{'id':0}}}]", "").replace("'data':{",
                "'data':{'noChangeConstraint':{'violated':false},");
        raw.submit(BatchTest.component("_C", removal.replace('\'', '"')), null);
        assertSettlesAs("['b']");
        root(hers).add(TreeContent.of("c"));
        ada.container.flush();
        raw.submit(BatchTest.component("_C", removal.replace("'revision':-1", "'revision':-2").replace('\'', '"')),
                null);
        assertSettlesAs("['b','c']");
        summarize().get();
        assertThat(text(tree(rig.join()))).isEqualTo("['b','c']");
    }

    @Test
    void aSummaryWithUnknownCommitsCanBeReadButNotEdited() throws ProtocolException {
        start("['a']");
        Map<String, SummaryNode> indexes = new HashMap<>(ChannelDriver.of(hers).summarize().tree("indexes").entries());
        indexes.put("EditManager", new SummaryBuilder().text("String", "{\"version\":9}").build());
        SharedTree loaded = SharedTree.TYPE.load("tree", "reader",
                new SummaryBuilder().put("indexes", new SummaryNode.Tree(indexes)).build());
        assertThat(text(loaded)).isEqualTo("['a']");
        assertThatThrownBy(() -> root(loaded).remove(0, 1)).hasMessageContaining("version 9");
    }

    @Test
    void theSizeOfAnOperationDoesNotGrowWithEarlierRemovals() {
        hers.initialize(SCHEMA,
                new TreeContent.Elements("List",
                        IntStream.range(0, 3000).mapToObj(i -> json("'e" + i + "'")).toList()));
        List<String> expected = new ArrayList<>(IntStream.range(0, 3000).mapToObj(i -> "'e" + i + "'").toList());
        Random random = new Random(5);
        TreeNode root = root(hers);
        for (int i = 0; i < 1000; i++) {
            int from = random.nextInt(root.size());
            root.move(0, root, from, from + 1);
            expected.add(0, expected.remove(from));
            root.remove(from, from + 1);
            expected.remove(from);
        }
        rig.service.settle();
        root.move(0, root, 1500, 1501);
        expected.add(0, expected.remove(1500));
        assertSettlesAs("[" + String.join(",", expected) + "]");
        assertThat(rig.operations().get(rig.operations().size() - 1).contents().text()).hasSizeLessThan(1000);
        ChannelDriver.of(his).check();
    }
}
