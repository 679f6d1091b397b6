package dev.thalweg.platform.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryPolicyTest {
    private static Failure answered(int status, String body) {
        return RetryPolicy.of("GET /api/state", new Http.Response(status, body, 0));
    }

    @ParameterizedTest
    @CsvSource({"400, false", "401, true", "403, true", "404, false", "408, true", "409, false", "413, false",
        "429, true", "500, true", "501, false", "503, true"})
    void serviceErrorsArePermanentUnlessARetryCanResolveThem(int status, boolean retryable) {
        Failure failure = answered(status, "{\"code\":" + status + ",\"message\":\"for this reason\"}");
        assertThat(failure.retryable()).isEqualTo(retryable);
        assertThat(failure.code()).isEqualTo(status);
        assertThat(failure.message()).isEqualTo("GET /api/state gave " + status + ": for this reason");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"404 | default backend - 404", "403 | <html>Forbidden</html>", "404 | ''",
        "403 | {\"message\":\"Forbidden\"}", "404 | \"not found\"", "400 | {\"code\":\"bad\"}", "413 | {\"code\":1}"})
    void proxyErrorsAreTransient(int status, String body) {
        assertThat(answered(status, body).retryable()).isTrue();
    }

    @Test
    void distinguishesWrongKeysFromExpiredTokens() {
        assertThat(
                answered(401, "{\"code\":401,\"message\":\"Invalid token signature\",\"canRetry\":false}").retryable())
                .isFalse();
        assertThat(answered(401, "{\"code\":401,\"message\":\"Token has expired\",\"canRetry\":true}").retryable())
                .isTrue();
    }

    @Test
    void usesTheDelayOfTheService() {
        assertThat(answered(429, "{\"code\":429,\"message\":\"busy\",\"retryAfter\":2}").retryAfterMillis())
                .isEqualTo(2000);
        assertThat(RetryPolicy.of("", new Http.Response(503, "", 3)).retryAfterMillis()).isEqualTo(3000);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "401, false", "403, false", "404, false", "429, true", "503, true"})
    void openingRetriesFewerErrors(int status, boolean retries) {
        assertThat(RetryPolicy.retriesOpening(Failure.temporary(status, ""))).isEqualTo(retries);
        assertThat(RetryPolicy.retriesOpening(Failure.permanent(status, ""))).isFalse();
    }
}
