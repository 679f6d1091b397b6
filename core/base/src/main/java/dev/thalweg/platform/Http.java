package dev.thalweg.platform;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends HTTP requests. */
@FunctionalInterface
public interface Http {
    /**
     * Sends a request. Any response counts as a success, whatever its status. The outcome fails if there is no response
     * within the time that {@code Timeouts} allows.
     */
    void send(Request request, Outcome<Response> outcome);

    /**
     * An HTTP request.
     *
     * @param method  {@code GET}, {@code POST} or {@code PATCH}
     * @param url     absolute, or relative to the page in a browser
     * @param headers values by name
     * @param body    text, or null for none
     */
    record Request(String method, String url, Map<String, String> headers, @Nullable String body) {
        public Request {
            headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
        }
    }

    /**
     * An HTTP response.
     *
     * @param status            the status code
     * @param body              the text, decoded from UTF-8
     * @param retryAfterSeconds the value of the {@code Retry-After} header, or 0
     */
    record Response(int status, String body, double retryAfterSeconds) {
        /** Returns whether the status is between 200 and 299. */
        public boolean ok() {
            return status >= 200 && status < 300;
        }
    }
}
