package dev.thalweg.dds.string;

import static org.assertj.core.api.Assertions.assertThat;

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
}
