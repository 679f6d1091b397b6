package dev.thalweg.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * An offline client deletes a directory and undoes the deletion while other clients write to it. The result must be the
 * same as without the deletion, so each case runs with and without it.
 */
class UndoneDeletionRandomTest {
    private static final int CASES = Integer.getInteger("thalweg.cases", 300);
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("it", SharedDirectory.TYPE).build();

    @Test
    void undoneDeletionLeavesNoTrace() {
        List<List<JsonValue>> without = new ArrayList<>();
        UndoSimulation.each(0, CASES, SCHEMA, simulation -> without.add(ends(simulation, false)));
        Iterator<List<JsonValue>> due = without.iterator();
        UndoSimulation.each(0, CASES, SCHEMA, simulation -> assertThat(ends(simulation, true)).isEqualTo(due.next()));
    }

    /** Returns the final state, and the state after all steps of the first client have been undone. */
    private static List<JsonValue> ends(UndoSimulation simulation, boolean deletes) {
        Random random = simulation.random;
        List<SharedDirectory> roots = new ArrayList<>();
        simulation.clients.forEach(client -> roots.add(client.container.object("it", SharedDirectory.TYPE)));
        UndoRedoStackManager manager = new UndoRedoStackManager(simulation.clients.get(0).container);
        roots.get(0).createSubDirectory("sub");
        simulation.service.settle();
        manager.track(roots.get(0));
        int cut = 8;
        for (int i = 0; i < 30; i++) {
            int client = random.nextInt(roots.size());
            int choice = random.nextInt(10);
            if (i == cut) {
                simulation.clients.get(0).cut();
            }
            if (choice < 7) {
                write(simulation, client, roots.get(client), i);
            } else if (choice < 8) {
                simulation.log("undo " + manager.undoOperation());
            } else if (deletes && i >= cut) {
                simulation.log("delete and undo");
                roots.get(0).deleteSubDirectory("sub");
                assertThat(manager.undoOperation().skipped()).isEmpty();
            }
            simulation.service.settle();
        }
        simulation.reconnectAll();
        JsonValue end = seen(roots);
        while (manager.canUndo()) {
            manager.undoOperation();
        }
        simulation.reconnectAll();
        return List.of(end, seen(roots));
    }

    private static JsonValue seen(List<SharedDirectory> roots) {
        JsonValue seen = roots.get(0).snapshot();
        for (SharedDirectory root : roots) {
            ChannelDriver.of(root).check();
            assertThat(root.snapshot()).isEqualTo(seen);
        }
        return seen;
    }

    private static void write(UndoSimulation simulation, int client, SharedDirectory root, int value) {
        Directory at = Objects.requireNonNull(root.getSubDirectory("sub"));
        if (simulation.random.nextInt(3) == 0) {
            // Otherwise its creation would be undone as well, with everything that others add at that moment.
            at = client > 0 || at.hasSubDirectory("deep") ? at.createSubDirectory("deep") : at;
        }
        String key = simulation.random.nextBoolean() ? "a" : "b";
        int choice = simulation.random.nextInt(10);
        simulation.log(
                client + ": " + at.path() + " " + key + " " + (choice < 7 ? value : choice < 9 ? "delete" : "clear"));
        if (choice < 7) {
            at.set(key, JsonValue.of(value));
        } else if (choice < 9) {
            at.delete(key);
        } else {
            at.clear();
        }
    }
}
