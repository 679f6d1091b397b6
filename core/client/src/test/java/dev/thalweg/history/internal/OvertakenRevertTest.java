package dev.thalweg.history.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.Rig;
import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.HistoryRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Bob's edit arrives after each step of a revert in turn. No step may let the revert overwrite it. */
class OvertakenRevertTest {
    private static final ContainerSchema PARTS = ContainerSchema.builder().object("form", SharedTree.TYPE).build();
    private static final TreeSchema SCHEMA = new TreeSchema(FieldSchema.required("form"),
            Map.of("form", new NodeSchema.MapNode(List.of(TreeSchema.STRING))));

    private static TreeNode form(Peer peer) {
        return Objects.requireNonNull(peer.container.object("form", SharedTree.TYPE).root());
    }

    @Test
    void aConcurrentWriteStays() throws ProtocolException {
        int steps = 0;
        while (overtake(steps)) {
            steps++;
        }
        assertThat(steps).isGreaterThan(3);
    }

    /* Returns false if the revert needs fewer steps. */
    private static boolean overtake(int steps) throws ProtocolException {
        Rig rig = new Rig(PARTS, SharedTree.TYPE).checked();
        rig.service.replayWith(new InMemoryReplaying(rig.types, rig.timers, rig.ids));
        Peer ada = rig.create();
        ada.container.object("form", SharedTree.TYPE).initialize(SCHEMA,
                new TreeContent.Fields("form", Map.of("city", TreeContent.of("Bath"))));
        rig.service.advance(100);
        Peer bob = rig.join();
        form(bob).set("zip", TreeContent.of("BA1"));
        form(ada).set("city", TreeContent.of("Slip"));
        rig.service.advance(100);
        form(ada).set("city", TreeContent.of("Wells"));
        rig.service.advance(100);
        JsonObject arguments = (JsonObject) JsonValue.parse("""
                {"edits": [{"sequenceNumber": %d, "changes": [{"part": "form", "path": ["city"], "kind": "set"}]}]}"""
                .formatted(rig.operations().getLast().sequenceNumber()));
        bob.link.pauseUp(true);
        form(bob).set("city", TreeContent.of("York"));
        rig.service.advance(100);

        RecordedOutcome<JsonObject> reverted = new RecordedOutcome<>();
        HistoryService.request(rig.service.link(JsonObject.of("id", JsonValue.of("keeper")), Scopes.ALL)
                .open(rig.documentId), HistoryRequest.REVERT, arguments, reverted);
        boolean isRunning = true;
        for (int i = 0; i < steps && isRunning; i++) {
            rig.timers.advance(0);
            isRunning = rig.service.step();
        }
        bob.link.pauseUp(false);
        rig.service.advance(5000);
        assertThat(reverted.get()).isNotNull();
        assertThat(form(ada).value("city")).as("after %d steps", steps).isEqualTo(JsonValue.of("York"));
        return isRunning;
    }
}
