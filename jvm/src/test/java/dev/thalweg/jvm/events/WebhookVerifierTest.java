package dev.thalweg.jvm.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.jvm.internal.WebhookSignature;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WebhookVerifierTest {
    private static final String SECRET = "whsec_" + Base64.getEncoder().encodeToString(new byte[] {1, 2, 3, 4});
    private static final String BODY = """
            {"type":"document.edited","timestamp":"2027-01-05T09:12:44Z",
             "data":{"tenant":"acme","document":"Föhr","sequenceNumber":7,"localFirst":true,"users":["ada"]}}""";

    private static Map<String, String> signed(String body, long age) {
        long seconds = System.currentTimeMillis() / 1000 - age;
        return new HashMap<>(Map.of("webhook-id", "msg_1", "webhook-timestamp", String.valueOf(seconds),
                "webhook-signature",
                "v1,AAAA " + new WebhookSignature(SECRET).of("msg_1", seconds, Utf8.encode(body))));
    }

    private static WebhookEvent verify(Map<String, String> headers, String body) throws InvalidWebhookException {
        return new WebhookVerifier(SECRET).verify(headers::get, Utf8.encode(body));
    }

    private static void rejects(Map<String, String> headers, String body, String message) {
        assertThatThrownBy(() -> verify(headers, body)).isInstanceOf(InvalidWebhookException.class)
                .hasMessageContaining(message);
    }

    @Test
    void readsAnEventWithOneValidSignature() throws Exception {
        assertThat(verify(signed(BODY, 0), BODY).edited()).contains(
                new DocumentEdited("acme", "Föhr", true, Set.of("ada"), 7, Instant.parse("2027-01-05T09:12:44Z")));
        String future = BODY.replace("edited", "archived");
        assertThat(verify(signed(future, 0), future).edited()).isEmpty();
    }

    @Test
    void rejectsChangedAndOldRequests() {
        rejects(signed(BODY, 0), BODY.replace("ada", "eve"), "not signed with the secret");
        rejects(signed(BODY, 3600), BODY, "the limit is 300");
        rejects(signed(BODY, -3600), BODY, "the limit is 300");
        rejects(signed("[]", 0), "[]", "not an event");
        for (String name : signed(BODY, 0).keySet()) {
            Map<String, String> headers = signed(BODY, 0);
            headers.put(name, "9".repeat(30));
            rejects(headers, BODY, name.endsWith("timestamp") ? "number of seconds" : "not signed");
            headers.remove(name);
            rejects(headers, BODY, name + " is missing");
        }
    }

    @Test
    void rejectsASecretOfAnotherForm() {
        for (String secret : List.of("", "whsec_", "AQID", "whsec_!")) {
            assertThatThrownBy(() -> new WebhookVerifier(secret))
                    .hasMessage("the secret of a webhook must be whsec_ followed by Base64");
        }
    }
}
