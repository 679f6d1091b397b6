package dev.thalweg.driver.internal;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.protocol.internal.ReservedIds;
import org.jspecify.annotations.Nullable;

/**
 * The URL of a service document, which names the service, the tenant and the document: {@code thalweg://host/tenant/document}.
 *
 * <ul>
 * <li>{@code thalweg://} and {@code levee://} stand for HTTPS, and for HTTP if the host is the local machine.
 * <li>{@code http://} and {@code https://} are used as they are.
 * <li>A path before the tenant is part of the service's address, as behind a proxy with a path prefix.
 * </ul>
 *
 * @param endpoint   the service and the tenant
 * @param documentId the document's id
 */
public record DocumentUrl(ServiceEndpoint endpoint, String documentId) {
    private static final String EXPECTED = "expected thalweg://host/tenant/document";

    /** Returns whether a text is a URL and not the id of a document. */
    public static boolean isUrl(String text) {
        return text.contains("://");
    }

    /**
     * Reads the id or the URL of a document.
     *
     * @param endpoint the service and the tenant of documents that are named by their id, or null if there are none
     * @throws IllegalArgumentException like {@link #parse}, and for an empty or reserved id, and without an endpoint
     */
    public static DocumentUrl of(String idOrUrl, @Nullable ServiceEndpoint endpoint) {
        if (isUrl(idOrUrl)) {
            return parse(idOrUrl);
        }
        if (endpoint == null) {
            throw new IllegalArgumentException(
                    "the URL of the service is missing: " + EXPECTED + " or a client with a URL, was " + idOrUrl);
        }
        if (idOrUrl.isEmpty()) {
            throw new IllegalArgumentException("the id of a document must not be empty");
        }
        return new DocumentUrl(endpoint, ReservedIds.requireOrdinary(idOrUrl));
    }

    /**
     * Reads a URL.
     *
     * @throws IllegalArgumentException if the scheme is unknown, or the host, the tenant or the document is missing
     */
    public static DocumentUrl parse(String url) {
        int host = url.indexOf("://") + 3;
        if (host < 3) {
            throw new IllegalArgumentException(EXPECTED + ", was " + url);
        }
        int document = url.lastIndexOf('/');
        int tenant = document < host ? -1 : url.lastIndexOf('/', document - 1);
        if (tenant <= host || url.indexOf('?') >= 0 || url.indexOf('#') >= 0) {
            throw new IllegalArgumentException(EXPECTED + ", was " + url);
        }
        String tenantId = decode(url.substring(tenant + 1, document), url);
        String documentId = ReservedIds.requireOrdinary(decode(url.substring(document + 1), url));
        return new DocumentUrl(ServiceEndpoint.at(scheme(url, host) + url.substring(host, tenant), tenantId),
                documentId);
    }

    private static String scheme(String url, int host) {
        String scheme = url.substring(0, host);
        return switch (scheme) {
            case "http://", "https://" -> scheme;
            case "thalweg://", "levee://" -> isLocal(url, host) ? "http://" : "https://";
            default -> throw new IllegalArgumentException(
                    "the scheme must be thalweg, levee, https or http, was " + url);
        };
    }

    private static boolean isLocal(String url, int from) {
        int end = url.indexOf('/', from);
        String address = url.substring(from, end);
        int port = address.startsWith("[") ? address.indexOf("]:") + 1 : address.indexOf(':');
        String host = port > 0 ? address.substring(0, port) : address;
        return host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]");
    }

    private static String decode(String part, String url) {
        String decoded = Percent.decode(part);
        if (decoded == null || decoded.isEmpty()) {
            throw new IllegalArgumentException(EXPECTED + ", was " + url);
        }
        return decoded;
    }
}
