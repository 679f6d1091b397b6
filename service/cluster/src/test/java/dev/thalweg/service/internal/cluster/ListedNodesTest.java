package dev.thalweg.service.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListedNodesTest {
    @Test
    void aNameStandsForItsAddresses() {
        ListedNodes nodes = new ListedNodes(List.of("localhost:7072", "127.0.0.3:7072", "127.0.0.2:7073",
                "127.0.0.2:7072", "x".repeat(64) + ".invalid:7072"));
        assertThat(nodes.others("127.0.0.2:7073")).contains("127.0.0.1:7072", "127.0.0.2:7072", "127.0.0.3:7072")
                .doesNotContain("127.0.0.2:7073").isSorted();
        assertThat(new ListedNodes(List.of("127.0.0.2:7072")).others("127.0.0.2:7072")).isEmpty();
    }

    @Test
    void invalidAddressesAreRejected() {
        assertThat(ClusterSettings.of("127.0.0.1:7072", List.of("nodes.example.org:7072")).nodes())
                .containsExactly("nodes.example.org:7072");
        for (String invalid : List.of("nodes.example.org", "nodes.example.org:0", "nodes.example.org:65536", ":7072")) {
            assertThatThrownBy(() -> ClusterSettings.of("127.0.0.1:7072", List.of(invalid)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("--cluster-node must be HOST:PORT, was '" + invalid + "'");
        }
    }

    @Test
    void addressesOfIpv6HaveOneSpelling() {
        String self = "[fd00:0:0:0:0:0:0:1]:7072";
        assertThat(new ListedNodes(List.of("[fd00::1]:7072", "fd00::2:7072", "[FD00:0::2]:7072")).others(self))
                .containsExactly("[fd00:0:0:0:0:0:0:2]:7072");
        assertThat(ClusterSettings.of("::1:7072", List.of())).isEqualTo(ClusterSettings.of("[::1]:7072", List.of()));
        assertThatThrownBy(() -> ClusterSettings.of("[fe80::1]:7072", List.of())).hasMessageContaining("link-local");
    }

    @Test
    void theAddressOfAnotherMachineNeedsOneForListening() {
        assertThatThrownBy(() -> ClusterSettings.of("192.0.2.1:7072", List.of()))
                .hasMessageContaining("was '192.0.2.1:7072'. If it is translated, also set --cluster-listen.");
        ClusterOptions options = new ClusterOptions(new InetSocketAddress(7072), Duration.ZERO, Duration.ZERO);
        assertThat(ClusterSettings.of(NodeAddress.parse("192.0.2.1:7072"), List.of(), options).host())
                .isEqualTo("192.0.2.1");
    }
}
