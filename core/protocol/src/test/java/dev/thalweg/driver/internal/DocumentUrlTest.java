package dev.thalweg.driver.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.driver.ServiceEndpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentUrlTest {
    @ParameterizedTest
    @CsvSource({
        "thalweg://example.org/acme/plan, https://example.org, wss://example.org, acme, plan",
        "thalweg://localhost:7070/acme/plan, http://localhost:7070, ws://localhost:7070, acme, plan",
        "thalweg://[::1]:7070/acme/plan, http://[::1]:7070, ws://[::1]:7070, acme, plan",
        "thalweg://127.0.0.1/acme/plan, http://127.0.0.1, ws://127.0.0.1, acme, plan",
        "thalweg://localhost.example.org/acme/plan, https://localhost.example.org, wss://localhost.example.org, acme, plan",
        "levee://example.org:4000/acme/plan, https://example.org:4000, wss://example.org:4000, acme, plan",
        "http://example.org/docs/acme/plan, http://example.org/docs, ws://example.org/docs, acme, plan",
        "https://example.org/acme%2Feu/caf%C3%A9, https://example.org, wss://example.org, acme/eu, café"})
    void namesServiceTenantAndDocument(String url, String service, String socket, String tenant, String document) {
        DocumentUrl parsed = DocumentUrl.parse(url);
        assertThat(parsed.endpoint()).isEqualTo(new ServiceEndpoint(service, service, socket, tenant));
        assertThat(parsed.documentId()).isEqualTo(document);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan", "thalweg://example.org", "thalweg://example.org/plan",
        "thalweg://example.org/acme/",
        "thalweg:///acme/plan", "https://example.org//plan", "ftp://example.org/acme/plan",
        "http://example.org/acme/plan?x=1", "http://example.org/acme/%zz"})
    void rejectsOtherTexts(String url) {
        assertThatThrownBy(() -> DocumentUrl.parse(url)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(url);
    }

    @Test
    void tellsUrlsFromIds() {
        assertThat(DocumentUrl.isUrl("thalweg://example.org/acme/plan")).isTrue();
        assertThat(DocumentUrl.isUrl("plan")).isFalse();
    }
}
