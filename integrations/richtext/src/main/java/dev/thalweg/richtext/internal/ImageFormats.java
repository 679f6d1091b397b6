package dev.thalweg.richtext.internal;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;

/** Recognizes the formats of images by their first bytes. */
public final class ImageFormats {
    private static final int SIGNATURE_BYTES = 12;
    private static final Map<String, Pattern> SIGNATURES = Map.of("png", Pattern.compile("\\x89PNG"),
            "jpeg", Pattern.compile("\\xFF\\xD8\\xFF"), "gif", Pattern.compile("GIF8"),
            "webp", Pattern.compile("(?s)RIFF....WEBP"), "avif", Pattern.compile("(?s)....ftypavi[fs]"));

    private ImageFormats() {}

    /** Returns the subtype of the media type, such as {@code png}, or the empty string for another format. */
    public static String of(byte[] bytes) {
        String start = new String(bytes, 0, Math.min(bytes.length, SIGNATURE_BYTES), StandardCharsets.ISO_8859_1);
        return SIGNATURES.entrySet().stream().filter(format -> format.getValue().matcher(start).lookingAt())
                .map(Map.Entry::getKey).findAny().orElse("");
    }
}
