package dev.thalweg.server;

import static dev.thalweg.server.ReplicaService.COUNTER;
import static dev.thalweg.server.ReplicaService.DIRECTORY;
import static dev.thalweg.server.ReplicaService.MAP;
import static dev.thalweg.server.ReplicaService.TEXT;
import static dev.thalweg.server.ReplicaService.TREE;
import static dev.thalweg.server.ReplicaService.edit;
import static dev.thalweg.server.ReplicaService.set;
import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.ReplicaService.Writer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.storage.GitBlob;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which operations the service refuses in every document, and which it stores without understanding them. */
class MalformedOperationsTest {
    private static final String SESSION = "0a0b0c0d-0000-4000-8000-000000000000";
    private static final String BLOB_ATTACH = "{\"type\":\"blobAttach\"}";

    private static ReplicaService service;
    private String id;

    @BeforeAll
    static void start() throws Exception {
        service = new ReplicaService(ResourceLimits.DEFAULT);
    }

    @AfterAll
    static void stop() throws Exception {
        service.close();
    }

    @BeforeEach
    void create() {
        id = service.create();
    }

    static List<String> malformed() {
        return List.of("no JSON", "[]", "{}", edit(MAP, "7"), edit(MAP, "{\"type\":\"set\"}"),
                edit(MAP, "{\"type\":\"shuffle\"}"), set("large", "1e999"), set("large", "{\"a\":[-1e999]}"),
                // The messages of decoders quote these words.
                edit(MAP, "{\"type\":\"sort has version 2\"}"), edit("unknown runtime operation", "{}"),
                edit(MAP, "{\"type\":\"set\",\"key\":\"k\",\"value\":{\"type\":\"SharedLater\"}}"),
                edit(DIRECTORY, "{\"type\":\"compression must be\",\"path\":\"/\"}"),
                edit(COUNTER, "{\"type\":\"increment\",\"incrementAmount\":\"x\"}"),
                edit(TEXT, "{\"type\":0,\"pos1\":99,\"seg\":\"beyond the end\"}"), edit(TREE, "{}"),
                edit(TREE, "{\"version\":3,\"originatorId\":\"" + SESSION + "\",\"revision\":5,\"changeset\":[]}"),
                edit("missing", "{}"), group(set("first", "1"), edit(MAP, "{}")), allocation(SESSION, 7),
                "{\"type\":\"alias\",\"contents\":{\"alias\":\"a\",\"internalId\":\"missing\"}}",
                "{\"type\":\"attach\",\"contents\":{\"id\":\"A\",\"snapshot\":{\"entries\":[]}}}",
                attach(SharedMap.TYPE.attributes().type()), BLOB_ATTACH,
                "{\"packedContents\":\"AAAA\"}", chunk(2, 2, "}"),
                chunk(1, 2, "{").replace("chunkedOp", "\\u0063hunkedOp"));
    }

    @ParameterizedTest
    @MethodSource("malformed")
    void aMalformedOperationIsRefusedBeforeItIsSequenced(String operation) throws Exception {
        Writer ada = service.writer(id, "ada");
        Writer ben = service.writer(id, "ben");
        ada.accepted(set("before", "1"));
        ben.send(operation, "{}");
        ben.send(set("later on the same connection", "1"), "{}");
        assertThat(ben.nack()).startsWith("403 Edit rejected: The edit is malformed: ");
        ada.accepted(set("after", "2"));
        ada.accepted(edit(TEXT, "{\"type\":0,\"pos1\":0,\"seg\":\"fine\"}"));
        assertThat(service.operations(id)).hasSize(3);
        assertThat(service.keys(id)).containsExactly("after", "before");
        Container reader = join(service.containers.getContainer(id, ReplicaService.SCHEMA));
        assertThat(join(service.containers.call(reader::quarantined))).isEmpty();
    }

    static List<String> unknown() {
        return List.of("{\"type\":\"ofALaterVersion\",\"contents\":{}}",
                "{\"type\":\"GC\",\"contents\":{\"type\":\"Sweep\",\"deletedNodeIds\":[]}}",
                group(attach("https://example.org/ink"), edit("new", "\"a stroke\"")),
                edit(TREE, "{\"version\":99}"), edit(TREE, "{\"version\":\"shared-branches|v0.1\"}"),
                set("deep", "[".repeat(1000) + "]".repeat(1000)),
                edit(DIRECTORY, "{\"type\":\"clear\",\"path\":\"" + "/a".repeat(300) + "\"}"),
                edit(MAP, "{\"type\":\"set\",\"key\":\"k\",\"value\":{\"type\":\"Shared\",\"value\":\"x\"}}"),
                "{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"type\":\"new\",\"content\":{}}}}");
    }

    @ParameterizedTest
    @MethodSource("unknown")
    void whatOtherClientsMayUnderstandIsStoredAndTheRestIsStillChecked(String operation) throws Exception {
        Writer ada = service.writer(id, "ada");
        ada.accepted(operation);
        assertThat(ada.refused(edit(COUNTER, "{}"))).startsWith("403");
        // The replica that is loaded after the refusal judges in the same way.
        assertThat(service.writer(id, "ada").refused(edit(TEXT, "{}"))).startsWith("403");
    }

    @ParameterizedTest
    @ValueSource(strings = {"part:write:map", "part:write:tree"})
    void aLimitedTokenCannotWriteAnUnknownFormat(String scope) throws Exception {
        assertThat(service.writer(id, "ada", List.of(Scopes.READ, scope)).refused(edit(TREE, "{\"version\":\"next\"}")))
                .contains("403", "cannot be checked");
        assertThat(service.operations(id)).isEmpty();
    }

    @Test
    void anAttachmentKeepsItsContent() throws Exception {
        String first = upload("first");
        String second = upload("second");
        Writer ada = service.writer(id, "ada");
        ada.accepted(BLOB_ATTACH, attachment("photo", first));
        ada.accepted(BLOB_ATTACH, attachment("photo", first));
        assertThat(service.writer(id, "ben").refused(BLOB_ATTACH, attachment("photo", second)))
                .contains("403", "photo already has other content");
        assertThat(service.writer(id, "ben").refused(BLOB_ATTACH, attachment(first, second)))
                .contains("403", first + " already has other content");
    }

    @Test
    void anAttachmentNeedsItsBytes() throws Exception {
        String commit = service.store.ref(new DocumentKey(TestServer.TENANT, id), id);
        for (String blobId : List.of(GitBlob.of("later").id(), "no id", Objects.requireNonNull(commit))) {
            assertThat(service.writer(id, "ada").refused(BLOB_ATTACH, attachment("photo", blobId)))
                    .contains("403", "lacks the bytes");
        }
        assertThat(service.operations(id)).isEmpty();

        service.writer(id, "ada").accepted(BLOB_ATTACH, attachment("photo", upload("later")));
    }

    private String upload(String content) throws StoreException {
        GitBlob blob = GitBlob.of(content);
        service.store.write(List.of(new StoreWrite.Put(new DocumentKey(TestServer.TENANT, id), List.of(blob))));
        return blob.id();
    }

    private static String attachment(String localId, String blobId) {
        return JsonObject.builder().put("localId", localId).put("blobId", blobId).build().toJson();
    }

    @Test
    void anIdSessionBelongsToItsUser() throws Exception {
        service.writer(id, "ada").accepted(allocation(SESSION, 1));
        for (String spelling : List.of(SESSION, "0a0b0c0d00005000c000000000000000")) {
            assertThat(service.writer(id, "ben").refused(allocation(spelling, 2))).contains("belongs to another user");
        }
        assertThat(service.writer(id, "ben").refused(
                edit(TREE, "{\"version\":3,\"originatorId\":\"" + SESSION + "\",\"revision\":-1,\"changeset\":[]}")))
                .contains("belongs to another user");
        service.writer(id, "ada").accepted(allocation(SESSION, 2));
    }

    @Test
    void aBatchIdIsNotRepeatedOrTakenFromAnotherUser() throws Exception {
        Writer ada = service.writer(id, "ada");
        ada.accepted(set("a", "1"));
        Writer ben = service.writer(id, "ben");
        ben.accepted(set("b", "1"), "{\"batchId\":\"laptop_[1]\"}");
        assertThat(ben.refused(set("again", "1"), "{\"batchId\":\"laptop_[1]\"}")).startsWith("409");
        String first = "{\"batchId\":\"" + ada.socket.clientId() + "_[1]\"}";
        assertThat(service.writer(id, "ada").refused(set("again", "1"), first)).startsWith("409");
        assertThat(service.writer(id, "ben").refused(set("taken", "1"), first.replace("[1]", "[2]")))
                .contains("belongs to another user");
        ada.accepted(set("c", "1"));
        assertThat(service.keys(id)).containsExactly("a", "b", "c");
    }

    @Test
    void chunksAndUngroupedBatchesAreSequencedTogether() throws Exception {
        Writer ada = service.writer(id, "ada");
        Writer ben = service.writer(id, "ben");
        String whole = set("chunked", "1");
        ada.send(set("first", "1"), "{\"batch\":true}");
        ada.send(chunk(1, 2, whole.substring(0, 20)), "{}");
        ada.send(chunk(2, 2, whole.substring(20)), "{}");
        ada.socket.ping();
        ben.accepted(set("between", "1"));
        assertThat(service.operations(id)).hasSize(1);
        ada.accepted(set("last", "1"), "{\"batch\":false}");
        assertThat(service.keys(id)).containsExactly("between", "chunked", "first", "last");
    }

    @Test
    void noPartOfARefusedOrAbandonedBatchIsStored() throws Exception {
        Writer ada = service.writer(id, "ada");
        ada.send(set("first", "1"), "{\"batch\":true}");
        assertThat(ada.refused(edit(MAP, "{}"), "{\"batch\":false}")).startsWith("403");
        Writer ben = service.writer(id, "ben");
        ben.send(chunk(1, 2, edit(MAP, "{}")), "{}");
        assertThat(ben.refused(chunk(2, 2, ""))).startsWith("403");
        Writer leaving = service.writer(id, "cy");
        leaving.send(chunk(1, 2, "{"), "{}");
        leaving.socket.close();
        ada.socket.op(op -> RawClient.isType(op, "leave") && op.toJson().contains(leaving.socket.clientId()));
        assertThat(service.operations(id)).isEmpty();
        assertThat(service.server.started().replicas().incomplete(0)).isZero();
    }

    @Test
    void incompleteBatchesHaveLimitsOfSizeAndMemory() throws Exception {
        try (ReplicaService small = new ReplicaService(
                ResourceLimits.DEFAULT.with(Limit.MAX_BATCH, 3000).with(Limit.BATCH_MEMORY, 1000))) {
            String document = small.create();
            String part = "x".repeat(2000);
            Writer ada = small.writer(document, "ada");
            ada.send(chunk(1, 9, part), "{}");
            ada.socket.ping();
            small.writer(document, "cy").accepted(set("a", "1"));
            assertThat(small.writer(document, "ben").refused(chunk(1, 9, part))).startsWith("429 Too many large edits");
            assertThat(ada.refused(chunk(2, 9, part))).contains("403", "the limit is 3000");
        }
    }

    @Test
    void anIncompleteBatchExpires() throws Exception {
        try (ReplicaService hasty = new ReplicaService(ResourceLimits.DEFAULT.with(Limit.BATCH_IDLE_TIME, 50))) {
            assertThat(hasty.writer(hasty.create(), "ada").refused(set("a", "1"), "{\"batch\":true}"))
                    .isEqualTo("429 The rest of a batch did not arrive within 50 ms");
        }
    }

    @Test
    void aLargeEditOfARealClientIsApplied() throws Exception {
        byte[] noise = new byte[1_000_000];
        new Random(1).nextBytes(noise);
        Container container = join(service.containers.getContainer(id, ReplicaService.SCHEMA));
        join(service.containers.run(() -> container.object("map", SharedMap.TYPE).set("large",
                JsonValue.of(Base64.getEncoder().encodeToString(noise)))));
        join(service.containers.saved(container));
        assertThat(service.operations(id)).hasSizeGreaterThan(3);
        assertThat(service.keys(id)).containsExactly("large");
    }

    private static String group(String... members) {
        return "{\"type\":\"groupedBatch\",\"contents\":[{\"contents\":" + String.join("},{\"contents\":", members)
                + "}]}";
    }

    private static String chunk(int number, int total, String text) {
        return JsonObject.of("type", JsonValue.of("chunkedOp"), "contents",
                JsonObject.builder().put("chunkId", number).put("totalChunks", total).put("contents", text).build())
                .toJson();
    }

    private static String allocation(String session, int first) {
        return "{\"type\":\"idAllocation\",\"contents\":{\"sessionId\":\"" + session + "\",\"ids\":{\"firstGenCount\":"
                + first + ",\"count\":1,\"requestedClusterSize\":8}}}";
    }

    /* Adds a channel that has attributes but no content. */
    private static String attach(String type) {
        String attributes = JsonObject.builder().put("type", type).put("snapshotFormatVersion", "0.2")
                .put("packageVersion", "2.0.0").build().toJson();
        return "{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"type\":\"attach\",\"content\":"
                + "{\"id\":\"new\",\"snapshot\":{\"entries\":[{\"path\":\".attributes\",\"type\":\"Blob\",\"value\":"
                + "{\"contents\":" + JsonValue.of(attributes).toJson() + "}}]}}}}}";
    }
}
