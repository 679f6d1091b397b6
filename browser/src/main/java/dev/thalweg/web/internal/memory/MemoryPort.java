package dev.thalweg.web.internal.memory;

import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** The function through which clients reach the service. */
@JSFunctor
public interface MemoryPort extends JSObject {
    /**
     * Sends a request.
     *
     * @param request a JSON object with the {@code type} of the request and the number of the client's {@code link}
     * @param reply   is called once for most types, for each frame of a {@code connect}, and never for its messages
     */
    void send(String request, Reply reply);

    /** Receives a result, or a failure as {@code {"code","message","retryable"}}. */
    @JSFunctor
    interface Reply extends JSObject {
        void receive(boolean succeeded, String json);
    }
}
