package dev.thalweg.server.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the messages at startup. */
class NoticesTest {
    private static final Map<String, List<String>> PUBLIC = Map.of("tinylicious", List.of("12345"));
    private static final Map<String, List<String>> SECRET = Map.of("acme", List.of("a-long-secret"));

    @Test
    void mentionsTheFlagThatRestrictsOrigins() {
        assertThat(Notices.of("127.0.0.1", false, PUBLIC, false, false)).singleElement().asString()
                .contains("every web site", "--origin");
        assertThat(Notices.of("127.0.0.1", false, PUBLIC, false, true)).isEmpty();
    }

    @Test
    void aDemoWithASecretKeyIsNamedWithItsTenant() {
        assertThat(Notices.of("0.0.0.0", true, SECRET, true, true)).singleElement().asString()
                .contains("0.0.0.0", "'acme'", "--demo");
        assertThat(Notices.of("127.0.0.1", false, SECRET, true, true)).singleElement().asString().contains("'acme'");
        assertThat(Notices.of("0.0.0.0", true, SECRET, false, true)).isEmpty();
    }

    @Test
    void aPublicKeyIsNamedWhenOtherMachinesCanUseIt() {
        assertThat(Notices.of("0.0.0.0", true, PUBLIC, false, true)).singleElement().asString()
                .contains("0.0.0.0", "--tenant");
    }
}
