package dev.thalweg.replication.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DeviceStoreTest {
    /* Pages recognize a logout by this key. elements-package.test.mjs compares theirs with the same file. */
    @Test
    void theReasonOfALogoutIsThatOfTheSharedExamples() {
        assertThat(Path.of(System.getProperty("thalweg.root"), "core/protocol/src/test/resources/reasons.json"))
                .content()
                .contains("\"DeviceStore.CLEARED\", \"key\": \"" + DeviceStore.CLEARED.key() + "\", \"reason\": \""
                        + DeviceStore.CLEARED.message() + "\"");
    }
}
