package dev.thalweg.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.container.internal.replica.ReplicaSource;
import dev.thalweg.container.internal.replica.ReplicaTooLarge;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.lz4.internal.Lz4Frame;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.Blobs;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The service's replica accepts all that Fluid's own packages have sent in the recorded corpora. */
class ReplicaCorporaTest {
    @Test
    void noOperationOfTheRepositorysCorporaIsRefused() throws Exception {
        assertThat(follow(Repository.root().resolve("tools/testkit-tests/src/test/resources/corpora")))
                .isGreaterThan(1000);
    }

    @Test
    @Tag("slow")
    void noOperationOfTheLargeCorporaIsRefused() throws Exception {
        Path folder = CorpusFiles.folder().resolve("fluid-corpora");
        assumeTrue(Files.isDirectory(folder), "there is no " + folder);
        assertThat(follow(folder)).isGreaterThan(10_000);
    }

    @Test
    void aCompressedBatchIsNotParsedIfItNeedsTooMuchMemory() throws Exception {
        ContainerReplica replica = new ContainerReplica(ChannelTypes.of(SharedMap.TYPE),
                new ReplicaSource("document", summary(SharedMap.TYPE, JsonObject.EMPTY), 1_000_000, new HashMap<>()));
        byte[] packed = Lz4Frame.encode(("[[" + "0,".repeat(100_000) + "0]]").getBytes(StandardCharsets.UTF_8));
        SequencedMessage message = new SequencedMessage("c0", 1, 0, 1, 0, MessageType.OP,
                MessageBody.nested(JsonObject.of("packedContents", JsonValue.of(Blobs.encode(packed)))), null, "lz4",
                null, 0);
        assertThatThrownBy(() -> replica.prepare(List.of(message))).isInstanceOf(ReplicaTooLarge.class);
        assertThat(replica.sequenceNumber()).isZero();
    }

    /* Returns the number of operations. */
    private static int follow(Path folder) throws Exception {
        int operations = 0;
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".jsonl.gz")).toList()) {
                try (BufferedReader lines = CorpusFiles.open(file)) {
                    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                        if (JsonValue.parse(line) instanceof JsonObject script && script.has("log")) {
                            operations += follow(script);
                        }
                    }
                }
            }
        }
        return operations;
    }

    private static int follow(JsonObject script) throws ProtocolException {
        StructureModel<?> model = Models.find(script.string("dds"));
        ChannelType<?> type = model == null ? SharedTree.TYPE : model.type();
        JsonObject initial = Objects.requireNonNullElse(script.optionalObject("initial"), JsonObject.EMPTY);
        ContainerReplica replica = ContainerReplica.load(ChannelTypes.of(type), "document", summary(type, initial));
        int operations = 0;
        for (JsonValue entry : script.array("log").values()) {
            ReplicaBatch batch = replica.prepare(List.of(message((JsonObject) entry)));
            assertThat(batch.apply()).as("%s, seed %s: %s", script.get("dds"), script.get("seed"), entry).isNull();
            operations += batch.operations().size();
        }
        return operations;
    }

    private static StoredSummary summary(ChannelType<?> type, JsonObject initial) throws ProtocolException {
        SummaryBuilder root = new SummaryBuilder().text(".metadata", "{}").put(ProtocolState.FOLDER,
                ProtocolState.initial().toSummary());
        SummaryNode.Tree content;
        if (initial.has("idCompressor")) {
            root.text(".idCompressor", initial.require("idCompressor").toJson());
            content = Summaries.fromJson(initial.object("summary"));
        } else {
            SharedObject<?, ?> empty = type.create("channel", "creator");
            content = ChannelDriver.of(empty).summarize();
        }
        Map<String, SummaryNode> channel = new LinkedHashMap<>(content.entries());
        channel.put(".attributes", SummaryNode.Blob.of(type.attributes().toJson().toJson()));
        SummaryNode.Tree store = new SummaryBuilder().text(".component", "{}")
                .put(".channels", new SummaryBuilder().put("channel", new SummaryNode.Tree(channel)).build()).build();
        return new StoredSummary("first", root.put(".channels", new SummaryBuilder().put("A", store).build()).build());
    }

    private static SequencedMessage message(JsonObject entry) throws ProtocolException {
        String client = entry.string("client");
        MessageType type = MessageType.of(entry.string("type"));
        int number = (int) entry.number("seq");
        int minimum = (int) entry.number("msn");
        if (type == MessageType.JOIN || type == MessageType.LEAVE) {
            Client writer = ContainerServices.WRITER.granted(JsonObject.of("id", JsonValue.of("one user")), List.of());
            RawJson data = MessageBody
                    .nested(type == MessageType.JOIN ? MessageBody.joinData(client, writer) : JsonValue.of(client));
            return new SequencedMessage(null, number, minimum, -1, -1, type, null, null, null, data, 0);
        }
        List<JsonValue> members = new ArrayList<>();
        if (entry.get("ids") instanceof JsonObject ids) {
            members.add(JsonObject.of("contents", envelope("idAllocation", ids)));
        }
        for (JsonValue contents : entry.optionalArray("contents").values()) {
            JsonObject inner = JsonObject.of("type", JsonValue.of("op"), "content",
                    JsonObject.of("address", JsonValue.of("channel"), "contents", contents));
            members.add(JsonObject.of("contents",
                    envelope("component", JsonObject.of("address", JsonValue.of("A"), "contents", inner))));
        }
        return new SequencedMessage(client, number, minimum, (int) entry.number("csn"), (int) entry.number("refSeq"),
                type, MessageBody.nested(envelope("groupedBatch", new JsonArray(members))), null, null, null, 0);
    }

    private static JsonObject envelope(String type, JsonValue contents) {
        return JsonObject.of("type", JsonValue.of(type), "contents", contents);
    }
}
