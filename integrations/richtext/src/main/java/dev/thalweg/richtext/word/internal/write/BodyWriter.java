package dev.thalweg.richtext.word.internal.write;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Container.Kind;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.ooxml.PackageWriter;
import dev.thalweg.richtext.word.internal.ooxml.Template;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.read.BlockMarkers;
import dev.thalweg.richtext.word.internal.read.BodyReader;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.LiveContent;
import dev.thalweg.richtext.word.internal.read.Numbering;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a text as a file. */
public final class BodyWriter {
    public static final int MAX_COLUMNS = 63;

    private static final int CELL_MARGINS = 216;

    private final FlatText text;
    private final Template template;
    private final PackageWriter out;
    private final Omissions omissions = new Omissions();
    private final ListWriter lists;
    private final PictureWriter pictures;
    private final RunWriter runs;
    private final StringBuilder xml = new StringBuilder();
    private final Set<Container> begun = new HashSet<>();
    /* The lists that paragraphs were in before a suggested change. */
    private final Map<JsonObject, Container> earlier = new HashMap<>();
    /* Word joins adjacent tables, and needs a paragraph after the last one in a cell or a text. */
    private boolean afterTable;
    /* Whether the text has its own numbers, to which the styles of the template must add none. */
    private boolean typedNumbers;

    private BodyWriter(Snapshot snapshot, Template template, Function<String, byte[]> attachments, OutputStream stream,
            boolean withSources) {
        text = snapshot.shown;
        this.template = template;
        out = new PackageWriter(stream);
        lists = new ListWriter(template.firstListId());
        pictures = new PictureWriter(out::addPicture, attachments, omissions, withSources);
        runs = new RunWriter(snapshot, template, out, pictures, omissions, withSources);
    }

    /** @param attachments returns the bytes for a path; none if they are missing */
    public static List<Omission> write(Snapshot snapshot, Template template, Function<String, byte[]> attachments,
            OutputStream stream) {
        return new BodyWriter(snapshot, template, attachments, stream, false).file(snapshot);
    }

    /** Returns what is read of an unchanged export. Its sources are positions of {@link Snapshot#shown}. */
    public static FileContent readBack(Snapshot snapshot, Template template, Function<String, byte[]> attachments,
            FileContent.Purpose purpose, boolean live) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        BodyWriter writer = new BodyWriter(snapshot, template, attachments, file, true);
        writer.file(snapshot);
        FileContent content = new FileContent(new PackageReader(file.toByteArray()), styles -> purpose, live);
        content.pictures.putAll(writer.pictures.leftOut);
        return BodyReader.read(content);
    }

    private List<Omission> file(Snapshot snapshot) {
        xml.append("<w:body>");
        List<Block> blocks = BlockReader.read(Schema.STANDARD, text.contents(Tags::without),
                ComputedLabels.withSuggestions(text.contents(attributes -> attributes)));
        typedNumbers = TypedNumbers.areIn(blocks)
                || blocks.stream().anyMatch(block -> Clause.of(block.marker) != null);
        runs.references.prepare(blocks);
        textAndNotes(blocks);
        xml.append(template.section(runs.references.properties(false))).append("</w:body>");
        out.add(PackageWriter.MAIN, PackageWriter.WORD_TYPE + "document.main+xml", Xml.root("w:document", xml));
        out.relate("", "officeDocument", PackageWriter.MAIN);
        template.write(out, lists.toXml(), runs.references.properties(true));
        runs.references.write(out);
        runs.comments.write(out);
        snapshot.origin.write(out);
        out.finish();
        snapshot.unplaced.forEach(thread -> thread.comments().forEach(each -> omissions.add("comment", each.body())));
        return omissions.list();
    }

    /* The blocks of notes are written in their order, like all others, and then moved out of the text. */
    private void textAndNotes(List<Block> blocks) {
        for (int from = 0, to = 1; from < blocks.size(); from = to++) {
            String note = ComputedLabels.noteOf(blocks.get(from).marker);
            while (to < blocks.size() && (Objects.equals(note, ComputedLabels.noteOf(blocks.get(to).marker))
                    || shareTable(blocks.get(to - 1), blocks.get(to)))) {
                to++;
            }
            StringBuilder body = note == null ? xml : runs.references.body(note);
            int start = xml.length();
            if (body != null) {
                blocks(blocks.subList(from, to), 0, template.textWidth());
                separateTable();
            }
            if (body != null && note != null) {
                body.append(xml, start, xml.length());
                xml.setLength(start);
            }
        }
    }

    private static boolean shareTable(Block one, Block other) {
        return one.path.stream().anyMatch(container -> container.kind == Kind.TABLE && other.path.contains(container));
    }

    private void blocks(List<Block> blocks, int depth, int room) {
        for (List<Block> child : Block.children(blocks, depth)) {
            if (child.getFirst().path.size() == depth) {
                paragraph(child.getFirst(), room);
            } else if (child.getFirst().path.get(depth).kind == Kind.TABLE) {
                table(child, depth, room);
            } else {
                blocks(child, depth + 1, room);
            }
        }
    }

    private void separateTable() {
        xml.append(afterTable ? "<w:p/>" : "");
        afterTable = false;
    }

    private void paragraph(Block block, int room) {
        String type = Attributes.string(block.marker, Schema.BLOCK, "");
        if (!type.equals(block.type) || type.equals(Schema.SUMMARY)) {
            omissions.add("element", type);
        }
        block.unknown.forEach(container -> omissions.add("element", Entries.type(container.entry())));
        JsonObject start = text.attributes(block.markerAt);
        JsonObject end = block.newlineAt == Run.NOT_STORED ? start : text.attributes(block.newlineAt);
        Clause clause = block.runs.isEmpty() ? Clause.of(block.marker) : null;
        boolean hidden = clause != null && clause.hidden()
                && !clause.format().isBullet();
        String properties = properties(block, !block.path.isEmpty() && begun.add(block.path.getLast())) + Xml
                .optional("w:rPr", changes(Tags.insertion(end), Tags.deletion(end)) + (hidden ? "<w:vanish/>" : ""));
        JsonObject format = Tags.first(start, SuggestionKeys.FORMAT);
        if (format != null) {
            properties += runs.tracked("w:pPrChange", format, Xml.element("w:pPr", earlierProperties(block, start)));
        }
        int indent = BlockMarkers.INDENT * (int) block.path.stream()
                .filter(container -> container.kind == Kind.LIST || container.kind == Kind.QUOTE).count();
        xml.append(runs.located("w:p", Xml.optional("w:pPr", properties)
                + runs.references.paragraph(block, runs.content(block, Math.max(room / 4, room - indent))),
                block.markerAt, block.newlineAt));
        afterTable = false;
    }

    private String changes(@Nullable JsonObject insertion, @Nullable JsonObject deletion) {
        return runs.tracked("w:ins", insertion, "") + runs.tracked("w:del", deletion, "");
    }

    private String earlierProperties(Block block, JsonObject stored) {
        Block before = BlockReader.read(Schema.STANDARD,
                List.of(new TextEdit.Insert(Schema.MARKER, SuggestionKeys.baseAttributes(stored)))).stream()
                .filter(each -> each.markerAt == 0).findFirst().orElse(block);
        for (int i = 0; i < before.path.size(); i++) {
            Container old = before.path.get(i);
            before.path.set(i, i < block.path.size() && block.path.get(i).entry.equals(old.entry) ? block.path.get(i)
                    : earlier.computeIfAbsent(old.entry, entry -> old));
        }
        return properties(before, !before.entries.isEmpty() && Container.first(before.entries.getLast()));
    }

    /** @param first whether the block begins its innermost container */
    private String properties(Block block, boolean first) {
        int cellDepth = Entries.cellDepth(block.path.stream().map(container -> container.entry).toList());
        Container cell = cellDepth == 0 ? null : block.path.get(cellDepth - 1);
        List<Container> path = block.path.subList(cellDepth, block.path.size());
        int levels = (int) Math.min(Numbering.LEVELS, path.stream().filter(each -> each.kind == Kind.LIST).count());
        int quotes = (int) path.stream().filter(each -> each.kind == Kind.QUOTE).count();
        boolean item = first && levels > 0 && path.getLast().kind == Kind.ITEM;
        JsonObject values = block.attributes();
        String style = switch (block.type) {
            case "heading" -> "Heading" + Attributes.integer(values, "level", 1);
            case "codeBlock" -> "SourceCode";
            case "horizontalRule" -> "HorizontalLine";
            default -> quotes > 0 ? "Quote" : item ? "ListParagraph" : levels > 0 ? "ListContinue"
                    : cell == null ? runs.references.style(block) : cellStyle(cell);
        };
        StringBuilder properties = new StringBuilder(
                style.isEmpty() ? "" : Xml.property("w:pStyle", template.style(style)));
        Clause clause = Clause.of(block.marker);
        properties.append(clause != null ? lists.item(clause)
                : item ? lists.item(path.get(path.size() - 2), path.getLast(), levels - 1)
                        : typedNumbers && template.numbers(style) ? Xml.element("w:numPr", Xml.property("w:numId", 0))
                                : "");
        boolean rightToLeft = "rtl".equals(Attributes.string(values, "dir"));
        properties.append(rightToLeft ? "<w:bidi/>" : "");
        int indent = Math.min(Numbering.LEVELS, levels + quotes + Attributes.integer(values, "indent", 0));
        if (clause != null && !item && LiveContent.hasLabel(clause)) {
            properties.append(indent > 0 ? ClauseLists.indent(clause.format(), indent) : "");
        } else if (item && (quotes > 0 || clause != null)) {
            int hanging = BlockMarkers.INDENT / 2;
            properties
                    .append(Xml.empty("w:ind", "w:left", indent * BlockMarkers.INDENT - hanging, "w:hanging", hanging));
        } else if (!item && indent > (style.equals("Quote") ? 1 : 0)) {
            properties.append(Xml.empty("w:ind", "w:left", indent * BlockMarkers.INDENT));
        }
        String align = Attributes.string(values, "textAlign",
                cell == null ? "" : Attributes.string(cell.attributes(), "align", ""));
        return properties + switch (align) {
            case "center" -> Xml.property("w:jc", "center");
            case "justify" -> Xml.property("w:jc", "both");
            // Word's "right" is the end of the line.
            case "left", "right" -> Xml.property("w:jc", align.equals("left") == rightToLeft ? "right" : "left");
            default -> "";
        };
    }

    private static String cellStyle(Container cell) {
        return isHeader(cell) ? "TableHeading" : "TableContents";
    }

    private static boolean isHeader(Container cell) {
        return cell.type().equals("tableHeader");
    }

    private void table(List<Block> blocks, int depth, int room) {
        separateTable();
        int[] widths = widths(blocks, depth + 2, room);
        if (widths.length > MAX_COLUMNS) {
            omissions.add("element", "a table with " + widths.length + " columns; Word allows " + MAX_COLUMNS);
            blocks(blocks, depth + 1, room);
            return;
        }
        xml.append("<w:tbl>").append(Xml.element("w:tblPr", Xml.property("w:tblStyle", template.style("TableGrid"))
                + Xml.empty("w:tblW", "w:w", IntStream.of(widths).sum(), "w:type", "dxa"))).append("<w:tblGrid>");
        IntStream.of(widths).forEach(width -> xml.append(Xml.empty("w:gridCol", "w:w", width)));
        xml.append("</w:tblGrid>");
        Container[] above = new Container[widths.length];
        int[] rowsLeft = new int[widths.length];
        boolean heading = true;
        for (List<Block> row : Block.children(blocks, depth + 1)) {
            heading &= row.stream().allMatch(block -> isHeader(block.path.get(depth + 2)));
            xml.append("<w:tr>").append(Xml.optional("w:trPr", (heading ? "<w:tblHeader/>" : "")
                    + changes(rowTag(row, SuggestionKeys.INSERTION), rowTag(row, SuggestionKeys.DELETION))));
            Deque<List<Block>> cells = new ArrayDeque<>(Block.children(row, depth + 2));
            for (int column = 0; column < widths.length; column++) {
                if (!cells.isEmpty() && cells.getFirst().getFirst().path.get(depth + 2).column <= column) {
                    above[column] = cells.getFirst().getFirst().path.get(depth + 2);
                    rowsLeft[column] = above[column].span("rowspan") - 1;
                    cell(above[column], cells.removeFirst(), depth + 3, widths);
                } else if (rowsLeft[column]-- > 0) {
                    cell(above[column], List.of(), depth + 3, widths);
                }
            }
            xml.append("</w:tr>");
        }
        xml.append("</w:tbl>");
        afterTable = true;
    }

    /* Columns without a stored width get one by their longest paragraph. */
    private static int[] widths(List<Block> blocks, int depth, int room) {
        double[] pixels = new double[blocks.stream().map(block -> block.path.get(depth))
                .mapToInt(cell -> cell.column + cell.span("colspan")).max().orElse(1)];
        Arrays.fill(pixels, 80);
        Map<Integer, Double> stored = new HashMap<>();
        for (Block block : blocks) {
            Container cell = block.path.get(depth);
            if (cell.span("colspan") == 1) {
                int length = block.runs.stream().mapToInt(run -> run.text().length()).sum();
                pixels[cell.column] = Math.max(pixels[cell.column], block.isAtom() ? 240 : Math.min(240, 8 * length));
                if (cell.attributes().get("colwidth") instanceof JsonArray given && given.size() == 1
                        && given.get(0) instanceof JsonNumber width && width.value() >= 1) {
                    stored.put(cell.column, Math.min(width.value(), 10_000));
                }
            }
        }
        stored.forEach((column, width) -> pixels[column] = width);
        double sum = Arrays.stream(pixels).sum();
        return Arrays.stream(pixels).mapToInt(width -> (int) (width * room / sum)).toArray();
    }

    private @Nullable JsonObject rowTag(List<Block> row, String kind) {
        List<JsonObject> stored = row.stream()
                .flatMap(block -> Stream.concat(Stream.of(block.markerAt), block.runs.stream().map(Run::at)))
                .filter(at -> at != Run.NOT_STORED).map(text::attributes).toList();
        return !stored.isEmpty() && stored.stream().allMatch(each -> Tags.first(each, kind) != null)
                ? Tags.first(stored.getFirst(), kind) : null;
    }

    /** @param content none in the further rows of a merged cell */
    private void cell(Container cell, List<Block> content, int depth, int[] widths) {
        int span = cell.span("colspan");
        int width = Arrays.stream(widths, cell.column, cell.column + span).sum();
        xml.append("<w:tc><w:tcPr>").append(Xml.empty("w:tcW", "w:w", width, "w:type", "dxa"))
                .append(span > 1 ? Xml.property("w:gridSpan", span) : "")
                .append(cell.span("rowspan") > 1 ? Xml.property("w:vMerge", content.isEmpty() ? "continue" : "restart")
                        : "")
                .append(isHeader(cell) ? Xml.empty("w:shd", "w:val", "clear", "w:color", "auto", "w:fill", "EEF1F5")
                        : "")
                .append("</w:tcPr>").append(content.isEmpty() ? "<w:p/>" : "");
        blocks(content, depth, Math.max(CELL_MARGINS, width - CELL_MARGINS));
        separateTable();
        xml.append("</w:tc>");
    }
}
