package dev.thalweg.web.natives;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.zip.CRC32;
import java.util.zip.Checksum;
import org.junit.jupiter.api.Test;

class CRC32Test {
    @Test
    void matchesTheJdk() {
        SplittableRandom random = new SplittableRandom(5);
        Checksum expected = new CRC32();
        Checksum sum = new dev.thalweg.web.internal.natives.util.zip.CRC32();
        for (int i = 0; i < 2_000; i++) {
            byte[] bytes = new byte[random.nextInt(40)];
            random.nextBytes(bytes);
            int from = random.nextInt(bytes.length + 1);
            int count = random.nextInt(bytes.length - from + 1);
            if (i % 5 == 0) {
                sum.reset();
                expected.reset();
            }
            sum.update(bytes, from, count);
            expected.update(bytes, from, count);
            sum.update(i);
            expected.update(i);
            assertThat(sum.getValue()).isEqualTo(expected.getValue());
        }
    }
}
