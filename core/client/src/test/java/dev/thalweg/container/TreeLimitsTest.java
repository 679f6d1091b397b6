package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Trees that are very deep or have unknown versions. */
class TreeLimitsTest {
    private static final ContainerSchema OBJECTS = ContainerSchema.builder().object("tree", SharedTree.TYPE)
            .object("sandbags", SharedCounter.TYPE).object("gauges", SharedMap.TYPE).build();
    private static final TreeSchema SCHEMA = new TreeSchema(FieldSchema.required("List"),
            Map.of("List", new NodeSchema.ArrayNode(List.of("List", TreeSchema.STRING))));
    private static final String TREE = ".channels/A/.channels/_C/";
    private static final String SESSION = "12345678-0000-4000-8000-000000000000";

    private final Rig rig = new Rig(OBJECTS, SharedTree.TYPE, SharedCounter.TYPE, SharedMap.TYPE);

    private static SharedTree tree(Peer peer) {
        return peer.container.object("tree", SharedTree.TYPE);
    }

    private static TreeNode node(Peer peer, int depth) {
        TreeNode node = Objects.requireNonNull(tree(peer).root());
        for (int i = 0; i < depth; i++) {
            node = node.get(0);
        }
        return node;
    }

    /* Returns lists inside each other. The one at a depth holds a string. */
    private static TreeContent lists(int depth) {
        JsonValue content = JsonArray.of(JsonValue.of("end"));
        for (int i = 0; i < depth; i++) {
            content = JsonArray.of(content);
        }
        return TreeContent.of(content);
    }

    private Peer start(int depth) {
        Peer peer = rig.create();
        tree(peer).initialize(SCHEMA, lists(depth));
        rig.service.settle();
        return peer;
    }

    private RecordedOutcome<SummaryReport> summarize() {
        RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
        Container.summarize(rig.services(rig.service.link(), Rig.SUMMARIZER), rig.documentId, summary);
        rig.service.settle();
        return summary;
    }

    /* Sends an operation of a channel between an allocation of ids and an increment. */
    private void sendInGroup(String channel, String operation) {
        rig.new Raw().submit(("{'type':'groupedBatch','contents':[{'contents':{'type':'idAllocation','contents':{"
                + "'sessionId':'" + SESSION + "','ids':{'firstGenCount':1,'count':1,'requestedClusterSize':512}}}},"
                + "{'contents':" + BatchTest.component(channel, operation) + "},{'contents':"
                + BatchTest.component("_E", "{'type':'increment','incrementAmount':3}") + "}]}").replace('\'', '"'),
                null);
    }

    private static String removalAt(int depth) {
        String down = "'fieldKind':'ModularEditBuilder.Generic','change':[[0,{'fieldChanges':[{'fieldKey':'',";
        return "{'revision':-1,'originatorId':'" + SESSION + "','version':3,'note':'\\'[[','changeset':[{'data':{"
                + "'changes':[{'fieldKey':'rootFieldKey'," + down.repeat(depth + 1)
                + "'fieldKind':'Sequence','change':[{'count':1,'effect':{'remove':{'id':0}}}]"
                + "}]}]]".repeat(depth + 1) + "}]}}]}";
    }

    private static SummaryNode withVersion9(SummaryNode node, String path) throws ProtocolException {
        if (node instanceof SummaryNode.Blob blob) {
            return SummaryNode.Blob
                    .of(((JsonObject) JsonValue.parse(blob.text())).with("version", JsonValue.of(9)).toJson());
        }
        String[] names = path.split("/", 2);
        Map<String, SummaryNode> entries = new LinkedHashMap<>(((SummaryNode.Tree) node).entries());
        entries.put(names[0], withVersion9(Objects.requireNonNull(entries.get(names[0])), names[names.length - 1]));
        return new SummaryNode.Tree(entries);
    }

    private Peer openWithVersion9(String blob) throws ProtocolException {
        Peer creator = rig.detached();
        tree(creator).initialize(SCHEMA, lists(0));
        rig.found((SummaryNode.Tree) withVersion9(ContainerRuntime.of(creator.container).writer.create(), TREE + blob));
        return rig.join();
    }

    @Test
    void anEditThatIsTooDeepNamesTheLimitAndSendsNothing() {
        Peer ada = start(108);
        node(ada, 0).add(lists(1));
        rig.service.settle();
        JsonValue before = tree(ada).snapshot();
        assertThatThrownBy(() -> node(ada, 108).add(lists(0))).isInstanceOf(IllegalArgumentException.class)
                .hasMessage("the edit would put a node 109 levels below the root, the limit is 108");
        assertThatThrownBy(() -> node(ada, 0).add(lists(130))).hasMessageContaining("a node 131 levels");
        assertThatThrownBy(() -> node(ada, 107).move(0, node(ada, 0), 1, 2)).hasMessageContaining("a node 109 levels");
        assertThatThrownBy(() -> tree(rig.detached()).initialize(SCHEMA, lists(109)))
                .hasMessageContaining("a node 109 levels");
        assertThat(ada.container.dirty()).isFalse();
        assertThat(tree(ada).snapshot()).isEqualTo(before);
    }

    @Test
    void theDeepestNodeCanBeEditedOfflineAndFromAStore() {
        Device device = new Device(rig.checked(), OBJECTS);
        Device.Program first = device.open(true);
        first.container().object("tree", SharedTree.TYPE).initialize(SCHEMA, lists(108));
        rig.service.advance(1_000);
        first.link.cut();
        Peer offline = new Peer(first.link, first.container());
        node(offline, 108).add(TreeContent.of("x"));
        node(offline, 108).move(0, node(offline, 108), 1, 2);
        node(offline, 107).move(0, node(offline, 108), 1, 2);
        first.store();
        first.kill();
        device.open(true);

        assertThat(node(rig.join(), 106).toJson().toJson()).isEqualTo("[[\"end\",[\"x\"]]]");
    }

    @Test
    void anEditIsReturnedIfAConcurrentMoveHasMadeItTooDeep() {
        Peer ada = start(0);
        node(ada, 0).insert(0, List.of(lists(0), lists(9)));
        rig.service.settle();
        Peer bob = rig.join();
        bob.container.disconnect();
        node(bob, 1).insert(0, List.of(lists(106)));
        bob.container.flush();
        node(bob, 108).add(TreeContent.of("x"));
        node(ada, 0).get(1).get(0).get(0).move(0, node(ada, 0), 0, 1);
        rig.service.settle();
        bob.container.connect();
        rig.service.settle();

        assertThat(bob.rejected).hasSize(1);
        assertThat(ada.container.quarantined()).isEmpty();
        assertThat(tree(ada).snapshot()).isEqualTo(tree(bob).snapshot());
    }

    @Test
    void aDeepOperationOfAnotherClientIsAppliedAndSummarized() {
        Peer ada = start(108);
        sendInGroup("_C", removalAt(108));
        summarize().get();
        for (Peer peer : List.of(ada, rig.join())) {
            assertThat(node(peer, 108).size()).isZero();
            assertThat(peer.sandbags().value()).isEqualTo(3);
            node(peer, 0).add(TreeContent.of("x"));
            rig.service.settle();
            assertThat(peer.container.quarantined()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {110, 5000})
    void aDeeperOneQuarantinesOnlyTheTreeAndStaysInTheLog(int depth) {
        Peer ada = start(1);
        sendInGroup("_C", removalAt(depth));
        assertThat(ada.container.quarantined()).containsOnlyKeys("/A/_C");
        assertThat(ada.sandbags().value()).isEqualTo(3);
        assertThat(tree(ada).snapshot().toJson()).isEqualTo("[[\"end\"]]");
        assertThat(summarize().requireFailure().message()).contains("more than 560 nested");
    }

    @Test
    void aValueThatIsTooDeepQuarantinesItsMap() {
        Peer ada = start(1);
        sendInGroup("_G", "{'type':'set','key':'k','value':{'type':'Plain','value':" + "[".repeat(200)
                + "]".repeat(200) + "}}");
        assertThat(ada.container.quarantined()).containsOnlyKeys("/A/_G");
        assertThat(ada.sandbags().value()).isEqualTo(3);
        assertThat(summarize().requireFailure().message()).contains("more than 156 nested");
    }

    @ParameterizedTest
    @CsvSource({"Forest/ForestTree,the forest", "Schema/SchemaString,the schema",
        "DetachedFieldIndex/DetachedFieldIndexBlob,the index of detached trees"})
    void aSummaryOfAnUnknownVersionQuarantinesOnlyTheTree(String blob, String what) throws ProtocolException {
        Peer ada = openWithVersion9("indexes/" + blob);
        String reason = what + " has version 9";
        assertThatThrownBy(() -> tree(ada).root()).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(reason);
        assertThatThrownBy(() -> tree(ada).initialize(SCHEMA, lists(0))).hasMessageContaining(reason);
        ada.sandbags().increment(2);
        rig.service.settle();
        summarize().get();
        Peer late = rig.join();
        assertThat(late.sandbags().value()).isEqualTo(2);
        assertThat(late.container.quarantined()).containsOnlyKeys("/A/_C");
        assertThat(late.container.quarantined().get("/A/_C")).contains(reason);
        assertThat(ContainerRuntime.of(late.container).stores.resolve("/A/_C").unread())
                .isEqualTo(ContainerRuntime.of(ada.container).stores.resolve("/A/_C").unread());

        sendInGroup("_C", removalAt(0));
        assertThat(late.sandbags().value()).isEqualTo(5);
        assertThat(summarize().requireFailure().message()).contains(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {".metadata", "indexes/Forest/.metadata", "indexes/EditManager/.metadata"})
    void aTreeWithAnUnknownLayoutCanOnlyBeRead(String blob) throws ProtocolException {
        Peer ada = openWithVersion9(blob);
        assertThat(tree(ada).snapshot().toJson()).isEqualTo("[\"end\"]");
        assertThatThrownBy(() -> node(ada, 0).remove(0, 1)).hasMessageContaining("version 9");
    }
}
