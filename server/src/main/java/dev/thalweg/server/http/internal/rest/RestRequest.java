package dev.thalweg.server.http.internal.rest;

import dev.thalweg.bytes.Percent;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.internal.BinaryHttp;
import io.vertx.core.buffer.Buffer;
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
        String inner = method;
        String text = "";
        Map<String, String> all = new LinkedHashMap<>(headers);
        for (Map.Entry<String, String> field : form(body)) {
            switch (field.getKey()) {
                case "method" -> inner = field.getValue().toUpperCase(Locale.ROOT);
                case "body" -> text = field.getValue();
                case "header" -> {
                    int colon = field.getValue().indexOf(':');
                    if (colon < 1) {
                        throw new ProtocolException("header must be a name, a colon and a value, was '"
                                + field.getValue() + "'");
                    }
                    all.put(field.getValue().substring(0, colon).strip().toLowerCase(Locale.ROOT),
                            field.getValue().substring(colon + 1).strip());
                }
                default -> {
                    // Unknown fields are ignored.
                }
            }
        }
        return new RestRequest(inner, path, query, all, text, null);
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
                segments.add(decode(segment, path));
            }
        }
        return segments;
    }

    private static List<Map.Entry<String, String>> form(String text) throws ProtocolException {
        List<Map.Entry<String, String>> fields = new ArrayList<>();
        for (String pair : text.split("&", -1)) {
            if (!pair.isEmpty()) {
                int equals = pair.indexOf('=');
                String name = equals < 0 ? pair : pair.substring(0, equals);
                String value = equals < 0 ? "" : pair.substring(equals + 1);
                fields.add(Map.entry(decode(name.replace('+', ' '), name), decode(value.replace('+', ' '), name)));
            }
        }
        return fields;
    }

    private static Map<String, String> firsts(List<Map.Entry<String, String>> fields) {
        Map<String, String> firsts = new LinkedHashMap<>();
        for (Map.Entry<String, String> field : fields) {
            firsts.putIfAbsent(field.getKey(), field.getValue());
        }
        return firsts;
    }

    private static String decode(String text, String where) throws ProtocolException {
        String decoded = Percent.decode(text);
        if (decoded == null) {
            throw new ProtocolException("bad percent-encoding in " + where);
        }
        return decoded;
    }
}
