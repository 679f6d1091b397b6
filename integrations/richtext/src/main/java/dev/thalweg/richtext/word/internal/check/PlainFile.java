package dev.thalweg.richtext.word.internal.check;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.check.Span.By;
import dev.thalweg.richtext.word.internal.check.Span.Kind;
import dev.thalweg.richtext.word.internal.check.Span.Tracked;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.read.BodyReader;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All words and tracked changes of a file, in the order of its XML. The body of a note stands in the place of its mark.
 * From the reader of imports it takes only what is computed: numbers, references and the characters of symbols.
 */
public final class PlainFile {
    /**
     * A field that shows the number of a clause or a note.
     *
     * @param field  has the number of its target
     * @param target empty if it is missing
     */
    record Reference(Span field, String target, List<Span> result) {
        String shown(boolean accepted) {
            return result.stream().filter(span -> accepted ? !span.isDeleted() : !span.isInserted()).map(Span::words)
                    .collect(Collectors.joining());
        }

        /** Returns whether it shows another number than that of its target. Programs abbreviate numbers differently. */
        boolean misleads() {
            List<String> shown = counters(shown(true));
            List<String> label = counters(field.words());
            return !field.isDeleted() && (target.isEmpty() || !shown.equals(label));
        }

        private static List<String> counters(String label) {
            return COUNTER.matcher(label).results().map(MatchResult::group).toList();
        }

        String describe() {
            return field.clause() + ": a reference reads “" + Names.shortened(shown(true), Difference.MAX_QUOTE)
                    + "” in the file, but " + (target.isEmpty() ? "has no target" : "leads to “" + field.words() + "”");
        }
    }

    private static final Pattern COUNTER = Pattern.compile("[\\p{L}\\p{N}]++");

    private record Place(String part, int element) {}

    /** @param compared false for what the text of a document lacks */
    private record Context(String part, Tracked tracked, boolean compared) {
        Context with(Tracked inner, boolean shown) {
            return new Context(part, inner.within(tracked), compared && shown);
        }
    }

    final List<Span> spans = new ArrayList<>();
    final List<Reference> references = new ArrayList<>();
    final FileContent content;
    private final PackageReader file;
    private final Names names;
    private final Map<Place, Integer> positions = new HashMap<>();
    private final Map<String, Element> notes = new LinkedHashMap<>();
    /* For each open field, whether its result has begun. */
    private final List<Boolean> fields = new ArrayList<>();
    /* The number of fields around the open reference, or -1. */
    private int referenceDepth = -1;
    private String clause = "";
    private String style = "";

    /** @throws IllegalArgumentException if the file is damaged or exceeds a limit */
    public static PlainFile read(byte[] bytes) {
        return new PlainFile(
                BodyReader.read(new FileContent(new PackageReader(bytes), styles -> FileContent.Purpose.IMPORT, true)));
    }

    public PlainFile(FileContent content) {
        this.content = content;
        file = new PackageReader(content.file.archive);
        names = new Names(content.text);
        for (int at = 0; at < content.text.length(); at++) {
            if (at == 0 || content.places.element(at) != content.places.element(at - 1)) {
                positions.putIfAbsent(new Place(content.places.part(at, file.main), content.places.element(at)), at);
            }
        }
        Stream.of("footnotes", "endnotes").flatMap(kind -> file.related(kind).children().stream())
                .forEach(note -> notes.put(note.name() + note.get("id"), note));
        file.readBody(block -> read(block, new Context(file.main, Tracked.NONE, true)));
        List.copyOf(notes.values()).forEach(note -> aside(note.name(), note, Tracked.NONE));
        file.relationships(file.main).values().stream().distinct()
                .filter(part -> !part.external() && part.kind().matches("header|footer|styles|numbering"))
                .forEach(part -> aside(part.kind(), file.read(part.target()), Tracked.NONE));
    }

    /** Returns the tag of a span's change in the text of the file, which can record its owner. It is empty without one. */
    JsonObject tag(Span span, Function<JsonObject, @Nullable JsonObject> change) {
        boolean isMark = content.text.startsBlock(span.position()) && !span.words().isEmpty();
        JsonObject tag = change
                .apply(content.text.attributes(isMark ? content.text.lineEnd(span.position()) : span.position()));
        return tag == null ? JsonObject.EMPTY : tag;
    }

    private void aside(String name, Element root, Tracked tracked) {
        story(name, root, new Context("", tracked, false));
    }

    private void story(String name, Element root, Context context) {
        String outerClause = clause;
        String outerStyle = style;
        clause = name;
        children(root, context);
        clause = outerClause;
        style = outerStyle;
    }

    private void children(Element parent, Context context) {
        parent.content().forEach(child -> read(child, context));
    }

    private void read(Element element, Context context) {
        switch (element.name()) {
            case "p" -> paragraph(element, context);
            case "r" -> run(element, context);
            case "tr" -> children(element, context.with(edits(element.child("trPr").children()), true));
            case "tc" -> children(element, context.with(edits(element.child("tcPr").children()),
                    !element.child("tcPr").child("vMerge").exists() || position(element.first("p"), context) >= 0));
            case "t", "delText", "tab", "ptab", "br", "cr", "noBreakHyphen" ->
                    words(element.ownWords(), element, context);
            case "sym" -> words(computed(element, context), element, context);
            case "instrText", "delInstrText", "softHyphen" -> add(Kind.OTHER, "", element, context);
            case "fldChar" -> field(element.get("fldCharType"), element, context);
            case "fldSimple" -> {
                field("begin", element, context);
                field("separate", element, context);
                children(element, context);
                field("end", element, context);
            }
            case "footnoteReference", "endnoteReference" -> note(element, context);
            case "drawing", "pict", "object" -> {
                add(Kind.OTHER, element.is("object") ? "[object]" : "[drawing]", element, context);
                aside("text box", element, context.tracked);
            }
            case "oMath", "rt" -> children(element, context.with(Tracked.NONE, false));
            case "pPr", "rPr", "sectPr", "tblPr", "tblPrEx", "trPr", "tcPr" -> format(element, Element.NONE, context);
            default -> children(element, context.with(edits(List.of(element)), true));
        }
    }

    private void paragraph(Element paragraph, Context context) {
        int at = position(paragraph, context);
        String own = at >= 0 && context.part.equals(file.main) ? names.clause(at) : "";
        clause = own.isEmpty() ? clause : own;
        Element properties = paragraph.child("pPr");
        style = properties.value("pStyle");
        Context mark = context.with(edits(properties.child("rPr").children()), true);
        if (mark.tracked.insertion() == null) {
            format(properties, paragraph, context);
        }
        paragraph.children().stream().filter(child -> !child.is("pPr")).forEach(child -> read(child, context));
        referenceDepth = -1;
        add(context.compared ? Kind.WORDS : Kind.OTHER, "\n", paragraph, mark);
    }

    private void run(Element run, Context context) {
        Element properties = run.child("rPr");
        Element change = properties.child("rPrChange");
        boolean hidden = properties.child("vanish")
                .or(content.styles.character(properties.value("rStyle")).run().child("vanish"))
                .or(content.styles.paragraph(style).run().child("vanish")).isOn();
        Tracked own = new Tracked(null, null, change.exists() ? by(change) : null);
        run.children().stream().filter(child -> !child.is("rPr"))
                .forEach(child -> read(child, context.with(own, !hidden || child.ownWords().isEmpty())));
    }

    /* Adds the tracked changes among some properties. */
    private void format(Element properties, Element owner, Context context) {
        Set<By> authors = new LinkedHashSet<>();
        properties.visit(each -> {
            Element change = each.is("numPr") ? each.child("ins")
                    : each.name().endsWith("Change") || each.is("cellMerge") ? each : Element.NONE;
            if (change.exists()) {
                authors.add(by(change));
            }
        });
        authors.forEach(author -> add(Kind.OTHER, "", owner, context.with(new Tracked(null, null, author), true)));
    }

    private void note(Element mark, Context context) {
        String kind = mark.name().replace("Reference", "");
        // A note in a note could otherwise nest without a limit.
        Element note = context.part.equals(file.main) ? notes.remove(kind + mark.get("id")) : null;
        words("\n", mark, context);
        if (note != null) {
            story(names.note(position(mark, context)), note,
                    new Context(file.find(file.main, kind + "s"), context.tracked, context.compared));
        }
    }

    private void field(String step, Element element, Context context) {
        add(Kind.OTHER, "", element, context);
        if (!context.compared) {
            return;
        }
        if (step.equals("begin")) {
            int at = position(element, context);
            JsonObject embed = content.text.attributes(at);
            if (ComputedLabels.REFERENCE.equals(Attributes.string(embed, Schema.EMBED))) {
                spans.add(
                        new Span(Kind.REFERENCE, names.labels.at(at), clause, at, PlainText.tracked(embed)));
                references.add(new Reference(spans.getLast(), names.labels.isDangling(at) ? ""
                        : Attributes.string(embed, ComputedLabels.TARGET, ""), new ArrayList<>()));
                referenceDepth = fields.size();
            } else {
                words(computed(element, context), element, context);
            }
            fields.add(false);
        } else if (!fields.isEmpty() && step.equals("separate")) {
            fields.set(fields.size() - 1, true);
        } else if (!fields.isEmpty()) {
            fields.removeLast();
            referenceDepth = fields.size() > referenceDepth ? referenceDepth : -1;
        }
    }

    private void words(String words, Element element, Context context) {
        Kind kind = !context.compared || fields.contains(false) ? Kind.OTHER
                : referenceDepth < 0 ? Kind.WORDS : Kind.RESULT;
        add(kind, words, element, context);
        if (kind == Kind.RESULT) {
            references.getLast().result.add(spans.getLast());
        }
    }

    private void add(Kind kind, String words, Element element, Context context) {
        spans.add(new Span(kind, words, clause, position(element, context), context.tracked));
    }

    private int position(Element element, Context context) {
        return element.exists() ? positions.getOrDefault(new Place(context.part, element.index()), -1) : -1;
    }

    /* Returns the characters that stand for a symbol, a checkbox or a list of choices. */
    private String computed(Element element, Context context) {
        int from = position(element, context);
        int to = from;
        while (to >= 0 && to < content.text.length() && content.places.element(to) == element.index()) {
            to++;
        }
        return from < 0 ? "" : content.text.words(from, to);
    }

    private static Tracked edits(List<Element> elements) {
        Tracked tracked = Tracked.NONE;
        for (Element element : elements) {
            tracked = switch (element.name()) {
                case "ins", "moveTo", "cellIns" -> new Tracked(by(element), null, null).within(tracked);
                case "del", "moveFrom", "cellDel" -> new Tracked(null, by(element), null).within(tracked);
                default -> tracked;
            };
        }
        return tracked;
    }

    private static By by(Element change) {
        return new By(Tags.shownName(change.get("author")), "");
    }
}
