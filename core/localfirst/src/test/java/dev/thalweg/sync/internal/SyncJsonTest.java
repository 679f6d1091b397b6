package dev.thalweg.sync.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.sync.HubFixture;
import dev.thalweg.sync.PullReply;
import dev.thalweg.sync.PushReply;
import dev.thalweg.sync.SyncHub;
import dev.thalweg.sync.SyncState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The JSON format of requests and responses. */
class SyncJsonTest {
    private final MemoryJournal journal = new MemoryJournal();
    private final SyncHub hub = HubFixture.open(journal);

    @Test
    void requestsAndResponsesSurviveJson() throws ProtocolException {
        TableDocument alice = new TableDocument("alice");
        HubFixture.write(alice, "r", 1);
        HubFixture.sync(alice, hub);
        SyncState state = HubFixture.state(hub);
        assertEquals("{\"frontier\":[[\"alice\",0]],\"versions\":{\"alice\":0}}", SyncJson.state(state).toJson());
        assertEquals(state, SyncJson.readState(SyncJson.state(state)));
        RecordedOutcome<PullReply> reply = new RecordedOutcome<>();
        hub.pull(HubFixture.TABLES, Map.of(), 10, reply);
        JsonObject json = SyncJson.pullReply(reply.get());
        assertEquals(reply.get(), SyncJson.readPullReply(HubFixture.TABLES, JsonValue.parse(json.toJson())));
        assertEquals("[[\"alice\",0]]", json.require("server_frontier").toJson());
        assertEquals("{\"ok\":true,\"merge_ops\":3,\"waiting\":0}", SyncJson.pushReply(new PushReply(3, 0)).toJson());
        JsonObject pull = SyncJson.pull(HubFixture.TABLES, Map.of("bob", 3), 7);
        assertEquals("{\"known_peers\":{\"bob\":2},\"limit\":7}", pull.toJson());
        assertEquals(Map.of("bob", 3), SyncJson.readKnown(pull));
        for (String wrong : List.of("{}", "{\"known_peers\":[]}", "{\"known_peers\":{\"a\":1.5}}",
                "{\"known_peers\":{\"a\":\"1\"}}")) {
            JsonObject body = (JsonObject) JsonValue.parse(wrong);
            assertThrows(ProtocolException.class, () -> SyncJson.readKnown(body), wrong);
        }
        for (String wrong : List.of("{}", "{\"events\":{}}", "{\"events\":[1]}", "{\"events\":[{}]}",
                "{\"events\":[{\"peer\":\"a\",\"counter_start\":0,\"deps\":[],\"ops\":[]}]}",
                "{\"events\":[{\"peer\":\"a\",\"counter_start\":-1,\"deps\":[],\"ops\":[{\"type\":\"delete\","
                        + "\"tbl\":\"t\",\"row_id\":\"r\"}]}]}",
                "{\"events\":[{\"peer\":\"a\",\"counter_start\":0,\"deps\":[[\"a\"]],\"ops\":[{\"type\":\"delete\","
                        + "\"tbl\":\"t\",\"row_id\":\"r\"}]}]}")) {
            JsonObject body = (JsonObject) JsonValue.parse(wrong);
            assertThrows(ProtocolException.class, () -> SyncJson.readEvents(HubFixture.TABLES, body), wrong);
        }
    }
}
