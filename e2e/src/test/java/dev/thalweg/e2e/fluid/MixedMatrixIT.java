package dev.thalweg.e2e.fluid;

import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.e2e.support.Seeds;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Random runs in which Thalweg's and Fluid's clients edit a SharedMatrix; see {@link MixedRuns}. */
@Tag("interop")
class MixedMatrixIT {
    @Test
    @Timeout(3600)
    @Tag("random")
    void allClientsEndEqual() throws Exception {
        MixedRuns.assertAllEndEqual("matrices", IntStream.rangeClosed(1, Seeds.scaled(2)), MatrixSubject::new);
    }
}
