package dev.thalweg.richtext.word.internal.redline;

import dev.thalweg.richtext.word.internal.ooxml.Archive;
import dev.thalweg.richtext.word.internal.ooxml.Limit;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.ooxml.PackageWriter;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.patch.Node;
import dev.thalweg.richtext.word.internal.patch.NodeParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A file whose parts can be changed and added. All others are copied byte by byte. */
final class PatchedPackage {
    private static final String TYPES = "[Content_Types].xml";
    private static final Pattern ID = Pattern.compile("(?:[:\\s]id|paraId)=[\"'](\\w{1,10})[\"']");
    private static final Pattern TRANSITIONAL = Pattern
            .compile(Pattern.quote(Xml.FORMATS) + "(wordprocessingml|drawingml|officeDocument)/2006/");

    /** @param hash that of its XML before any change */
    private record Part(String name, List<Node> elements, String hash) {}

    /** The ids of changes, comments, bookmarks, notes, pictures and paragraphs. */
    final Set<String> usedIds = new HashSet<>();
    final String main;
    private final PackageReader file;
    private final ZipOutputStream zip;
    private final Map<String, Part> parts = new LinkedHashMap<>();
    private final Map<String, String> added = new LinkedHashMap<>();
    private final Set<String> written = new HashSet<>();
    private final Set<String> removed = new HashSet<>();
    private final boolean strict;
    private long nodes;

    /** @param bytes a file whose text has been read, so that it is known to be well-formed */
    PatchedPackage(byte[] bytes, OutputStream out) {
        file = new PackageReader(bytes);
        main = file.main;
        zip = new ZipOutputStream(out);
        zip.setLevel(Deflater.BEST_SPEED);
        Limit.UNPACKED.check(file.archive.names().stream().mapToLong(file.archive::size).sum());
        strict = file.relationships("").values().stream()
                .anyMatch(each -> each.kind().equals("officeDocument") && !each.type().startsWith(Xml.FORMATS));
        collectIds(main);
        file.relationships(main).values().stream()
                .filter(each -> !each.external()
                        && each.kind().matches("header|footer|(foot|end)notes|comments|styles"))
                .map(PackageReader.Relationship::target).distinct().forEach(this::collectIds);
    }

    private void collectIds(String part) {
        ID.matcher(decoded(file.bytes(part))).results().forEach(id -> usedIds.add(id.group(1)));
    }

    private static String decoded(byte[] xml) {
        return new String(xml, Xml.charset(xml.length == 0 ? 0 : xml[0] & 0xFF));
    }

    /** Returns new XML with the namespaces of this file, and its name for the side of an indent or a label. */
    String adapted(String xml) {
        return strict ? TRANSITIONAL.matcher(xml).replaceAll("http://purl.oclc.org/ooxml/$1/")
                .replace("custom-properties", "customProperties").replace(" w:left=\"", " w:start=\"")
                .replace("<w:lvlJc w:val=\"left\"", "<w:lvlJc w:val=\"start\"") : xml;
    }

    /** Returns the elements of a part by their {@code Element.index}. */
    List<Node> elements(String name) {
        return part(name).elements;
    }

    private Part part(String name) {
        return parts.computeIfAbsent(Archive.key(name), key -> {
            if (!name.equals(main)) {
                file.read(name);
            }
            List<Node> elements = NodeParser.part(decoded(file.archive.read(name)),
                    count -> Limit.PATCHED_NODES.check(++nodes));
            return new Part(name, elements, Origin.hashOf(elements.getFirst()));
        });
    }

    Node root(String name) {
        return elements(name).getFirst();
    }

    /** Returns the roots of the text and its notes. */
    List<Node> stories() {
        return List.of(root(main), related("footnotes"), related("endnotes"));
    }

    /** Returns what this file calls a side, since the strict form of the standard has no left and right. */
    String side(String side) {
        return strict ? side.replace("left", "start").replace("right", "end") : side;
    }

    /** Returns the name of the part that has an element. */
    String partOf(Node node) {
        Node notes = node.closest("footnotes") != null ? node.closest("footnotes") : node.closest("endnotes");
        return notes == null ? main : find(main, notes.name);
    }

    /** Returns the name of a related part, or the empty string. */
    String find(String part, String kind) {
        return added.getOrDefault(kind, file.find(part, kind));
    }

    /** Returns the names of the text's original parts whose kinds match a pattern. */
    List<String> findAll(String kinds) {
        return file.relationships(main).values().stream().filter(each -> !each.external() && each.kind().matches(kinds))
                .map(PackageReader.Relationship::target).distinct().toList();
    }

    /** Removes these parts, with their types and relationships. */
    void removeAll(String kinds) {
        findAll(kinds).stream().flatMap(part -> Stream.of(part, PackageReader.relationshipsOf(part))).map(Archive::key)
                .forEach(removed::add);
        Stream.of(TYPES, PackageReader.relationshipsOf(main)).filter(this::has)
                .flatMap(name -> root(name).children().stream())
                .filter(each -> each.get("Type").replaceAll(".*/", "").matches(kinds)
                        || removed.contains(Archive.key(each.get("PartName").replaceFirst("^/", ""))))
                .forEach(each -> each.replaceWith(List.of()));
    }

    /** Returns the root of the text's part of a kind, or an element that belongs to nothing. */
    Node related(String kind) {
        return find(main, kind).isEmpty() ? Node.of(kind) : root(find(main, kind));
    }

    /** Like {@link #related}, but adds a missing part. */
    Node ensure(String kind) {
        return ensure(main, Xml.RELATIONSHIPS + "/" + kind, kind, PackageWriter.WORD_TYPE + kind + "+xml",
                Xml.root("w:" + kind, ""));
    }

    /** @param name that of a new part in the folder of the one that refers to it, without its extension */
    Node ensure(String from, String relationship, String name, String type, String xml) {
        String kind = adapted(relationship).replaceAll(".*/", "");
        if (find(from, kind).isEmpty()) {
            String part = declare(from, name, "xml", type);
            added.put(kind, part);
            create(part, adapted(xml));
            relate(from, relationship, part);
        }
        return root(find(from, kind));
    }

    /** Writes a picture at once, and returns the id of its relationship. */
    String addPicture(String from, String type, byte[] bytes) {
        String part = declare(from, "media/picture", type.substring(type.indexOf('/') + 1), type);
        write(part, bytes);
        return relate(from, Xml.RELATIONSHIPS + "/image", part);
    }

    private boolean has(String name) {
        return file.archive.has(name) || parts.containsKey(Archive.key(name)) || written.contains(Archive.key(name));
    }

    private static String folder(String part) {
        return part.substring(0, part.lastIndexOf('/') + 1);
    }

    /* Returns a free name for a part, and notes its type. */
    private String declare(String from, String name, String extension, String type) {
        String part = IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> folder(from) + name + (i == 0 ? "" : i) + "." + extension).filter(each -> !has(each))
                .findFirst().orElseThrow();
        String namespace = Xml.FORMATS + "package/2006/content-types";
        Node types = has(TYPES) ? root(TYPES) : create(TYPES, Xml.empty("Types", "xmlns", namespace));
        types.children().stream().filter(each -> each.get("PartName").equalsIgnoreCase("/" + part))
                .forEach(each -> each.replaceWith(List.of()));
        types.add(types.sibling("Override").set("PartName", "/" + part).set("ContentType", type));
        return part;
    }

    private Node create(String name, String xml) {
        parts.put(Archive.key(name), new Part(name, NodeParser.fragment(xml), ""));
        return root(name);
    }

    private String relate(String from, String type, String part) {
        String name = PackageReader.relationshipsOf(from);
        Node all = has(name) ? root(name)
                : create(name, Xml.empty("Relationships", "xmlns", Xml.FORMATS + "package/2006/relationships"));
        Set<String> ids = all.children().stream().map(each -> each.get("Id")).collect(Collectors.toSet());
        String id = IntStream.iterate(ids.size() + 1, i -> i + 1).mapToObj(i -> "rId" + i)
                .filter(each -> !ids.contains(each)).findFirst().orElseThrow();
        all.add(all.sibling("Relationship").set("Id", id).set("Type", adapted(type)).set("Target",
                part.substring(folder(from).length())));
        return id;
    }

    /** Completes the file, and leaves the stream open. */
    void finish() {
        try {
            for (String name : file.archive.names()) {
                if (!removed.contains(Archive.key(name))
                        && (!parts.containsKey(Archive.key(name)) || !writeChanged(name))) {
                    zip.putNextEntry(new ZipEntry(name));
                    try (InputStream content = file.archive.open(name)) {
                        content.transferTo(zip);
                    }
                }
            }
            parts.values().stream().filter(part -> part.hash.isEmpty()).forEach(part -> writeChanged(part.name));
            zip.finish();
            zip.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean writeChanged(String name) {
        Node root = root(name);
        if (Origin.hashOf(root).equals(part(name).hash)) {
            return false;
        }
        if (root.get("w").isEmpty() && !root.name.matches("Types|Relationships|Properties")) {
            root.set("xmlns:w", adapted(Xml.MAIN));
        }
        write(name, (Xml.DECLARATION + root).getBytes(StandardCharsets.UTF_8));
        return true;
    }

    private void write(String name, byte[] bytes) {
        written.add(Archive.key(name));
        try {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
