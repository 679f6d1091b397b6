package dev.thalweg.e2e.fluid;

import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.e2e.support.Seeds;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Random runs in which Thalweg's and Fluid's clients edit a SharedTree; see {@link MixedRuns}. */
@Tag("interop")
class MixedTreeIT {
    @Test
    @Timeout(3600)
    @Tag("random")
    void allClientsEndEqual() throws Exception {
        // With seed 32, Fluid loads a summary in which a commit has other paths in its branch than in the trunk.
        // With the last one, it fails if an operation names only some of the empty cells of a commit.
        MixedRuns.assertAllEndEqual("trees", IntStream.concat(IntStream.rangeClosed(1, Seeds.scaled(1)),
                IntStream.of(32, TreeSubject.ONE_ARRAY + 24)), TreeSubject::new);
    }
}
