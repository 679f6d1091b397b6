package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Orientation;
import dev.thalweg.richtext.word.internal.ooxml.Picture.Fingerprint;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.ObjectReader;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the changes of exported pictures that have kept their names. They are reported instead of suggested, because
 * other bytes can also be a compressed copy. A report quotes only the returned file; see {@code Snapshot.origin}.
 */
/*
 * A picture is recognized by its name, and its checksum is compared with that of the attachment. So the exported
 * attachments are downloaded, one at a time, and exports turn off Word's automatic compression. LibreOffice converts
 * WebP to PNG, so a WebP picture that comes back in another format counts as unchanged if it has the same width and
 * height in pixels. A picture of an export counts as resized if its size differs by more than one pixel. The omission
 * ends with the picture's alternative text or name.
 */
final class ChangedPictures {
    /* Word processors round sizes to their own units. */
    private static final int TOLERANCE_PIXELS = 1;

    private ChangedPictures() {}

    /** Gives equal pictures of two files one name, and others different ones. Word processors repeat and change names. */
    static void shareNames(FileContent sent, FileContent returned) {
        Map<Fingerprint, String> names = new HashMap<>();
        Set<String> taken = new HashSet<>();
        for (FileContent file : List.of(sent, returned)) {
            for (int at = 0; at < file.text.length(); at++) {
                JsonObject image = file.text.attributes(at);
                if (image.get(ObjectReader.NAME) instanceof JsonString own) {
                    String name = names.computeIfAbsent(file.fingerprint(at),
                            key -> file.equals(returned) || taken.add(own.value()) ? own.value()
                                    : own.value() + " " + key.checksum());
                    file.text.setAttributes(at, image.with(ObjectReader.NAME, JsonValue.of(name)));
                }
            }
        }
    }

    /** Also renames each inserted picture that has only the name of an exported one, so that it counts as new. */
    static void find(Comparison comparison, FileContent sent, FileContent returned, Omissions omissions) {
        Map<String, Fingerprint> exported = new HashMap<>();
        for (int at = 0; at < sent.text.length(); at++) {
            if (sent.text.attributes(at).get(ObjectReader.NAME) instanceof JsonString name) {
                exported.put(name.value(), sent.fingerprint(at));
            }
        }
        for (int at = 0; at < returned.text.length(); at++) {
            JsonObject image = returned.text.attributes(at);
            Fingerprint original = exported.get(Attributes.string(image, ObjectReader.NAME, ""));
            if (original == null || comparison.isNew(Tags.deletion(image))) {
                continue;
            }
            Fingerprint saved = returned.fingerprint(at);
            boolean exchanged = !original.isSavedAs(saved);
            if (comparison.returnedToSent[at] != Diff.NONE) {
                // An export fits pictures into its page. Earlier releases have laid photos on their side for that.
                boolean sized = returned.purpose == FileContent.Purpose.REVIEW
                        && !returned.unturned.contains(Attributes.string(image, ObjectReader.SOURCE, ""));
                JsonObject before = sent.text.attributes(comparison.returnedToSent[at]);
                // LibreOffice saves a turned picture without its alternative text.
                boolean turned = !original.picture().orientation().equals(Orientation.NONE);
                report(turned && !image.has("$.alt") ? Attributes.without(before, "$.alt") : before, image, exchanged,
                        sized, omissions);
            } else if (exchanged) {
                returned.text.setAttributes(at,
                        image.with(ObjectReader.NAME, JsonValue.of(Long.toString(saved.checksum()))));
            }
        }
    }

    private static void report(JsonObject before, JsonObject after, boolean exchanged, boolean sized,
            Omissions omissions) {
        String label = ObjectReader.label(after);
        if (exchanged) {
            omissions.add("image", "exchanged or compressed: " + label);
        }
        if (sized && Stream.of("$.width", "$.height")
                .anyMatch(key -> Math.abs(pixels(before, key) - pixels(after, key)) > TOLERANCE_PIXELS)) {
            omissions.add("image",
                    "resized to " + pixels(after, "$.width") + " × " + pixels(after, "$.height") + " pixels: " + label);
        }
        if (!Objects.equals(before.get("$.alt"), after.get("$.alt"))) {
            omissions.add("image", "alternative text changed: " + label);
        }
    }

    private static int pixels(JsonObject image, String key) {
        return Attributes.integer(image, key, 0);
    }
}
