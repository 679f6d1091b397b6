package dev.thalweg.richtext.word.internal.redline;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Links;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.patch.Columns;
import dev.thalweg.richtext.word.internal.patch.Content;
import dev.thalweg.richtext.word.internal.patch.Content.Model;
import dev.thalweg.richtext.word.internal.patch.Node;
import dev.thalweg.richtext.word.internal.patch.Unit;
import dev.thalweg.richtext.word.internal.patch.Unit.Change;
import dev.thalweg.richtext.word.internal.patch.Unit.Changes;
import dev.thalweg.richtext.word.internal.patch.Unit.Kind;
import dev.thalweg.richtext.word.internal.patch.Unit.Traits;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Owner;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.write.BodyWriter;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The text of a file, or the present one, as the units that a redline compares. */
final class RedlineText {
    /** The beginnings of the keys of objects. */
    static final String PICTURE = "picture";
    static final String REFERENCE = "reference";
    static final String NOTE = "note";

    final List<Unit> body;
    /** The units of the clauses and the embeds of the notes that are not struck, by their ids. */
    final Map<String, List<Unit>> targets = new HashMap<>();
    /** The paragraphs of a file, with their words. */
    final Map<Model, String> paragraphs = new LinkedHashMap<>();
    private final @Nullable Unit[] positions;
    /** The marks of the paragraphs, by the positions of their starts and ends. */
    final Map<Integer, Unit> bounds = new HashMap<>();
    private final FlatText text;
    private final IntFunction<@Nullable Node> nodes;
    private final UnaryOperator<String> checksums;
    private final Omissions omissions;
    private final ComputedLabels labels;
    private final ParagraphBreaks breaks;
    private final Map<String, List<Block>> notes = new HashMap<>();
    private final Map<Container, Integer> begun = new HashMap<>();
    private final Map<Traits, Traits> shared = new HashMap<>();

    /**
     * @param nodes     returns the element of a character, if the text is that of a file
     * @param checksums returns one for the source of a picture, or the empty string if a file cannot have it
     */
    RedlineText(FlatText text, IntFunction<@Nullable Node> nodes, UnaryOperator<String> checksums,
            Omissions omissions) {
        this.text = text;
        this.nodes = nodes;
        this.checksums = checksums;
        this.omissions = omissions;
        positions = new Unit[text.length()];
        breaks = new ParagraphBreaks(text, omissions);
        labels = ComputedLabels.withSuggestions(text.contents(UnaryOperator.identity()));
        List<Block> blocks = new ArrayList<>();
        for (Block block : BlockReader.read(Schema.STANDARD, text.contents(Tags::without))) {
            String note = ComputedLabels.noteOf(block.marker);
            (note == null ? blocks : notes.computeIfAbsent(note, id -> new ArrayList<>())).add(block);
        }
        body = units(blocks, 0);
    }

    /** Returns the unit of a character, if it has one. */
    @Nullable
    Unit at(int position) {
        return positions[position];
    }

    /** See {@link Content#RENUMBERED}. */
    void markRenumbered(int position) {
        Unit unit = positions[position];
        if (unit != null) {
            Traits own = unit.traits;
            unit.traits = new Traits(own.kind(), own.key(), own.link(), own.format(),
                    own.values().with(Content.RENUMBERED, Attributes.TRUE), own.changes());
        }
    }

    /** Adds the paragraph without which Word cannot end a text, a cell or a note. */
    static List<Unit> ended(List<Unit> units) {
        if (units.isEmpty() || !units.getLast().is(Kind.MARK)) {
            units.add(new Unit(traits(Kind.MARK, "", JsonObject.EMPTY, JsonObject.EMPTY, Changes.NONE), '\n'));
        }
        return units;
    }

    static Traits traits(Kind kind, String key, JsonObject format, JsonObject values, Changes changes) {
        return new Traits(kind, key, "", format, values, changes);
    }

    private List<Unit> units(List<Block> blocks, int depth) {
        List<Unit> units = new ArrayList<>();
        for (List<Block> child : Block.children(blocks, depth)) {
            if (child.getFirst().path.size() == depth) {
                units.addAll(paragraph(child.getFirst()));
            } else if (child.getFirst().path.get(depth).kind == Container.Kind.TABLE) {
                units.addAll(table(child, depth));
            } else {
                units.addAll(units(child, depth + 1));
            }
        }
        return units;
    }

    private Changes changes(int at) {
        JsonObject stored = text.attributes(at);
        return new Changes(change(Tags.insertion(stored)), change(Tags.deletion(stored)),
                change(Tags.first(stored, SuggestionKeys.FORMAT)));
    }

    private static @Nullable Change change(@Nullable JsonObject tag) {
        return tag == null ? null : new Change(Tags.shownName(Tags.name(tag)), Tags.time(tag), Owner.of(tag));
    }

    private List<Unit> paragraph(Block block) {
        List<Unit> units = new ArrayList<>();
        String type = Attributes.string(block.marker, Schema.BLOCK, "");
        if (!type.equals(block.type) || type.equals(Schema.SUMMARY)) {
            omissions.add("element", type);
        }
        block.unknown.forEach(container -> omissions.add("element", Entries.type(container.entry())));
        if (block.isAtom() && !block.type.equals("horizontalRule")) {
            object(block.type, block.attributes(), JsonObject.EMPTY, block.markerAt, block, units);
        }
        for (Run run : block.runs) {
            JsonObject marks = block.isCode() ? JsonObject.EMPTY : block.schema.marks(run.attributes());
            if (!block.shows(run)) {
                omissions.add("element",
                        (run.embed() + " " + Attributes.string(run.attributes(), Schema.TEXT, "")).strip());
            } else if (run.isMarker()) {
                object(run.embed(), block.shown(run).embedAttributes(), marks, run.at(), block, units);
            } else {
                characters(run, marks, units);
            }
        }
        Changes start = changes(block.markerAt);
        Changes end = block.newlineAt == Run.NOT_STORED ? start : changes(block.newlineAt);
        // The second half of a suggested split gets its format with its start.
        Change formatted = start.format() != null || end.insertion() != null ? start.format() : start.insertion();
        JsonObject format = RedlineParagraphs.format(block, begun);
        Node last = block.newlineAt == Run.NOT_STORED ? null : nodes.apply(block.newlineAt);
        boolean kept = last == null && block.newlineAt != Run.NOT_STORED && breaks.keptEnds.get(block.newlineAt);
        boolean plain = last == null && block.markerAt != Run.NOT_STORED && breaks.lostStarts.get(block.markerAt);
        Unit mark = new Unit(traits(Kind.MARK, "", plain ? JsonObject.EMPTY : format, JsonObject.EMPTY,
                new Changes(end.insertion(), kept ? null : end.deletion(), plain ? null : formatted)), '\n');
        mark.node = last;
        units.add(mark);
        bounds.put(block.markerAt, mark);
        bounds.put(block.newlineAt, mark);
        Node first = block.markerAt == Run.NOT_STORED ? null : nodes.apply(block.markerAt);
        if (first != null) {
            paragraphs.put(new Model(first, format), Unit.words(units));
        }
        if (start.deletion() == null && Clause.of(block.marker) != null) {
            targets.putIfAbsent(Attributes.string(block.marker, Clause.ID, ""), units);
        }
        return units;
    }

    private Traits inline(Kind kind, String key, JsonObject marks, JsonObject values, int at) {
        JsonObject link = Attributes.object(marks, "link");
        String href = Attributes.string(link, "href", "");
        boolean leadsOut = !href.isBlank() && !href.startsWith("#");
        if (!leadsOut && marks.has("link")) {
            omissions.add("link", href);
        }
        if (Attributes.object(marks, "textStyle").has("lineHeight")) {
            omissions.add("change", "the height of lines");
        }
        String title = leadsOut && kind == Kind.CHARACTER ? Xml.printable(Attributes.string(link, "title", "")) : "";
        return shared.computeIfAbsent(new Traits(kind, key + title, leadsOut ? Xml.allowed(Links.encoded(href)) : "",
                Attributes.without(marks, "link"), values, changes(at)), traits -> traits);
    }

    private void characters(Run run, JsonObject marks, List<Unit> units) {
        String words = Xml.allowed(run.text());
        Traits traits = null;
        Node previous = null;
        for (int i = 0, offset = 0; i < words.length(); i++, offset++) {
            int at = run.at() + i;
            if (traits == null || !text.attributes(at).equals(text.attributes(at - 1))) {
                traits = inline(Kind.CHARACTER, "", marks, JsonObject.EMPTY, at);
            }
            Unit unit = new Unit(traits, words.charAt(i));
            unit.node = nodes.apply(at);
            if (unit.node != null && !unit.node.equals(previous)) {
                Unit before = at == 0 ? null : positions[at - 1];
                offset = before != null && unit.node.equals(before.node) ? before.offset + 1 : 0;
            }
            previous = unit.node;
            unit.offset = offset;
            positions[at] = unit;
            units.add(unit);
        }
    }

    private void object(String type, JsonObject given, JsonObject marks, int at, Block block, List<Unit> units) {
        JsonObject values = given.with("label", JsonValue.of(labels.at(at)));
        String source = Attributes.string(given, "src", "");
        String id = Attributes.string(given, "id", "");
        boolean struck = Tags.deletion(text.attributes(at)) != null;
        boolean note = type.equals(ComputedLabels.NOTE);
        Unit unit;
        if (type.equals("image") && !checksums.apply(source).isEmpty()) {
            unit = object(PICTURE + checksums.apply(source), Attributes.filter(marks, "link"::equals), given, at);
        } else if (note && !block.isInNote() && (struck || !targets.containsKey(id))) {
            List<Unit> words = ended(units(notes.getOrDefault(id, List.of()), 0));
            // The space after the label is no part of the words.
            StringBuilder space = new StringBuilder();
            while (words.getFirst().is(Kind.CHARACTER) && Block.isSpace(words.getFirst().character)) {
                space.append(words.removeFirst().character);
            }
            unit = new Unit.Parent(inline(Kind.OBJECT, NOTE + given.has("endnote") + given.has("custom"), marks,
                    values.with("space", JsonValue.of(space.isEmpty() ? " " : space.toString())), at), words);
            unit.node = nodes.apply(at);
            if (!struck) {
                targets.put(id, List.of(unit));
            }
        } else if (note || type.equals(ComputedLabels.REFERENCE)) {
            values = note ? values.with("target", JsonValue.of(id)).with("form", JsonValue.of("note")) : values;
            unit = object(REFERENCE + Attributes.string(values, "form", "full")
                    + Attributes.TRUE.equals(values.get("numeric")), marks, values, at);
        } else {
            String label = Block.label(type, given);
            if (!type.equals("mention")) {
                omissions.add(type.equals("image") ? "image" : "element",
                        type.equals("image") ? source : type + " " + label);
            }
            Traits traits = inline(Kind.CHARACTER, "", !source.startsWith("http") ? marks
                    : marks.with("link", JsonObject.of("href", JsonValue.of(source))), JsonObject.EMPTY, at);
            for (char character : Xml.allowed(label.isBlank() ? source : label).toCharArray()) {
                positions[at] = new Unit(traits, character);
                units.add(positions[at]);
            }
            return;
        }
        positions[at] = unit;
        units.add(unit);
    }

    private Unit object(String key, JsonObject marks, JsonObject values, int at) {
        Unit unit = new Unit(inline(Kind.OBJECT, key, marks, values, at), '\uFFFC');
        unit.node = nodes.apply(at);
        return unit;
    }

    private List<Unit> table(List<Block> blocks, int depth) {
        RedlineRows layout = new RedlineRows(text, blocks, depth);
        int columns = layout.columns;
        if (columns > BodyWriter.MAX_COLUMNS) {
            omissions.add("element", "a table with " + columns + " columns; Word allows " + BodyWriter.MAX_COLUMNS);
            return units(blocks, depth + 1);
        }
        Block.children(blocks, depth + 2).forEach(this::reportWordsInStruckCell);
        List<Unit> rows = new ArrayList<>();
        Map<Integer, Unit> byStart = new HashMap<>();
        // The cells of the last row that is not struck, by their columns.
        Map<Integer, Unit> above = Map.of();
        for (Map<Integer, List<Block>> row : layout.rows) {
            Map<Integer, Unit> cells = new TreeMap<>();
            row.forEach((column, content) -> cells.put(column, cell(content, depth + 2)));
            row.forEach((column, content) -> content.forEach(block -> byStart.put(block.start(), cells.get(column))));
            // A cell that only fills its row has no changes of its own.
            Change insertion = common(row.entrySet().stream().filter(cell -> RedlineRows.isStored(cell.getValue()))
                    .map(cell -> Objects.requireNonNull(cells.get(cell.getKey()))).toList(), Changes::insertion);
            Change deletion = deletion(row.values().stream().flatMap(List::stream).toList());
            // The other places lie under merged cells.
            for (int column = 0; column < columns; column += colspan(cells.get(column))) {
                JsonObject span = JsonObject.of("colspan", JsonValue.of(colspan(above.get(column))));
                cells.putIfAbsent(column,
                        new Unit(traits(Kind.CELL, "covered", span, JsonObject.EMPTY, Changes.NONE), '\6'));
            }
            above = deletion == null ? cells : above;
            String shape = cells.values().stream().map(cell -> cell.traits.key() + colspan(cell))
                    .collect(Collectors.joining(" "));
            rows.add(container(traits(Kind.ROW, shape, JsonObject.EMPTY, JsonObject.EMPTY,
                    new Changes(insertion, deletion, null)), List.copyOf(cells.values()), "tr"));
        }
        Traits traits = traits(Kind.TABLE, columns + " columns", JsonObject.EMPTY, JsonObject.EMPTY, common(rows));
        Unit.Parent table = container(traits, rows, "tbl");
        table.columns = columns(blocks, depth, byStart);
        return List.of(table);
    }

    private Columns columns(List<Block> blocks, int depth, Map<Integer, Unit> units) {
        Change suggestion = null;
        List<Columns.Cell> cells = new ArrayList<>();
        for (List<Block> row : Block.children(blocks, depth + 1)) {
            for (List<Block> cell : Block.children(row, depth + 2)) {
                Change insertion = ofAll(cell, Changes::insertion);
                Change own = insertion != null && ofAll(row, Changes::insertion) == null ? insertion
                        : deletion(row) == null ? deletion(cell) : null;
                suggestion = suggestion == null ? own : suggestion;
                if (insertion == null && RedlineRows.isStored(cell)) {
                    cells.add(new Columns.Cell(units.get(cell.getFirst().start()),
                            words(cell, at -> Tags.insertion(text.attributes(at)) == null)));
                }
            }
        }
        return new Columns(suggestion, cells);
    }

    private String words(List<Block> blocks, IntPredicate chosen) {
        StringBuilder words = new StringBuilder();
        blocks.stream().flatMap(block -> block.runs.stream())
                .flatMapToInt(run -> IntStream.range(run.at(), run.at() + run.text().length())).filter(chosen)
                .forEach(at -> words.append(text.words(at, at + 1)));
        return words.toString();
    }

    private Unit cell(List<Block> content, int depth) {
        Container cell = content.getFirst().path.get(depth);
        JsonObject values = Attributes.filter(cell.attributes(), name -> !name.endsWith("span"));
        List<Unit> units = ended(units(content, depth + 1));
        return container(traits(Kind.CELL, "", Attributes.filter(cell.attributes(), name -> name.endsWith("span")),
                cell.type().equals("tableHeader") ? values.with("header", Attributes.TRUE) : values, common(units)),
                units, "tc");
    }

    private static int colspan(@Nullable Unit cell) {
        return cell == null ? 1 : Attributes.integer(cell.traits.format(), "colspan", 1);
    }

    /* Returns a deletion if the starts of all stored blocks are struck, whatever has been typed into them since. */
    private @Nullable Change deletion(List<Block> blocks) {
        return ofAll(blocks, Changes::deletion);
    }

    private @Nullable Change ofAll(List<Block> blocks, Function<Changes, @Nullable Change> kind) {
        int[] starts = blocks.stream().mapToInt(Block::start).filter(text::startsBlock).toArray();
        return starts.length > 0 && IntStream.of(starts).allMatch(at -> kind.apply(changes(at)) != null)
                ? kind.apply(changes(starts[0])) : null;
    }

    private void reportWordsInStruckCell(List<Block> content) {
        String words = deletion(content) == null ? "" : words(content, at -> changes(at).deletion() == null);
        if (!words.isBlank()) {
            omissions.add("change",
                    "new words in a struck cell are deleted with it: " + Xml.cut(words, 60).strip());
        }
    }

    private static Unit.Parent container(Traits traits, List<Unit> children, String element) {
        Unit.Parent unit = new Unit.Parent(traits, children);
        unit.node = children.stream().map(child -> child.node).filter(Objects::nonNull).findFirst()
                .map(node -> node.parent().closest(element)).orElse(null);
        return unit;
    }

    private static Changes common(List<Unit> units) {
        return new Changes(common(units, Changes::insertion), common(units, Changes::deletion), null);
    }

    private static @Nullable Change common(List<Unit> units, Function<Changes, @Nullable Change> kind) {
        return !units.isEmpty() && units.stream().allMatch(unit -> kind.apply(unit.traits.changes()) != null)
                ? kind.apply(units.getLast().traits.changes()) : null;
    }
}
