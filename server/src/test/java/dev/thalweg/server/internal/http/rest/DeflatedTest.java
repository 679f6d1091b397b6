package dev.thalweg.server.internal.http.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class DeflatedTest {
    @Test
    void joinedPartsAreValidGzip() throws IOException {
        Random random = new Random(5);
        for (int[] lengths : new int[][] {{0, 0}, {1, 0}, {0, 1}, {16_379, 3}, {16_384, 70_001}, {300_000, 255}}) {
            byte[] all = new byte[lengths[0] + lengths[1]];
            random.nextBytes(all);
            Deflated first = new Deflated(Arrays.copyOf(all, lengths[0]));
            byte[] second = Arrays.copyOfRange(all, lengths[0], all.length);

            // The stream verifies the checksum and the length.
            assertThat(new GZIPInputStream(new ByteArrayInputStream(Deflated.gzip(first, new Deflated(second))))
                    .readAllBytes()).isEqualTo(all);
            assertThat(first.inflate(second)).isEqualTo(all);
        }
    }

    @Test
    void gzipIsUsedOnlyIfTheClientPermitsIt() {
        assertThat(List.of("gzip", "br, GZIP", "deflate, gzip;q=0.5")).allMatch(Deflated::isAccepted);
        assertThat(Arrays.asList(null, "", "identity", "br", "gzip; q=0", "gzip;q=0.00"))
                .noneMatch(Deflated::isAccepted);
    }
}
