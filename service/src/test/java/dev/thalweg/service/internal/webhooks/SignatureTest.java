package dev.thalweg.service.internal.webhooks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class SignatureTest {
    /** The example in the test suites of the Standard Webhooks libraries. */
    @Test
    void signsAsTheSpecificationSays() {
        String secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
        String signature = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";
        assertThat(Signature.header(List.of(secret), "msg_p5jXN8AQM9LWM0D4loKWxJek", 1_614_265_330,
                "{\"test\": 2432232314}")).isEqualTo(signature);
        assertThat(Signature.header(List.of(secret, Signature.secret()), "msg_p5jXN8AQM9LWM0D4loKWxJek",
                1_614_265_330, "{\"test\": 2432232314}")).startsWith(signature + " v1,");
    }

    @Test
    void secretsHave32Bytes() {
        assertThat(Base64.getDecoder().decode(Signature.secret().substring("whsec_".length()))).hasSize(32);
    }
}
