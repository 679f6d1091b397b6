package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.ImageFormats;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.TextEdit;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Gives the attached images of one text other addresses, and turns these back into paths. For one export or import. */
final class AttachedImages {
    private static final String SOURCE = "$.src";
    private static final Pattern PATH = Pattern.compile("/_blobs/[\\w-]+");

    private final UnaryOperator<String> application;
    private final Map<String, String> addresses = new HashMap<>();
    private final Map<String, String> paths = new HashMap<>();

    AttachedImages(UnaryOperator<String> application) {
        this.application = application;
    }

    /** Returns the paths in the contents of a text, each once. */
    static List<String> in(List<TextEdit> contents) {
        return contents.stream().map(edit -> Attributes.string(((TextEdit.Insert) edit).attributes(), SOURCE, ""))
                .filter(PATH.asMatchPredicate()).distinct().toList();
    }

    /** Returns the data URL of an image, or its path if the bytes have no format that readers accept. */
    static String embedded(String path, byte[] bytes) {
        String format = ImageFormats.of(bytes);
        return format.isEmpty() ? path
                : "data:image/" + format + ";base64," + Base64.getEncoder().encodeToString(bytes);
    }

    List<TextEdit> withAddresses(List<TextEdit> contents) {
        for (String path : in(contents)) {
            String address = Objects.requireNonNull(application.apply(path), () -> "the address of " + path);
            addresses.put(path, address);
            paths.putIfAbsent(address, path);
        }
        return replace(contents, addresses);
    }

    /** Returns a schema that allows the {@code cid:} addresses of {@link #withAddresses}, but none that users enter. */
    Schema allowedIn(Schema schema) {
        return new Schema(schema.schemes(), schema.open(), paths.keySet().stream()
                .filter(address -> address.regionMatches(true, 0, "cid:", 0, 4)).collect(Collectors.toSet()));
    }

    List<TextEdit> withPaths(List<TextEdit> edits) {
        return replace(edits, paths);
    }

    private static List<TextEdit> replace(List<TextEdit> edits, Map<String, String> sources) {
        return sources.isEmpty() ? edits : edits.stream().<TextEdit>map(edit -> switch (edit) {
            case TextEdit.Insert(var text, var attributes) -> new TextEdit.Insert(text, replace(attributes, sources));
            case TextEdit.Retain(var length, var attributes) ->
                    new TextEdit.Retain(length, replace(attributes, sources));
            case TextEdit.Delete delete -> delete;
        }).toList();
    }

    private static JsonObject replace(JsonObject attributes, Map<String, String> sources) {
        String source = sources.get(Attributes.string(attributes, SOURCE, ""));
        return source == null ? attributes : attributes.with(SOURCE, JsonValue.of(source));
    }
}
