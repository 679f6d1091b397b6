package dev.thalweg.richtext.word.internal.write;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Orientation;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.ooxml.Picture;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes the pictures of an export, of which only one is in memory at a time. */
public final class PictureWriter {
    /* One grey pixel. With it, the text of an export does not depend on whether an attachment could be read. */
    private static final String PLACEHOLDER = "R0lGODlhAQABAIAAAN3d3QAAACwAAAAAAQABAAACAkQBADs=";
    private static final Pattern INCLUDED = Pattern.compile("/_blobs/[\\w-]++$|(?i:data):");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,6}(?:\\.\\d+)?)(px|%|)");
    private static final int TWIPS_PER_PIXEL = 15;
    private static final int MAX_HEIGHT = 840;
    private static final String NAMESPACES = Xml.FORMATS + "drawingml/2006/";

    /** Takes the pictures. */
    public interface Parts {
        /** Returns the id of the relationship. */
        String add(String name, String type, byte[] bytes);
    }

    private record Written(String id, Picture picture) {}

    /** The pictures that a file for a review has left out, by the names of their parts. */
    final Map<String, Picture.Fingerprint> leftOut = new HashMap<>();
    private final boolean forReview;
    private final Parts out;
    private final Function<String, byte[]> attachments;
    private final Omissions omissions;
    private final Map<String, Written> written = new HashMap<>();
    private int count;

    /**
     * @param attachments returns the bytes for a path; none if they are missing
     * @param forReview   whether to write placeholders with the sizes of the pictures, so that the file stays small
     */
    public PictureWriter(Parts out, Function<String, byte[]> attachments, Omissions omissions, boolean forReview) {
        this.forReview = forReview;
        this.out = out;
        this.attachments = attachments;
        this.omissions = omissions;
    }

    /** Returns whether the document itself has the bytes of an image. */
    public static boolean isIncluded(String source) {
        return INCLUDED.matcher(source).lookingAt();
    }

    /**
     * @param link the id of a relationship, or the empty string
     * @param room the available width, in twentieths of a point
     */
    public String drawing(JsonObject image, String link, int room) {
        String source = Attributes.string(image, "src", "");
        Written part = written.computeIfAbsent(source, this::write);
        double most = (double) room / TWIPS_PER_PIXEL;
        Orientation orientation = part.picture.orientation();
        int shownWidth = Math.max(1, orientation.swaps() ? part.picture.height() : part.picture.width());
        int shownHeight = Math.max(1, orientation.swaps() ? part.picture.width() : part.picture.height());
        double ratio = (double) shownWidth / shownHeight;
        double width = pixels(image.get("width"), most,
                pixels(image.get("height"), MAX_HEIGHT, shownHeight) * ratio);
        double height = pixels(image.get("height"), MAX_HEIGHT, width / ratio);
        double scale = Picture.UNITS_PER_PIXEL * Math.min(1, Math.min(most / width, MAX_HEIGHT / height));
        // A frame has its size before the turn.
        long frameWidth = Math.round((orientation.swaps() ? height : width) * scale);
        long frameHeight = Math.round((orientation.swaps() ? width : height) * scale);
        // LibreOffice renames pictures that have the same name.
        String name = "Picture " + ++count + "-" + Origin.hashOf(source).substring(0, 8);
        String click = link.isEmpty() ? "" : Xml.empty("a:hlinkClick", "xmlns:a", NAMESPACES + "main", "r:id", link);
        String description = Xml.element("wp:docPr", click, "id", 1_000 + count, "name", name, "descr",
                Attributes.string(image, "alt", ""), "title", Attributes.string(image, "title", ""));
        return """
                <w:drawing><wp:inline distT="0" distB="0" distL="0" distR="0">\
                <wp:extent cx="%1$s" cy="%2$s"/>%3$s<a:graphic xmlns:a="%4$smain">\
                <a:graphicData uri="%4$spicture"><pic:pic xmlns:pic="%4$spicture"><pic:nvPicPr>\
                <pic:cNvPr id="0" name="%5$s"/><pic:cNvPicPr/></pic:nvPicPr><pic:blipFill><a:blip r:embed="%6$s"/>\
                <a:stretch><a:fillRect/></a:stretch></pic:blipFill><pic:spPr><a:xfrm%7$s><a:off x="0" y="0"/>\
                <a:ext cx="%1$s" cy="%2$s"/></a:xfrm><a:prstGeom prst="rect"><a:avLst/></a:prstGeom></pic:spPr></pic:pic>\
                </a:graphicData></a:graphic></wp:inline></w:drawing>"""
                .formatted(frameWidth, frameHeight, description, NAMESPACES, name, part.id, orientation.toXml());
    }

    private static double pixels(@Nullable JsonValue value, double whole, double absent) {
        Matcher size = SIZE
                .matcher(value instanceof JsonString text ? text.value() : value == null ? "" : value.toJson());
        return !size.matches() ? absent
                : Math.max(1, Double.parseDouble(size.group(1)) * (size.group(2).equals("%") ? whole / 100 : 1));
    }

    /** Returns the bytes of an {@linkplain #isIncluded included} image; none if they are missing. */
    public static byte[] bytes(String source, Function<String, byte[]> attachments) {
        return source.startsWith("/") ? attachments.apply(source) : decoded(source);
    }

    private Written write(String source) {
        byte[] bytes = bytes(source, attachments);
        Picture picture = Picture.of(bytes);
        if (picture == null) {
            omissions.add("image", Xml.printable(source));
            bytes = decoded(PLACEHOLDER);
            picture = new Picture("gif", 160, 120);
        }
        String name = "media/image" + (written.size() + 1) + "." + picture.format();
        if (forReview) {
            leftOut.put("word/" + name, Objects.requireNonNull(Picture.Fingerprint.of(bytes)));
            bytes = decoded(PLACEHOLDER);
        }
        return new Written(out.add(name, "image/" + picture.format(), bytes), picture);
    }

    private static byte[] decoded(String url) {
        try {
            return Base64.getMimeDecoder().decode(url.substring(url.indexOf(',') + 1));
        } catch (IllegalArgumentException malformed) {
            return new byte[0];
        }
    }
}
