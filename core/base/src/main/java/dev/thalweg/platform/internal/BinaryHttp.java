package dev.thalweg.platform.internal;

import dev.thalweg.platform.Http;
import dev.thalweg.platform.Outcome;
import org.jspecify.annotations.Nullable;

/** An {@link Http} that can also send and receive bytes. With others, attachments travel as JSON. */
public interface BinaryHttp extends Http {
    /** The media type of bytes. */
    String TYPE = "application/octet-stream";

    /**
     * A response.
     *
     * @param bytes the body if it has the media type {@link #TYPE}; the text of the response is then empty
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Received(Response response, byte @Nullable [] bytes) {}

    /**
     * Sends a request like {@link #send}.
     *
     * @param bytes replaces the body of the request, unless it is null
     */
    void transfer(Request request, byte @Nullable [] bytes, Outcome<Received> outcome);
}
