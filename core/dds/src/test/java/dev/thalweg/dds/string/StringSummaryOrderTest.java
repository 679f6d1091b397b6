package dev.thalweg.dds.string;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class StringSummaryOrderTest {
    /* Version 1 has only the first removal's sequence number. Fluid cannot load one that names two clients for it. */
    @Test
    void aLoadedStringKeepsTheOrderOfThoseWhoRemovedText() {
        StringNetwork network = new StringNetwork(WriteOption.SNAPSHOT_V1);
        StringNetwork.Client ada = network.join(WriteOption.SNAPSHOT_V1);
        StringNetwork.Client ben = network.join(WriteOption.SNAPSHOT_V1);
        ada.string.insertText(0, "abcd");
        network.settle();
        ada.string.removeText(0, 3);
        ben.string.removeText(1, 2);
        network.settle();

        assertThat(ChannelDriver.of(ada.copy().string).summarize().toString())
                .contains("\"removedClientIds\":[\"c0\",\"c1\"]");
    }

    /* Of two removals with the same sequence number, Fluid takes the second for the first, and then fails to load. */
    @Test
    void overlappingRemovalsFromVersion1GetDifferentNumbersInTheDefaultFormat() throws ProtocolException {
        StringNetwork network = new StringNetwork();
        StringNetwork.Client ada = network.join(WriteOption.SNAPSHOT_V1);
        StringNetwork.Client ben = network.join();
        ada.string.insertText(0, "abcd");
        network.settle();
        ada.string.removeText(0, 3);
        ben.string.removeText(1, 2);
        network.settle();
        StringNetwork.Client loaded = ada.copy();

        String operations = Objects.requireNonNull(ChannelDriver.of(loaded.string).summarize().tree("content"))
                .requireText("catchupOps", "the summary");
        List<String> authors = new ArrayList<>();
        for (JsonValue value : ((JsonArray) JsonValue.parse(operations)).values()) {
            JsonObject message = (JsonObject) value;
            authors.add(message.string("clientId") + " at " + message.integer("sequenceNumber", 0, 9));
        }
        assertThat(authors).containsOnly("c0 at 3", "c1 at 4");
        assertThat(loaded.copy().string.getText()).isEqualTo("d");
    }

    @Test
    void onlyInsertionsThatContinueEachOtherInOneBatchAreJoined() throws ProtocolException {
        StringNetwork network = new StringNetwork();
        StringNetwork.Client ada = network.join();
        StringNetwork.Client ben = network.join();
        JsonObject bold = JsonObject.of("bold", JsonValue.of(true));
        ada.string.groupOperation(List.of(insert(0, "a", JsonObject.EMPTY), insert(1, "bc", JsonObject.EMPTY),
                insert(3, "d", JsonObject.EMPTY), insert(1, "e", JsonObject.EMPTY), insert(2, "f", bold),
                insert(3, "g", bold)));
        ada.string.insertText(4, "h", bold);
        ada.sequence(2).receive(2);
        StringNetwork.Client loaded = ada.copy();

        assertThat(segments(ada)).containsExactly("\"abcd\"", "\"e\"", "{\"text\":\"fg\",\"props\":{\"bold\":true}}",
                "{\"text\":\"h\",\"props\":{\"bold\":true}}");
        // Ben has seen the batch, but not the insertion after it.
        ben.receive(1);
        ben.string.removeText(3, 6);
        network.settle();
        assertThat(loaded.string.getText()).isEqualTo("aefhd");
        assertThat(loaded.string.snapshot()).isEqualTo(ada.string.snapshot());
    }

    @Test
    void joinedInsertionsHaveALimitedLength() throws ProtocolException {
        StringNetwork network = new StringNetwork();
        StringNetwork.Client ada = network.join();
        List<StringEdit> lines = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            lines.add(insert(100 * i, "x".repeat(100), JsonObject.EMPTY));
        }
        ada.string.groupOperation(lines);
        network.settle();

        assertThat(segments(ada)).map(String::length).containsExactly(4_002, 4_002, 2_002);
    }

    private static StringEdit insert(int position, String text, JsonObject properties) {
        return new StringEdit.Insert(position, new Segment.Text(text, properties));
    }

    /* Returns the JSON of what the operations of a client's summary insert. */
    private static List<String> segments(StringNetwork.Client client) throws ProtocolException {
        String operations = Objects.requireNonNull(ChannelDriver.of(client.string).summarize().tree("content"))
                .requireText("catchupOps", "the summary");
        List<String> segments = new ArrayList<>();
        for (JsonValue message : ((JsonArray) JsonValue.parse(operations)).values()) {
            segments.add(((JsonObject) message).object("contents").require("seg").toJson());
        }
        return segments;
    }
}
