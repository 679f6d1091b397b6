package dev.thalweg.testkit.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.thalweg.testkit.Cases;
import org.junit.jupiter.api.Test;

class StoreSimulationTest {
    @Test
    void allNodesConvergeAndKeepAcknowledgedWrites() {
        Cases.hold(DataCase::generate, StoreSimulation::run);
    }

    @Test
    void prunesARetiredReplicaWhoseMessageArrivesLate() {
        StoreSimulation.run(DataCase.generate(74_360));
    }

    @Test
    void runsAreDeterministic() {
        assertEquals(StoreSimulation.run(DataCase.generate(7)), StoreSimulation.run(DataCase.generate(7)));
    }
}
