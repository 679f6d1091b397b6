package dev.thalweg.dds.string;

import static org.assertj.core.api.Assertions.assertThat;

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

        assertThat(ada.copy().string.driver().summarize().toString()).contains("\"removedClientIds\":[\"c0\",\"c1\"]");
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

        String operations = Objects.requireNonNull(loaded.string.driver().summarize().tree("content"))
                .requireText("catchupOps", "the summary");
        List<String> authors = new ArrayList<>();
        for (JsonValue value : ((JsonArray) JsonValue.parse(operations)).values()) {
            JsonObject message = (JsonObject) value;
            authors.add(message.string("clientId") + " at " + message.integer("sequenceNumber", 0, 9));
        }
        assertThat(authors).containsOnly("c0 at 3", "c1 at 4");
        assertThat(loaded.copy().string.getText()).isEqualTo("d");
    }
}
