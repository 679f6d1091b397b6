package dev.thalweg.richtext.word.internal.ooxml;

import dev.thalweg.richtext.word.internal.ooxml.PackageReader.Relationship;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The styles, the page, the headers and the footers of exports. It does not change after its construction. */
public final class Template {
    private static final String A4 = "<w:pgSz w:w=\"11906\" w:h=\"16838\"/><w:pgMar w:top=\"1440\" w:right=\"1440\""
            + " w:bottom=\"1440\" w:left=\"1440\" w:header=\"720\" w:footer=\"720\" w:gutter=\"0\"/>";
    private static final List<String> PAGE = List.of("pgSz", "pgMar", "pgNumType", "titlePg");

    public static final Template STANDARD = new Template();

    /* The ids in the template for those of styles.xml. */
    private final Map<String, String> styleIds = new HashMap<>();
    /* What writes the parts that are taken over, and their new names. */
    private final List<Consumer<PackageWriter>> copies = new ArrayList<>();
    private final Map<String, String> copied = new HashMap<>();
    private final String styles;
    private String section = A4;
    private List<String> numbering = List.of("<w:numbering xmlns:w=\"" + Xml.MAIN + "\">", "</w:numbering>");
    private int firstListId = 1;
    private int textWidth = 11906 - 2 * 1440;
    private boolean evenAndOddHeaders;
    private Set<String> numberedStyles = Set.of();
    private long copiedBytes;

    private Template() {
        styles = ownStyles().toXml();
        String footer = Xml.root("w:ftr", "<w:p><w:pPr><w:pStyle w:val=\"Footer\"/></w:pPr>"
                + "<w:fldSimple w:instr=\" PAGE \"><w:r><w:t>1</w:t></w:r></w:fldSimple></w:p>");
        copies.add(out -> out.add("word/footer1.xml", PackageWriter.WORD_TYPE + "footer+xml", footer));
        section = Xml.empty("w:footerReference", "w:type", "default", "r:id", relate("footer", "footer1.xml")) + A4;
    }

    public Template(byte[] bytes) {
        PackageReader file = new PackageReader(bytes);
        Element types = file.read("[Content_Types].xml");
        styles = (file.related("styles").exists() ? completed(Dom.parse(file.bytes(file.find(file.main, "styles"))))
                : ownStyles()).toXml();
        // Styles can refer to lists, for example to number the headings.
        Element lists = file.related("numbering");
        if (lists.exists()) {
            String part = file.find(file.main, "numbering");
            numbering = Dom.parse(file.bytes(part)).splitBefore("num", "numIdMacAtCleanup");
            firstListId += lists.children().stream()
                    .mapToInt(list -> list.integer("numId", list.integer("abstractNumId", 0))).max().orElse(0);
            copyRelated(file, types, part, "numbering.xml");
            StyleSheet sheet = new StyleSheet(file.related("styles"));
            numberedStyles = styleIds.keySet().stream().filter(id -> !sheet.paragraph(style(id)).list().matches("|0"))
                    .collect(Collectors.toSet());
        }
        if (!file.find(file.main, "theme").isEmpty()) {
            relate("theme", copy(file, types, file.find(file.main, "theme")));
        }
        evenAndOddHeaders = file.related("settings").child("evenAndOddHeaders").isOn();
        List<Element> sections = new ArrayList<>();
        file.readBody(block -> Stream.of(block, block.child("pPr").child("sectPr")).filter(each -> each.is("sectPr"))
                .forEach(sections::add));
        if (!sections.isEmpty()) {
            readSections(file, types, sections);
        }
    }

    private static Dom ownStyles() {
        try (InputStream in = Objects.requireNonNull(Template.class.getResourceAsStream("styles.xml"))) {
            return Dom.parse(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Dom completed(Dom given) {
        Map<String, String> byName = new HashMap<>();
        given.all("style").forEach(style -> byName.put(name(style), style.get("styleId")));
        for (Dom style : ownStyles().all("style")) {
            String id = style.get("styleId");
            styleIds.put(id, byName.getOrDefault(name(style), byName.containsValue(id) ? "Thalweg" + id : id));
            if (!byName.containsKey(name(style))) {
                style.set("styleId", style(id));
                Stream.of("basedOn", "next").flatMap(name -> style.all(name).stream())
                        .forEach(other -> other.set("val", style(other.get("val"))));
                given.append(style);
            }
        }
        return given;
    }

    private static String name(Dom style) {
        return style.all("name").stream().map(name -> name.get("val").toLowerCase(Locale.ROOT)).findFirst().orElse("");
    }

    /* The last section counts. It inherits the headers and footers that it lacks. */
    private void readSections(PackageReader file, Element types, List<Element> sections) {
        Map<String, Element> references = new TreeMap<>();
        sections.stream().flatMap(each -> each.children().stream()).filter(child -> child.name().endsWith("Reference"))
                .forEach(reference -> references.put(reference.name() + reference.get("type"), reference));
        StringBuilder xml = new StringBuilder();
        for (Element reference : references.values()) {
            Relationship part = file.relationship(file.main, reference.get("id"));
            xml.append(Xml.empty("w:" + reference.name(), "w:type", reference.get("type"), "r:id",
                    relate(part.kind(), copy(file, types, part.target()))));
        }
        Element last = sections.getLast();
        PAGE.stream().map(last::child).filter(Element::exists)
                .forEach(each -> xml.append(Xml.empty("w:" + each.name(), IntStream.range(0, each.attributes().size())
                        .mapToObj(i -> (i % 2 == 0 ? "w:" : "") + each.attributes().get(i)).toArray())));
        section = xml.toString();
        textWidth = Math.max(1440, last.child("pgSz").integer("w", 11906) - last.child("pgMar").integer("left", 1440)
                - last.child("pgMar").integer("right", 1440));
    }

    private String relate(String kind, String name) {
        String id = "rIdTemplate" + copies.size();
        copies.add(out -> out.relate(PackageWriter.MAIN, id,
                new Relationship(Xml.RELATIONSHIPS + "/" + kind, name, false)));
        return id;
    }

    /* Takes over a part with all that it refers to, and returns its name in the folder of the text. */
    private String copy(PackageReader file, Element types, String part) {
        String known = copied.get(part);
        if (known != null) {
            return known;
        }
        String extension = part.substring(part.lastIndexOf('.') + 1).replaceAll("\\W", "");
        String name = "template" + copied.size() + "." + extension;
        copied.put(part, name);
        Limit.TEMPLATE_PARTS.check(copied.size());
        copiedBytes += file.archive.size(part);
        Limit.TEMPLATE.check(copiedBytes);
        byte[] bytes = file.archive.read(part);
        String type = Stream
                .concat(types.children().stream().filter(each -> each.get("PartName").equalsIgnoreCase("/" + part)),
                        types.children().stream().filter(each -> each.get("Extension").equalsIgnoreCase(extension)))
                .map(each -> each.get("ContentType")).findFirst().orElse("application/octet-stream");
        copies.add(out -> out.add("word/" + name, type, bytes));
        copyRelated(file, types, part, name);
        return name;
    }

    private void copyRelated(PackageReader file, Element types, String part, String name) {
        file.relationships(part).forEach((id, to) -> {
            Relationship moved = to.external() ? to
                    : new Relationship(to.type(), copy(file, types, to.target()), false);
            copies.add(out -> out.relate("word/" + name, id, moved));
        });
    }

    /** Returns the id that a style of styles.xml has in this template. */
    public String style(String id) {
        return styleIds.getOrDefault(id, id);
    }

    /** Returns whether the template numbers the paragraphs that have a style of styles.xml. */
    public boolean numbers(String id) {
        return numberedStyles.contains(id);
    }

    /** Returns the part with the styles. */
    public String styles() {
        return styles;
    }

    public int firstListId() {
        return firstListId;
    }

    /** Returns the width between the margins, in twentieths of a point. */
    public int textWidth() {
        return textWidth;
    }

    /** @param notes the properties of notes, which follow the references to headers and footers */
    public String section(String notes) {
        return Xml.element("w:sectPr", section.replaceFirst("^(?:<w:\\w+Reference [^>]*+>)*+", "$0" + notes));
    }

    /**
     * @param lists abstract definitions, followed by their instances
     * @param notes the settings of notes
     */
    public void write(PackageWriter out, String lists, String notes) {
        copies.forEach(copy -> copy.accept(out));
        out.addRelated("styles", styles);
        out.addRelated("numbering", String.join(lists, numbering));
        out.addRelated("settings", Xml.root("w:settings", "<w:trackRevisions/>"
                + (evenAndOddHeaders ? "<w:evenAndOddHeaders/>" : "") + notes
                + Xml.element("w:compat", Xml.empty("w:compatSetting",
                        "w:name", "compatibilityMode", "w:uri", "http://schemas.microsoft.com/office/word", "w:val",
                        15))
                // A review cannot tell a compressed picture from an exchanged one.
                + "<w:doNotAutoCompressPictures/>"));
    }
}
