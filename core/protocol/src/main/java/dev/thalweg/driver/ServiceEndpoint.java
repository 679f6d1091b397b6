package dev.thalweg.driver;

import dev.thalweg.bytes.internal.Percent;

/**
 * The addresses of an ordering service and the tenant. Trailing slashes of URLs are removed.
 *
 * @param ordererUrl the URL for documents and deltas, for example {@code http://localhost:7070}
 * @param storageUrl the URL for summaries, often the same
 * @param socketUrl  the URL of the WebSocket, for example {@code ws://localhost:7070}
 * @param tenant     the id of the tenant
 */
public record ServiceEndpoint(String ordererUrl, String storageUrl, String socketUrl, String tenant) {
    /** The tenant of tinylicious and of Thalweg's own service in development mode. */
    public static final String DEVELOPMENT_TENANT = "tinylicious";

    public ServiceEndpoint {
        if (tenant.isEmpty()) {
            throw new IllegalArgumentException("tenant must not be empty");
        }
        ordererUrl = trimmed(ordererUrl);
        storageUrl = trimmed(storageUrl);
        socketUrl = trimmed(socketUrl);
    }

    /**
     * Returns the endpoint of a service with a single URL.
     *
     * @param url starts with {@code http://} or {@code https://}
     */
    public static ServiceEndpoint at(String url, String tenant) {
        if (url.startsWith("http://")) {
            return new ServiceEndpoint(url, url, "ws" + url.substring(4), tenant);
        }
        if (url.startsWith("https://")) {
            return new ServiceEndpoint(url, url, "wss" + url.substring(5), tenant);
        }
        throw new IllegalArgumentException("the URL of a service must start with http:// or https://, was " + url);
    }

    String documents() {
        return ordererUrl + "/documents/" + Percent.encode(tenant);
    }

    String deltas(String documentId, int from, int to) {
        return deltas(documentId) + "?from=" + from + "&to=" + to;
    }

    String deltas(String documentId) {
        return ordererUrl + "/deltas/" + Percent.encode(tenant) + "/" + Percent.encode(documentId);
    }

    String repository(String path) {
        return storageUrl + "/repos/" + Percent.encode(tenant) + path;
    }

    String socket(String documentId) {
        return socketUrl + "/socket.io/?documentId=" + Percent.encode(documentId) + "&tenantId="
                + Percent.encode(tenant) + "&EIO=4&transport=websocket";
    }

    private static String trimmed(String url) {
        int end = url.length();
        while (end > 0 && url.charAt(end - 1) == '/') {
            end--;
        }
        return url.substring(0, end);
    }
}
