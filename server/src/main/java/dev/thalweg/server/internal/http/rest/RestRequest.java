package dev.thalweg.server.internal.http.rest;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.internal.BinaryHttp;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request after decoding.
 *
 * @param method in upper case
 * @param path segments, decoded
 * @param query parameters, decoded; of several with the same name the first
 * @param headers by name in lower case; of several with the same name the first
 * @param body text, empty when there is none
 * @param bytes replace the text if it {@linkplain #isBinaryUpload is an upload of bytes}
 */
@SuppressWarnings("ArrayRecordComponent")
public record RestRequest(String method, List<String> path, Map<String, String> query, Map<String, String> headers,
        String body, byte @Nullable [] bytes) {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final JsonLimits BODY = new JsonLimits(256, 128 * 1024 * 1024);
    /* Further ones are ignored. Each takes far more memory than its text. */
    private static final int MAX_FIELDS = 1024;

    /** Reads a request without its body. */
    public static RestRequest read(String method, String uri, Map<String, String> headers) throws ProtocolException {
        int question = uri.indexOf('?');
        String path = question < 0 ? uri : uri.substring(0, question);
        return new RestRequest(method, segments(path),
                question < 0 ? Map.of() : firsts(form(uri.substring(question + 1))), headers, "", null);
    }

    /** Reads a request with its body. */
    public static RestRequest read(String method, String uri, Map<String, String> headers, String body)
            throws ProtocolException {
        return read(method, uri, headers).withBody(body);
    }

    /**
     * Returns the request with its body. The stock driver sends every request as a POST whose body is a form with
     * fields {@code method}, {@code header=Name: value} (any number) and {@code body}, to avoid a preflight. The
     * content type is that of a form with the token {@code restless}.
     */
    public RestRequest withBody(String text) throws ProtocolException {
        RestRequest plain = new RestRequest(method, path, query, headers, text, null);
        return plain.restless() ? plain.unwrapped() : plain;
    }

    /**
     * Returns the request with the form fields that are complete in the first part of the body and precede
     * {@code body}.
     */
    RestRequest withFirstFields(String part) throws ProtocolException {
        int content = part.startsWith("body=") ? 0 : part.indexOf("&body=");
        int end = content < 0 ? part.lastIndexOf('&') : content;
        return end > 0 ? withBody(part.substring(0, end)) : this;
    }

    /** Returns the request with its body, which is text unless it is an attachment. */
    public RestRequest withBody(Buffer content) throws ProtocolException {
        return isBinaryUpload() ? new RestRequest(method, path, query, headers, "", content.getBytes())
                : withBody(content.toString());
    }

    /** Returns whether the body is an attachment. Other routes read JSON, whatever the media type is. */
    boolean isBinaryUpload() {
        return namesBytes("content-type") && GitRoutes.storesBlob(method, path);
    }

    /** Returns whether a header begins with the media type of bytes. */
    boolean namesBytes(String header) {
        return headers.getOrDefault(header, "").toLowerCase(Locale.ROOT).startsWith(BinaryHttp.TYPE);
    }

    /** Returns whether method, headers and body are in a form, see {@link #withBody}. */
    boolean restless() {
        String type = headers.getOrDefault("content-type", "").toLowerCase(Locale.ROOT);
        boolean form = false;
        boolean restless = false;
        for (String token : type.split(";", -1)) {
            form |= token.strip().equals(FORM);
            restless |= token.strip().equals("restless");
        }
        return method.equals("POST") && form && restless;
    }

    private RestRequest unwrapped() throws ProtocolException {
        Map<String, List<String>> fields = form(body);
        Map<String, String> all = new LinkedHashMap<>(headers);
        for (String header : fields.getOrDefault("header", List.of())) {
            int colon = header.indexOf(':');
            if (colon < 1) {
                throw new ProtocolException("header must be a name, a colon and a value, was '" + header + "'");
            }
            all.put(header.substring(0, colon).strip().toLowerCase(Locale.ROOT), header.substring(colon + 1).strip());
        }
        return new RestRequest(fields.getOrDefault("method", List.of(method)).getLast().toUpperCase(Locale.ROOT), path,
                query, all, fields.getOrDefault("body", List.of("")).getLast(), null);
    }

    /** Returns the body as a JSON object. */
    public JsonObject json() throws ProtocolException {
        return JsonCasts.object(JsonValue.parse(body, BODY), "body");
    }

    /** Returns an integer query parameter, or {@code absent} when it is missing. */
    int number(String name, int absent) throws ProtocolException {
        String text = query.get(name);
        if (text == null || text.isEmpty()) {
            return absent;
        }
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new ProtocolException(name + " must be an integer, was '" + text + "'");
        }
    }

    /** Returns a header, or null. */
    @Nullable
    String header(String name) {
        return headers.get(name);
    }

    private static List<String> segments(String path) throws ProtocolException {
        List<String> segments = new ArrayList<>();
        for (String segment : path.split("/", -1)) {
            if (!segment.isEmpty()) {
                String decoded = Percent.decode(segment);
                if (decoded == null) {
                    throw new ProtocolException("bad percent-encoding in " + path);
                }
                segments.add(decoded);
            }
        }
        return segments;
    }

    private static Map<String, List<String>> form(String text) throws ProtocolException {
        try {
            Map<String, List<String>> fields = new QueryStringDecoder(text, StandardCharsets.UTF_8, false, MAX_FIELDS,
                    true)
                    .parameters();
            // The decoder replaces bytes that are not UTF-8.
            if (fields.values().stream().flatMap(List::stream).noneMatch(value -> value.indexOf('\uFFFD') >= 0)
                    || Percent.decode(text) != null) {
                return fields;
            }
        } catch (IllegalArgumentException e) {
            // Its message has the whole text.
        }
        throw new ProtocolException("bad percent-encoding in the parameters");
    }

    private static Map<String, String> firsts(Map<String, List<String>> fields) {
        Map<String, String> firsts = new LinkedHashMap<>();
        fields.forEach((name, values) -> firsts.put(name, values.getFirst()));
        return firsts;
    }
}
