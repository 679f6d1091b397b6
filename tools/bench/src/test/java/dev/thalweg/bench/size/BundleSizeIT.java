package dev.thalweg.bench.size;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.bench.size.Bundle.Weight;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that no browser program exceeds its size limit. */
@Tag("gate")
final class BundleSizeIT {
    @Test
    void everyBundleIsWithinItsLimit() throws Exception {
        Path project = Path.of(System.getProperty("thalweg.root"));

        List<Bundle> limited = Bundle.all(project).stream().filter(bundle -> bundle.limit() > 0).toList();
        List<Weight> weights = SizeReport.weigh(project, limited);

        assertThat(SizeReport.complaints(weights)).isEmpty();
        assertThat(weights).hasSize(7)
                .allSatisfy(weight -> assertThat(weight.brotli()).isPositive().isLessThan(weight.gzip()))
                .allSatisfy(weight -> assertThat(weight.gzip()).isLessThan(weight.raw()));
        assertThat(project.resolve("web/target/size.json")).content()
                .contains("\"gzipLimit\":" + limited.getFirst().limit());
    }
}
