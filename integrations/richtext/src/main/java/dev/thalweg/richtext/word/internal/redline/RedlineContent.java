package dev.thalweg.richtext.word.internal.redline;

import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.patch.Content;
import dev.thalweg.richtext.word.internal.patch.Content.Model;
import dev.thalweg.richtext.word.internal.patch.Fields;
import dev.thalweg.richtext.word.internal.patch.Node;
import dev.thalweg.richtext.word.internal.patch.NodeParser;
import dev.thalweg.richtext.word.internal.patch.Patcher;
import dev.thalweg.richtext.word.internal.patch.Tracking;
import dev.thalweg.richtext.word.internal.patch.Unit;
import dev.thalweg.richtext.word.internal.patch.Unit.Changes;
import dev.thalweg.richtext.word.internal.patch.Unit.Kind;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.ReferenceField;
import dev.thalweg.richtext.word.internal.write.PictureWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the pictures, references and notes of a redline, and passes on the questions about formats. */
final class RedlineContent implements Content {
    private static final String LABEL = "label";
    private static final int FIRST_BOOKMARK = 900_000_000;

    private final FileContent read;
    private final RedlineText base;
    private final RedlineText present;
    private final PatchedPackage file;
    private final Tracking tracking;
    private final Function<String, byte[]> attachments;
    private final Omissions omissions;
    private final RedlineStyles styles;
    private final RedlineParagraphs paragraphs;
    private final Map<String, PictureWriter> pictures = new HashMap<>();
    private final Map<String, Node> notes = new HashMap<>();
    /* The names of the new bookmarks, by the ids of their targets. */
    private final Map<String, String> bookmarks = new LinkedHashMap<>();
    private final Set<String> usedNames;

    RedlineContent(FileContent read, RedlineText base, RedlineText present, PatchedPackage file, Tracking tracking,
            Function<String, byte[]> attachments, Omissions omissions) {
        this.read = read;
        this.base = base;
        this.present = present;
        this.file = file;
        this.tracking = tracking;
        this.attachments = attachments;
        this.omissions = omissions;
        styles = new RedlineStyles(read.styles, file);
        paragraphs = new RedlineParagraphs(read, base, file, styles, omissions);
        usedNames = file.stories().stream().flatMap(root -> root.all("bookmarkStart").stream())
                .map(bookmark -> bookmark.get("name")).collect(Collectors.toSet());
        file.stories().stream().skip(1).flatMap(root -> root.children().stream())
                .forEach(note -> notes.put(note.name + "Reference" + note.get("id"), note));
    }

    @Override
    public Model model(JsonObject format, String words, Node near) {
        return paragraphs.model(format, words, near);
    }

    @Override
    public boolean isSame(Kind kind, JsonObject one, JsonObject other) {
        return kind == Kind.MARK ? RedlineParagraphs.isSame(one, other) : RedlineStyles.isSame(one, other);
    }

    @Override
    public Node paragraph(Node properties, JsonObject has, JsonObject wanted, Node near) {
        return paragraphs.properties(properties, has, wanted, near);
    }

    @Override
    public Node run(Node properties, Unit unit, Node paragraph, JsonObject format) {
        JsonObject marks = unit.traits.format();
        boolean label = is(unit, RedlineText.NOTE) || is(unit, LABEL);
        Node given = unit.partner != null ? properties
                : label ? styles.label(unit.traits.values().has("endnote")) : styles.typed(properties);
        return is(unit, LABEL) ? given
                : styles.run(given, label ? marks.with("superscript", Attributes.TRUE) : marks,
                        unit.is(Kind.CHARACTER) && unit.partner == null && !unit.traits.link().isEmpty(),
                        paragraph.child("pStyle").get("val"),
                        Attributes.string(format, RedlineParagraphs.STYLE, "").startsWith("Heading"));
    }

    private static boolean is(Unit unit, String kind) {
        return unit.is(Kind.OBJECT) && unit.traits.key().startsWith(kind);
    }

    private static String value(Unit unit, String name) {
        return Attributes.string(unit.traits.values(), name, "");
    }

    @Override
    public boolean keeps(Unit old, Unit unit) {
        if (is(unit, RedlineText.PICTURE)) {
            return Stream.of("alt", "title").allMatch(name -> Xml.allowed(value(old, name))
                    .equals(Xml.allowed(value(unit, name))))
                    && Stream.of("width", "height").allMatch(name -> isAbout(old.traits.values().get(name),
                            unit.traits.values().get(name)));
        }
        String target = value(unit, "target");
        return !is(unit, RedlineText.REFERENCE) || (present.targets.containsKey(target)
                ? becomes(value(old, "target"), target) : target.equals(value(old, "target")));
    }

    /* Word processors round sizes. */
    private static boolean isAbout(@Nullable JsonValue old, @Nullable JsonValue size) {
        return !(old instanceof JsonNumber one && size instanceof JsonNumber other)
                || Math.abs(one.value() - other.value()) <= 1;
    }

    /* Returns whether a clause or a note of the file begins a present one, so that its bookmarks lead there. */
    private boolean becomes(String old, String target) {
        return base.targets.getOrDefault(old, List.of()).stream().map(unit -> unit.partner).filter(Objects::nonNull)
                .limit(1).anyMatch(present.targets.getOrDefault(target, List.of())::contains);
    }

    @Override
    public @Nullable String shownText(Unit old, Unit unit) {
        if (!is(unit, RedlineText.REFERENCE)
                || (value(old, LABEL).equals(value(unit, LABEL)) && !old.traits.values().has(RENUMBERED))) {
            return null;
        } else if (!present.targets.containsKey(value(unit, "target"))) {
            omissions.add("reference", "its target is deleted: " + value(old, LABEL));
            return null;
        }
        return Xml.allowed(value(unit, LABEL));
    }

    @Override
    public List<Node> object(Unit unit, Node near) {
        if (is(unit, LABEL)) {
            return List.of(Node.of(unit.traits.values().has("endnote") ? "endnoteRef" : "footnoteRef"));
        }
        return is(unit, RedlineText.NOTE) ? List.of(newNote(unit))
                : is(unit, RedlineText.REFERENCE) ? reference(unit) : List.of(picture(unit, file.partOf(near)));
    }

    private Node picture(Unit unit, String part) {
        PictureWriter writer = pictures.computeIfAbsent(part, key -> new PictureWriter(
                (name, type, bytes) -> file.addPicture(part, type, bytes), attachments, omissions, false));
        Node section = file.root(file.main).child("body").child("sectPr");
        Node margins = section.child("pgMar");
        int room = Math.max(1_440, number(section.child("pgSz"), "w", 11_906) - number(margins, "left", 1_440)
                - number(margins, "right", 1_440));
        Node drawing = NodeParser.fragment(file.adapted(writer.drawing(unit.traits.values(), "", room))).getFirst();
        drawing.all("docPr").forEach(description -> description.set("id", tracking.newId()));
        return drawing.set("xmlns:r", file.adapted(Xml.RELATIONSHIPS)).set("xmlns:wp",
                file.adapted(Xml.FORMATS + "drawingml/2006/wordprocessingDrawing"));
    }

    private static int number(Node element, String name, int absent) {
        return element.get(name).matches("\\d{1,6}") ? Integer.parseInt(element.get(name)) : absent;
    }

    private List<Node> reference(Unit unit) {
        String target = value(unit, "target");
        Node label = Node.text("t", Xml.allowed(value(unit, LABEL)));
        if (!present.targets.containsKey(target)) {
            omissions.add("reference", "it has no target, and has become text: " + value(unit, LABEL));
            return List.of(label);
        }
        String name = becomes(target, target) ? read.live.bookmark(target) : null;
        if (name == null || !name.matches("\\w+")) {
            name = bookmarks.computeIfAbsent(target,
                    key -> IntStream.iterate(FIRST_BOOKMARK + bookmarks.size(), i -> i + 1)
                            .mapToObj(i -> "_Ref" + i).filter(usedNames::add).findFirst().orElseThrow());
        }
        List<Node> field = new ArrayList<>(Fields.start(ReferenceField.instruction(value(unit, "form"),
                Attributes.TRUE.equals(unit.traits.values().get("numeric")), name)));
        field.addAll(List.of(label, Fields.end()));
        return Collections.unmodifiableList(field);
    }

    /** Marks the targets of the new references. Word cannot track that. */
    void addBookmarks(Patcher patcher) {
        bookmarks.forEach((target, name) -> {
            List<Unit> units = present.targets.getOrDefault(target, List.of()).stream().filter(patcher::has).toList();
            if (!units.isEmpty()) {
                String id = tracking.newId();
                patcher.add(Node.of("bookmarkStart", "id", id, "name", name), units.getFirst(), true);
                patcher.add(Node.of("bookmarkEnd", "id", id), units.getLast(), false);
            }
        });
    }

    private Node newNote(Unit unit) {
        JsonObject values = unit.traits.values();
        String kind = values.has("endnote") ? "endnote" : "footnote";
        Node all = file.ensure(kind + "s");
        if (all.children().isEmpty()) {
            for (String type : List.of("separator", "continuationSeparator")) {
                int id = all.children().size() - 1;
                all.add(Node.of(kind, "type", type, "id", id).add(Node.of("p").add(Node.of("r").add(Node.of(type)))));
                file.ensure("settings").ensure(kind + "Pr").add(Node.of(kind, "id", id));
            }
        }
        String id = tracking.newId();
        unit.node = Node.of(kind, "id", id);
        all.add(unit.node);
        if (values.has("custom")) {
            return Node.of(kind + "Reference", "customMarkFollows", 1, "id", id);
        }
        Unit.Traits plain = RedlineText.traits(Kind.CHARACTER, "", JsonObject.EMPTY, JsonObject.EMPTY, Changes.NONE);
        unit.children().addAll(0, value(unit, "space").chars().mapToObj(each -> new Unit(plain, (char) each)).toList());
        unit.children().addFirst(
                new Unit(RedlineText.traits(Kind.OBJECT, LABEL, JsonObject.EMPTY, values, Changes.NONE), '\uFFFC'));
        return Node.of(kind + "Reference", "id", id);
    }

    /** Gives the notes consecutive ids in the order of the text if some have come or gone, as LibreOffice expects. */
    void renumberNotes() {
        for (String kind : List.of("footnote", "endnote")) {
            Node all = file.related(kind + "s");
            Map<String, Node> rest = new LinkedHashMap<>();
            int id = 0;
            for (Node note : all.children()) {
                if (note.get("type").matches("|normal")) {
                    rest.put(note.get("id"), note);
                } else {
                    id = Math.max(id, number(note, "id", 0));
                }
            }
            if (all.children().stream().allMatch(note -> note.index >= 0)
                    && all.children().size() == notes.values().stream().filter(note -> note.is(kind)).count()) {
                continue;
            }
            Map<String, String> ids = new LinkedHashMap<>();
            List<Node> references = file.root(file.main).all(kind + "Reference");
            for (String old : Stream.concat(references.stream().map(each -> each.get("id")), rest.keySet().stream())
                    .distinct().toList()) {
                ids.put(old, Integer.toString(++id));
                Node note = rest.get(old);
                if (note != null) {
                    note.replaceWith(List.of());
                    all.add(note.set("w:id", Integer.toString(id)));
                }
            }
            references.forEach(each -> each.set("w:id", ids.getOrDefault(each.get("id"), "")));
        }
    }

    @Override
    public @Nullable Node note(Unit unit) {
        return unit.node == null || !is(unit, RedlineText.NOTE) ? null
                : notes.get(unit.node.name + unit.node.get("id"));
    }

    @Override
    public Node table() {
        Node borders = Node.of("tblBorders");
        Stream.of("top", file.side("left"), "bottom", file.side("right"), "insideH", "insideV")
                .forEach(side -> borders.add(Node.of(side, "val", "single", "sz", 4, "space", 0, "color", "auto")));
        return Node.of("tbl").add(Node.of("tblPr").add(Node.of("tblW", "w", 5_000, "type", "pct")).add(borders));
    }

    @Override
    public void omit(String kind, String content) {
        omissions.add(kind, content);
    }
}
