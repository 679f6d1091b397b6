package dev.thalweg.web.local.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.topology.internal.SimulationSetting;
import dev.thalweg.web.local.topology.Recording.Flight;
import dev.thalweg.web.local.topology.Recording.Knowledge;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RecordingTest {
    private static Recording of(TopologyType type, int peers, int ping, int ticks, String... namespaces) {
        return new Recording(type, SimulationSetting.alike(peers, ping, ticks, 1, namespaces), 42);
    }

    /** The expected numbers are those of the simulation's own tests, for parameters that the panel offers. */
    @ParameterizedTest
    @CsvSource({"STAR, 5, 50, pos hp, 26, 500", "MESH, 5, 50, pos hp, 25, 1000", "FILTERED, 5, 50, pos hp, 26, 500",
        "GOSSIP, 10, 100, pos, 52, 4530", "PARTITION, 4, 80, pos, 42, 520"})
    void matchesTheResultsOfTheSimulation(TopologyType type, int peers, int ticks, String namespaces, int alike,
            int messages) {
        Recording recording = of(type, peers, 30, ticks, namespaces.split(" "));
        assertThat(recording.result().convergenceTick()).isEqualTo(alike);
        assertThat(recording.result().totalMessages()).isEqualTo(messages);
        assertThat(recording.sentUntil(ticks - 1)).isEqualTo(messages);
    }

    @ParameterizedTest
    @EnumSource(TopologyType.class)
    void countsEachMessageOnceForEachEnd(TopologyType type) {
        Recording recording = of(type, 6, 30, 50, "pos", "hp");
        for (int tick = 0; tick < 50; tick += 7) {
            int all = 0;
            for (int load : recording.loads(tick)) {
                all += load;
            }
            assertThat(all).isEqualTo(2 * recording.sentUntil(tick));
            assertThat(recording.sent(tick)).hasSize(recording.metrics(tick).messages());
        }
    }

    @ParameterizedTest
    @EnumSource(TopologyType.class)
    void allNodesHaveTheLatestValuesAtTheEnd(TopologyType type) {
        Recording recording = of(type, 6, 30, 60, "pos", "hp");
        int known = 0;
        for (int node = 0; node < recording.nodes(); node++) {
            for (int author = 0; author < 6; author++) {
                for (int namespace = 0; namespace < 2; namespace++) {
                    Knowledge knowledge = recording.knowledge(59, node, author, namespace);
                    assertThat(knowledge).isIn(Knowledge.LATEST, Knowledge.NOT_ASKED);
                    known += knowledge == Knowledge.LATEST ? 1 : 0;
                }
            }
        }
        assertThat(known).isEqualTo(switch (type) {
            // Four of the six nodes subscribe to each value.
            case FILTERED -> 2 * 4 * (4 + 1);
            case STAR, PARTITION -> 2 * 6 * (6 + 1);
            case GOSSIP, MESH -> 2 * 6 * 6;
        });
    }

    @Test
    void newValuesAreKnownOnlyToTheirAuthor() {
        Recording mesh = of(TopologyType.MESH, 3, 30, 40, "pos");
        assertThat(mesh.knowledge(0, 1, 1, 0)).isEqualTo(Knowledge.ONLY_HERE);
        assertThat(mesh.knowledge(0, 0, 1, 0)).isEqualTo(Knowledge.NOTHING);
        assertThat(mesh.knowledge(1, 0, 1, 0)).isEqualTo(Knowledge.OLDER);
        assertThat(mesh.knowledge(20, 0, 1, 0)).isEqualTo(Knowledge.LATEST);
        assertThat(mesh.knowledge(20, 1, 1, 0)).isEqualTo(Knowledge.LATEST);
    }

    @Test
    void messagesAdvanceInEachTick() {
        Recording star = of(TopologyType.STAR, 3, 200, 40, "pos");
        assertThat(star.flights(0)).hasSize(star.sent(0).size());
        Flight first = star.flights(3).get(0);
        assertThat(first.from()).isEqualTo(0.5);
        assertThat(first.until()).isEqualTo(4 / 6.0);
        for (Flight flight : star.flights(30)) {
            assertThat(flight.until()).isGreaterThan(flight.from()).isLessThanOrEqualTo(1);
        }
        Recording quick = of(TopologyType.MESH, 3, 0, 40, "pos");
        assertThat(quick.flights(7)).hasSize(6).allMatch(flight -> flight.from() == 0 && flight.until() == 1);
    }

    @Test
    void noMessagesReachDisconnectedNodes() {
        Recording cut = of(TopologyType.PARTITION, 5, 100, 80, "pos");
        assertThat(cut.isCutOff(4, 9)).isFalse();
        assertThat(cut.isCutOff(4, 10)).isTrue();
        assertThat(cut.isCutOff(2, 10)).isFalse();
        assertThat(cut.isCutOff(5, 10)).as("the relay").isFalse();
        assertThat(cut.flights(11)).isNotEmpty().noneMatch(flight -> flight.message().from() > 2
                || flight.message().to() > 2);
        assertThat(cut.knowledge(39, 4, 0, 0)).isEqualTo(Knowledge.OLDER);
        assertThat(cut.knowledge(39, 4, 4, 0)).isEqualTo(Knowledge.ONLY_HERE);
    }

    @Test
    void parsesSeeds() {
        assertThat(Controls.seed("77")).isEqualTo(77);
        assertThat(Controls.seed("")).isEqualTo(1);
        assertThat(Controls.seed("-3")).isEqualTo(1);
        assertThat(Controls.seed("99999999999")).isEqualTo(1);
        assertThat(Controls.seed("1000000")).isEqualTo(1_000_000);
    }
}
