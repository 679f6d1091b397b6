package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Colors;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.Limit;
import dev.thalweg.richtext.word.internal.ooxml.Marks;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet.Role;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet.Style;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the content of paragraphs. Unknown elements are replaced by their content, so that no word is lost. */
final class InlineReader {
    /* The letters of the font Symbol, in the order of the Latin ones whose codes they have. */
    private static final String GREEK = "ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾αβχδεφγηιϕκλμνοπθρστυϖωξψζ";
    private static final Map<Integer, String> SYMBOLS = Map.of(0x2D, "−", 0xA3, "≤", 0xAE, "→", 0xB0, "°", 0xB1, "±",
            0xB3, "≥", 0xB4, "×", 0xB7, "•", 0xD2, "®", 0xD3, "©");
    private static final Map<Integer, String> WINGDINGS = Map.of(0x6F, "☐", 0xA8, "☐", 0xFB, "✗", 0xFC, "✓", 0xFD, "☒",
            0xFE, "☑");

    record NoteReference(String id, Notes.Note note, String label, JsonObject tags) {}

    final ObjectReader objects;
    private final FileContent content;
    private final Fields fields;
    private final Map<String, List<NoteReference>> references = new HashMap<>();
    private final Map<String, Integer> noteCounts = new HashMap<>();
    /* The names of the last "moveFrom" and "moveTo". A paragraph mark can follow the end of its range. */
    private final Map<String, String> moves = new HashMap<>();
    private final StringBuilder hidden = new StringBuilder();
    private Style style;
    private String fill = "";
    /* The reference to the note that is being read. */
    private @Nullable NoteReference note;
    /* The attributes of a page break, which only matters between two words. */
    private @Nullable JsonObject pageBreak;
    private Element lastBreak = Element.NONE;

    InlineReader(FileContent content) {
        this.content = content;
        fields = new Fields(content.omissions, content.live.enabled);
        objects = new ObjectReader(content);
        style = content.styles.paragraph("");
    }

    /** Ends the text or a note, and begins another note if there is one. */
    void enter(String part, @Nullable NoteReference next) {
        fields.endAll();
        objects.part = part;
        content.places.enter(part, content.text.length());
        note = next;
    }

    /** Returns the references so far to the kind {@code footnote} or {@code endnote}. */
    List<NoteReference> references(String kind) {
        return List.copyOf(references.getOrDefault(kind + "Reference", List.of()));
    }

    /** @param background the colour behind the paragraph, or the empty string */
    void paragraph(Element paragraph, Style paragraphStyle, String background, JsonObject tags) {
        style = paragraphStyle;
        fill = background;
        pageBreak = null;
        children(paragraph, tags);
        add(fields.takeReference());
        content.omissions.addUnlessBlank("hidden text", hidden.toString().strip());
        hidden.setLength(0);
    }

    /** Adds the tags of those elements that are tracked insertions or deletions. */
    JsonObject tracked(List<Element> elements, JsonObject outer) {
        JsonObject tags = outer;
        for (Element element : elements) {
            String move = moves.getOrDefault(element.name(),
                    note != null && note.tags.size() > 0 ? note.note.id() : "");
            tags = switch (element.name()) {
                case "ins", "moveTo", "cellIns" -> tags.with(SuggestionKeys.INSERTION, Tags.read(element, move));
                case "del", "moveFrom", "cellDel" ->
                        Tags.deletion(tags) != null ? tags : Tags.withDeletion(tags, Tags.read(element, move));
                default -> tags;
            };
        }
        return tags;
    }

    /** Notes the place of an element if it begins or ends a comment, or begins a move. */
    void range(Element element) {
        switch (element.name()) {
            case "commentRangeStart" -> place(content.commentStarts, element);
            case "commentRangeEnd", "commentReference" -> place(content.commentEnds, element);
            case "bookmarkStart" -> content.live.addBookmark(element.get("name"));
            case "moveFromRangeStart", "moveToRangeStart" ->
                    moves.put(element.name().replace("RangeStart", ""), Xml.printable(element.get("name")));
            default -> {
            }
        }
    }

    private void place(Map<String, Integer> places, Element comment) {
        places.putIfAbsent(Xml.printable(comment.get("id")), content.text.length());
        Limit.COMMENTS.check(places.size());
    }

    private void children(Element parent, JsonObject attributes) {
        parent.content().forEach(child -> read(child, attributes));
    }

    private void read(Element element, JsonObject attributes) {
        content.places.reading = element;
        switch (element.name()) {
            case "r" -> run(element, attributes);
            case "t", "delText" -> add(Xml.allowed(element.text()), attributes);
            case "tab", "ptab" -> add("\t", attributes);
            case "noBreakHyphen" -> add("\u2011", attributes);
            case "softHyphen" -> add("\u00AD", attributes);
            case "sym" -> symbol(element, attributes);
            case "br", "cr" -> {
                if (!element.get("type").matches("page|column")) {
                    add(Schema.LINE_BREAK, attributes);
                } else {
                    content.lost.report(attributes, "a " + element.get("type") + " break");
                    pageBreak = content.text.startsBlock(content.text.length() - 1) ? null : attributes;
                    lastBreak = element;
                }
            }
            case "hyperlink" -> children(element, linked(attributes,
                    fields.linkTo(objects.target(element.get("id")), element.get("anchor"), element.get("tooltip"))));
            case "fldChar" -> fieldCharacter(element, attributes);
            case "instrText", "delInstrText" -> {
                if (!fields.addToInstruction(element.text())) {
                    content.omissions.addUnlessBlank("field", element.text());
                }
            }
            case "fldSimple" -> {
                fields.begin(element, attributes);
                fields.addToInstruction(element.get("instr"));
                fields.beginResult();
                children(element, attributes);
                add(fields.end());
            }
            case "footnoteReference", "endnoteReference" -> reference(element, attributes);
            case "footnoteRef", "endnoteRef" -> {
                if (note != null && !content.live.enabled) {
                    addLabel(note, attributes);
                }
            }
            case "drawing", "pict" -> drawing(element, attributes);
            case "object", "oMath", "oMathPara", "rt", "contentPart", "subDoc" -> omit(element, attributes);
            case "pPr", "rPr", "sdtPr", "sdtEndPr" -> {
            }
            default -> {
                range(element);
                children(element, tracked(List.of(element), attributes));
            }
        }
    }

    /** Reports an object that the text cannot have. */
    void omit(Element object, JsonObject attributes) {
        String kind = object.name().startsWith("oMath") ? "a formula" : "an object";
        objects.report(object);
        content.lost.report(attributes, kind);
        content.lost.reportAll(object, kind);
        object.visit(this::range);
    }

    private static JsonObject linked(JsonObject attributes, @Nullable JsonValue link) {
        return link == null ? attributes : attributes.with("link", link);
    }

    private void add(String text, JsonObject attributes) {
        if (!text.isEmpty() && !fields.addToInstruction(text) && !fields.addToReference(text, attributes)) {
            if (pageBreak != null) {
                Element reading = content.places.reading;
                content.places.reading = lastBreak;
                content.add(Schema.LINE_BREAK, pageBreak);
                content.places.reading = reading;
                pageBreak = null;
            }
            content.add(text, linked(attributes, fields.link()));
        }
    }

    /* A reference among hidden words has no result that is shown. */
    private void add(@Nullable ReferenceField reference) {
        if (reference != null && (!reference.isEmpty() || hidden.isEmpty())) {
            content.places.reading = reference.element;
            add(Schema.MARKER, reference.attributes());
        }
    }

    private void run(Element run, JsonObject outer) {
        Element properties = run.child("rPr");
        Element change = properties.child("rPrChange");
        JsonObject marks = marks(properties);
        if (change.exists() && Tags.insertion(outer) == null) {
            JsonObject before = marks(change.child("rPr"));
            content.lost.reportRun(run, !before.equals(marks));
            marks = Tags.reformatted(before, marks, Tags.read(change, ""));
        }
        JsonObject attributes = Attributes.changed(outer, marks);
        boolean shown = !isOn(properties, "vanish");
        if (shown && isOn(properties, "caps") && !content.usual(style).run().child("caps").isOn()) {
            content.omissions.addUnlessBlank("capitals", run.words());
        }
        int start = content.text.length();
        for (Element child : run.children()) {
            if (shown || child.ownWords().isEmpty()) {
                read(child, attributes);
            } else {
                hidden.append(child.ownWords());
                content.lost.report(attributes, "hidden text");
            }
        }
        if (shown && !hidden.isEmpty() && hidden.charAt(hidden.length() - 1) != ' ') {
            hidden.append(' ');
        }
        int source = run.integer(BodyReader.SOURCE, FlatText.NONE);
        int last = run.integer(BodyReader.LAST_SOURCE, FlatText.NONE);
        for (int at = start; source != FlatText.NONE && at < content.text.length(); at++) {
            content.text.setSource(at, Math.min(source + at - start, last));
        }
    }

    private boolean isOn(Element properties, String name) {
        return properties.child(name).or(content.styles.character(properties.value("rStyle")).run().child(name))
                .or(style.run().child(name)).isOn();
    }

    private JsonObject marks(Element properties) {
        Style usual = content.usual(style);
        if (properties.children().isEmpty() && usual.equals(style)) {
            return JsonObject.EMPTY;
        }
        Style character = content.styles.character(properties.value("rStyle"));
        // Words that replace a placeholder would inherit its grey. The original keeps it for the placeholder itself.
        boolean meaningful = character.role() == Role.LINK || character.role() == Role.CODE
                || (character.role() == Role.PLACEHOLDER && content.live.enabled);
        JsonObject marks = Colors.readable(Marks.read(content.styles.run(properties, style),
                meaningful ? character.run().over(usual.run(), StyleSheet.RUN_PROPERTIES) : usual.run()), fill);
        return character.role() == Role.CODE && style.role() != Role.CODE ? marks.with("code", Attributes.TRUE) : marks;
    }

    private void drawing(Element element, JsonObject attributes) {
        JsonObject kept = linked(
                Attributes.filter(attributes, key -> key.equals("link") || Tags.isInsertionOrDeletion(key)),
                fields.linkTo(objects.target(element.first("hlinkClick").get("id")), "", ""));
        List<JsonObject> images = objects.images(element);
        images.forEach(image -> add(Schema.MARKER, Attributes.changed(kept, image)));
        if (images.isEmpty()) {
            content.lost.report(attributes, "a drawing");
        }
        content.lost.reportAll(element, "a text box");
        element.visit(this::range);
    }

    private void symbol(Element element, JsonObject attributes) {
        int code = element.get("char").matches("\\p{XDigit}{1,4}") ? Integer.parseInt(element.get("char"), 16) : 0;
        int low = code & 0xFF;
        String text = code > 0xFF && code < 0xD800 ? Character.toString(code) : null;
        if (text == null && element.get("font").equals("Symbol")) {
            text = low >= 'A' && low <= 'z' ? GREEK.substring(low - 'A', low - 'A' + 1) : SYMBOLS.get(low);
        } else if (text == null && element.get("font").equals("Wingdings")) {
            text = WINGDINGS.get(low);
        }
        if (text == null) {
            content.omissions.add("symbol", element.get("font") + " " + element.get("char"));
            content.lost.report(attributes, "a symbol");
        } else {
            add(text, attributes);
        }
    }

    private void fieldCharacter(Element element, JsonObject attributes) {
        switch (element.get("fldCharType")) {
            case "begin" -> {
                // These fields of forms have their value here, and no result.
                Element box = element.child("ffData").child("checkBox");
                Element list = element.child("ffData").child("ddList");
                if (box.exists()) {
                    add(box.child("checked").or(box.child("default")).isOn() ? Numbering.CHECKED : Numbering.UNCHECKED,
                            attributes);
                }
                list.all("listEntry").stream().skip(Math.max(0, list.value("result", list.value("default", 0))))
                        .limit(1)
                        .forEach(entry -> add(Xml.allowed(entry.get("val")), attributes));
                fields.begin(element, attributes);
            }
            case "separate" -> fields.beginResult();
            default -> add(fields.end());
        }
    }

    private void reference(Element element, JsonObject attributes) {
        List<NoteReference> ofKind = references.computeIfAbsent(element.name(), name -> new ArrayList<>());
        InputLimits.STANDARD.checkBlocks(ofKind.size());
        Notes.Note target = new Notes.Note(element.name() + ofKind.size(),
                element.is("endnoteReference") ? "lowerRoman" : "decimal");
        String label = element.get("customMarkFollows").matches("1|true|on") ? ""
                : Numbering.format(noteCounts.merge(element.name(), 1, Integer::sum), target.format());
        // A tracked note and its reference are one suggestion.
        JsonObject tags = Attributes.filter(attributes, Tags::isInsertionOrDeletion);
        for (String key : Attributes.names(tags)) {
            tags = tags.with(key, Attributes.object(tags, key).with("id", JsonValue.of(target.id())));
        }
        ofKind.add(new NoteReference(element.get("id"), target, label, tags));
        if (!content.live.enabled) {
            addLabel(ofKind.getLast(), Attributes.changed(attributes, tags));
            return;
        }
        boolean endnote = element.is("endnoteReference");
        JsonObject embed = Schema.STANDARD.marker(Schema.EMBED, ComputedLabels.NOTE,
                JsonObject.builder().put("id", LiveContent.provisionalId(endnote, element.get("id")))
                        .putIfPresent("endnote", endnote ? Attributes.TRUE : null)
                        .putIfPresent("custom", label.isEmpty() ? Attributes.TRUE : null).build());
        JsonObject marks = Attributes.filter(attributes, key -> !key.endsWith("superscript"));
        add(Schema.MARKER, Attributes.changed(Attributes.changed(marks, tags), embed));
    }

    private void addLabel(NoteReference reference, JsonObject attributes) {
        int start = content.text.length();
        add(reference.label, attributes.with("superscript", Attributes.TRUE));
        content.notes.addLabel(reference.note, Math.max(start, content.text.length() - reference.label.length()),
                content.text.length());
    }
}
