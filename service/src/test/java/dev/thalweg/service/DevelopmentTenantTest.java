package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.jvm.ServiceException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Everyone knows the key of the development tenant. */
@Tag("slow")
class DevelopmentTenantTest {
    @Test
    void aServiceBehindAProxyServesItOnlyOnRequest() throws Exception {
        try (var service = ServiceProcess.start(Map.of(), "--port", "0", "--memory", "--proxies", "1")) {
            assertThatThrownBy(() -> CountedDocument.increment(service, 1)).hasCauseInstanceOf(ServiceException.class);
            assertThat(service.process().log()).contains("does not serve the development tenant");
        }
        try (var service = ServiceProcess.start(Map.of(), "--port", "0", "--memory", "--proxies", "1", "--tenant",
                "tinylicious:12345")) {
            CountedDocument.increment(service, 1);
        }
    }
}
