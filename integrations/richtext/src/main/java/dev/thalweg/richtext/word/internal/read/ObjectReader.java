package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.Limit;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Orientation;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader.Relationship;
import dev.thalweg.richtext.word.internal.ooxml.Picture;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.Jsoup;

/** Reads the pictures of a file, and reports its other objects with their words. */
public final class ObjectReader {
    /** The attribute with the name of a picture, by which an exported one is recognized. It is never stored. */
    public static final String NAME = "$name";
    public static final String SOURCE = "$.src";

    private static final Pattern SHAPE_SIZE = Pattern.compile("(?:^|;)(width|height):(\\d{1,5}(?:\\.\\d+)?)pt");

    /** The part whose relationships apply. */
    String part;
    private final PackageReader file;
    private final Omissions omissions;
    private final Map<String, Picture.Fingerprint> fingerprints;
    private final Set<String> unturned;
    private final Map<String, Boolean> supported = new HashMap<>();
    private final Set<String> reported = new HashSet<>();
    private long pictureBytes;

    ObjectReader(FileContent content) {
        file = content.file;
        omissions = content.omissions;
        fingerprints = content.pictures;
        unturned = content.unturned;
        part = file.main;
    }

    String target(String id) {
        return file.relationship(part, id).target();
    }

    /** Returns the embeds for the pictures in a drawing, and reports the rest of it. */
    List<JsonObject> images(Element drawing) {
        Element description = drawing.first("docPr");
        Element shape = drawing.first("shape");
        String alt = description.exists() ? description.get("descr") : shape.get("alt");
        List<Element> pictures = Stream.of("blip", "imagedata").flatMap(name -> drawing.all(name).stream()).toList();
        JsonObject.Builder values = JsonObject.builder().putIfPresent("alt", alt.isEmpty() ? null : alt)
                .putIfPresent("title", description.get("title").isEmpty() ? null : description.get("title"));
        Element extent = drawing.first("extent");
        if (pictures.size() == 1 && extent.integer("cx", 0) > 0 && extent.integer("cy", 0) > 0) {
            values.put("width", Math.ceilDiv(extent.integer("cx", 0), Picture.UNITS_PER_PIXEL)).put("height",
                    Math.ceilDiv(extent.integer("cy", 0), Picture.UNITS_PER_PIXEL));
        } else if (pictures.size() == 1) {
            SHAPE_SIZE.matcher(shape.get("style")).results()
                    .forEach(size -> values.put(size.group(1), Math.round(Double.parseDouble(size.group(2)) * 4 / 3)));
        }
        JsonObject embed = Schema.STANDARD.marker(Schema.EMBED, "image", values.build()).with(NAME,
                JsonValue.of(Xml.printable(description.get("name"))));
        List<JsonObject> images = new ArrayList<>();
        for (Element picture : pictures) {
            Relationship source = file.relationship(part, Stream.of("embed", "id", "link").map(picture::get)
                    .filter(id -> !id.isEmpty()).findFirst().orElse(""));
            if (isPresent(source) && supported.computeIfAbsent(source.target(), this::isSupported)) {
                images.add(oriented(embed, source.target(), drawing).with(SOURCE, JsonValue.of(source.target())));
            } else {
                omissions.add("image", (source.target() + " " + alt).strip());
            }
        }
        String words = drawing.words();
        omissions.addUnlessBlank("text box", words);
        List<Element> charts = Stream.of("chart", "relIds").flatMap(name -> drawing.all(name).stream()).toList();
        for (Element chart : charts) {
            Relationship data = file.relationship(part, chart.get(chart.is("chart") ? "id" : "dm"));
            if (reported.add(data.target())) {
                omissions.add("chart", isPresent(data) ? file.read(data.target()).words() : alt);
            }
        }
        if (pictures.isEmpty() && charts.isEmpty() && words.isEmpty()) {
            omissions.add("object", description.exists() ? (description.get("name") + " " + alt).strip() : "a shape");
        }
        return images;
    }

    /** Returns how a report names a picture. */
    public static String label(JsonObject image) {
        return Xml.printable(Attributes.string(image, "$.alt", Attributes.string(image, NAME, "")));
    }

    /* Returns an image with the size in which a browser shows it, and reports if the file shows it in another way. */
    private JsonObject oriented(JsonObject image, String source, Element drawing) {
        Picture picture = Objects.requireNonNull(fingerprints.get(source)).picture();
        Orientation frame = Orientation.ofFrame(drawing.first("xfrm"));
        Element crop = drawing.first("srcRect");
        if (Stream.of("l", "t", "r", "b").anyMatch(side -> crop.integer(side, 0) > 0)
                || !(picture.orientation().equals(frame) || Orientation.NONE.equals(frame))) {
            omissions.add("image", "cropped, rotated or flipped: " + label(image));
        }
        if (!picture.orientation().swaps()) {
            return image;
        }
        boolean turned = frame != null && frame.swaps();
        if (!turned) {
            unturned.add(source);
        }
        int width = Attributes.integer(image, "$.width", 0);
        int height = Attributes.integer(image, "$.height", 0);
        // Some programs apply the orientation themselves, and give the frame the resulting size.
        return width > 0 && height > 0 && (turned || (width > height) == (picture.width() > picture.height()))
                ? image.with("$.width", JsonValue.of(height)).with("$.height", JsonValue.of(width)) : image;
    }

    private boolean isPresent(Relationship relationship) {
        return !relationship.external() && file.archive.has(relationship.target());
    }

    /* Reads the whole picture, so that a damaged one is found before anything is stored. */
    private boolean isSupported(String name) {
        Limit.PICTURE.check(file.archive.size(name));
        pictureBytes += file.archive.size(name);
        Limit.PICTURES.check(pictureBytes);
        return fingerprints.computeIfAbsent(name, key -> Picture.Fingerprint.of(file.archive.read(name))) != null;
    }

    void report(Element object) {
        if (object.name().startsWith("oMath")) {
            omissions.add("formula", object.words());
            return;
        }
        Relationship source = file.relationship(part, object.get("id"));
        String words = object.words();
        if (object.is("altChunk") && isPresent(source) && source.target().matches("(?i).*\\.(x?html?|mht|txt|rtf)")
                && reported.add(source.target())) {
            InputLimits.STANDARD.checkLength(file.archive.size(source.target()));
            words = Jsoup.parse(new String(file.bytes(source.target()), StandardCharsets.UTF_8)).text();
        }
        omissions.add("object", (object.first("OLEObject").get("ProgID") + source.target() + " " + words).strip());
    }
}
