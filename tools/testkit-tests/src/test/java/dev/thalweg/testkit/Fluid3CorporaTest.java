package dev.thalweg.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.schema.internal.DataTypes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads documents of Fluid 3.0.2: the first summary with the messages that follow it, and a later summary. */
@Tag("slow")
class Fluid3CorporaTest {
    /* The clients of the recordings have set one field of the tree to x0, x1 and so on. */
    private static final Pattern ITEM = Pattern.compile("\\bx(\\d+)\\b");

    @ParameterizedTest
    @ValueSource(strings = {"default", "oldest-client-3.0.0"})
    void summariesAndOperationsAreReadCompletely(String name) throws Exception {
        Path file = CorpusFiles.folder().resolve("fluid-captures/fluid-3/" + name + ".json");
        assumeTrue(Files.exists(file), "there is no " + file);
        JsonObject recording = (JsonObject) JsonValue.parse(Files.readString(file));

        ContainerReplica replica = load(recording.object("first"));
        for (JsonValue message : recording.array("ops").values()) {
            assertThat(replica.prepare(List.of(SequencedMessage
                    .read(new JsonReader(message.toJson(), JsonLimits.DEFAULT)))).apply()).as("%s", message).isNull();
        }
        assertThat(replica.unreadable(null)).isNull();
        assertThat(items(tree(replica))).containsExactly(items(recording.array("ops")).getLast());

        JsonObject last = recording.object("last");
        assertThat(items(tree(load(last)))).containsExactly(items(last).getLast());
    }

    private static ContainerReplica load(JsonObject summary) throws ProtocolException {
        ContainerReplica replica = ContainerReplica.load(
                ChannelTypes.of(DataTypes.all().toArray(ChannelType<?>[]::new)), "document",
                new StoredSummary("recorded", Summaries.fromJson(summary)));
        assertThat(replica.unreadable(null)).isNull();
        return replica;
    }

    private static JsonValue tree(ContainerReplica replica) {
        return replica.container().object("tree", SharedTree.TYPE).snapshot();
    }

    private static List<Integer> items(JsonValue json) {
        return ITEM.matcher(json.toJson()).results().map(item -> Integer.valueOf(item.group(1))).sorted().toList();
    }
}
