package dev.thalweg.server.internal.http.rest;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;

/**
 * Tells drivers where to find a document, as Fluid's production service does, which distributes documents over several
 * addresses. Here it is always the address that the client has used for the request.
 */
final class ServiceAddresses {
    private ServiceAddresses() {}

    /**
     * Returns Fluid's {@code ISession} for a document.
     *
     * @param request its headers contain the address, also behind a proxy
     */
    static JsonObject of(RestRequest request, String documentId) throws ProtocolException {
        String host = request.header("x-forwarded-host");
        host = host == null ? request.header("host") : host;
        if (host == null || host.isBlank()) {
            throw new ProtocolException("the request must have a header Host");
        }
        String protocol = request.header("x-forwarded-proto");
        // Each of several proxies adds an element; the client has used the first.
        String url = (protocol == null ? "http" : first(protocol)) + "://" + first(host);
        return JsonObject.builder().put("documentId", documentId).put("ordererUrl", url).put("historianUrl", url)
                .put("deltaStreamUrl", url).put("isSessionAlive", true).put("isSessionActive", true).build();
    }

    private static String first(String list) {
        int comma = list.indexOf(',');
        return (comma < 0 ? list : list.substring(0, comma)).strip();
    }
}
