package dev.thalweg.testkit.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.thalweg.testkit.Cases;
import org.junit.jupiter.api.Test;

class EntitySimulationTest {
    @Test
    void allNodesConverge() {
        Cases.hold(EntitySimulation.Case::generate, EntitySimulation::run);
    }

    @Test
    void waitsForTheCommandsOfASlowDisk() {
        EntitySimulation.run(EntitySimulation.Case.generate(41_637));
    }

    @Test
    void runsAreDeterministic() {
        assertEquals(EntitySimulation.run(EntitySimulation.Case.generate(7)),
                EntitySimulation.run(EntitySimulation.Case.generate(7)));
    }
}
