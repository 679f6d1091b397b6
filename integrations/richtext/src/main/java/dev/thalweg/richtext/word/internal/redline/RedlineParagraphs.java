package dev.thalweg.richtext.word.internal.redline;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Container.Kind;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet;
import dev.thalweg.richtext.word.internal.patch.Content;
import dev.thalweg.richtext.word.internal.patch.Content.Model;
import dev.thalweg.richtext.word.internal.patch.Node;
import dev.thalweg.richtext.word.internal.patch.NodeParser;
import dev.thalweg.richtext.word.internal.read.BlockMarkers;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.Numbering;
import dev.thalweg.richtext.word.internal.write.ClauseLists;
import dev.thalweg.richtext.word.internal.write.ListWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the properties for the paragraphs of a redline: those of the file's nearest one of that kind, or else new ones. */
final class RedlineParagraphs {
    /* The members of a format. The first three make its kind. */
    static final String STYLE = "style";
    private static final String LIST = "list";
    private static final String CLAUSE = Clause.NUMBER;
    private static final String ALIGN = "align";
    private static final String DIRECTION = "rtl";
    private static final String INDENT = "indent";
    private static final String ITEM = "item";

    private final FileContent base;
    private final PatchedPackage file;
    private final RedlineStyles styles;
    private final Omissions omissions;
    private final Map<List<?>, NavigableMap<Integer, Model>> byKind = new HashMap<>();
    private final Map<String, Model> byWords = new HashMap<>();
    private final Map<Node, Model> byNode = new HashMap<>();
    /* The ids of instances, and a clause for each list that the file has. */
    private final Map<Object, String> numIds = new HashMap<>();
    private final Map<String, Clause> lists = new HashMap<>();

    RedlineParagraphs(FileContent base, RedlineText text, PatchedPackage file, RedlineStyles styles,
            Omissions omissions) {
        this.base = base;
        this.file = file;
        this.styles = styles;
        this.omissions = omissions;
        text.paragraphs.forEach((model, words) -> {
            byWords.putIfAbsent(words, model);
            byNode.put(model.paragraph(), model);
            byKind.computeIfAbsent(List.of(kind(model.format()), place(model.paragraph()), words.isEmpty()),
                    key -> new TreeMap<>()).put(model.paragraph().index, model);
            Clause clause = clause(model.format());
            String numId = clause == null ? null : base.live.numId(clause);
            if (clause != null && numId != null) {
                numIds.putIfAbsent(clause.at(0, false), numId);
                lists.putIfAbsent(clause.list(), clause);
            }
        });
    }

    /**
     * Returns all that a file can say about a block.
     *
     * @param begun numbers the containers of the earlier blocks, and gets those of this one
     */
    static JsonObject format(Block block, Map<Container, Integer> begun) {
        int cells = Entries.cellDepth(block.path.stream().map(container -> container.entry).toList());
        List<Container> path = block.path.subList(cells, block.path.size());
        int levels = (int) Math.min(Numbering.LEVELS, path.stream().filter(each -> each.kind == Kind.LIST).count());
        boolean item = levels > 0 && path.getLast().kind == Kind.ITEM && !begun.containsKey(path.getLast());
        path.forEach(container -> begun.putIfAbsent(container, begun.size()));
        JsonObject values = block.attributes();
        Clause clause = Clause.of(block.marker);
        String style = switch (block.type) {
            case "heading" -> "Heading" + Attributes.integer(values, "level", 1);
            case "codeBlock" -> "SourceCode";
            case "horizontalRule" -> "HorizontalLine";
            default -> path.stream().anyMatch(each -> each.kind == Kind.QUOTE) ? "Quote"
                    : levels > 0 && !item ? "ListContinue" : null;
        };
        boolean rightToLeft = "rtl".equals(Attributes.string(values, "dir"));
        String align = Attributes.string(values, "textAlign",
                cells == 0 ? "" : Attributes.string(block.path.get(cells - 1).attributes(), "align", ""));
        JsonObject.Builder format = JsonObject.builder().putIfPresent(STYLE, style)
                .putIfPresent(DIRECTION, rightToLeft ? Attributes.TRUE : null)
                .putIfPresent(ALIGN, switch (align) {
                    case "center" -> "center";
                    case "justify" -> "both";
                    // Word's "right" is the end of the line.
                    case "left", "right" -> align.equals("left") == rightToLeft ? "right" : null;
                    default -> null;
                });
        int indent = levels > 0 ? item ? 0 : levels : Attributes.integer(values, INDENT, 0);
        if (indent > 0) {
            format.put(INDENT, Math.min(Clause.MAX_INDENT, indent));
        }
        if (clause != null) {
            format.put(CLAUSE, clause.at(clause.level(), false).toJson())
                    .putIfPresent(Content.HIDDEN, clause.hidden() ? Attributes.TRUE : null);
        } else if (item) {
            Container list = path.get(path.size() - 2);
            boolean ordered = list.type().equals("orderedList");
            // Only an ordered list differs from others of its type.
            format.put(LIST, list.type() + levels + path.getLast().attributes().has("checked")
                    + (ordered ? begun.get(list) : ""))
                    .put(ITEM, JsonObject.builder().put("list", list.entry).put("item", path.getLast().entry)
                            .put("level", levels - 1).build());
        }
        return format.build();
    }

    private static @Nullable Clause clause(JsonObject format) {
        return Clause.of(Attributes.changed(Block.PARAGRAPH, format));
    }

    private static List<?> kind(JsonObject format) {
        return List.of(Attributes.string(format, STYLE, ""), Attributes.string(format, LIST, ""),
                Attributes.object(format, CLAUSE));
    }

    private static String place(Node node) {
        return Stream.of("tc", "footnote", "endnote").filter(name -> node.closest(name) != null).findFirst().orElse("");
    }

    static boolean isSame(JsonObject base, JsonObject present) {
        return base.equals(present) || (isSameKind(base, present) && Stream.of(ALIGN, DIRECTION, INDENT, Content.HIDDEN)
                .allMatch(name -> Objects.equals(base.get(name), present.get(name))));
    }

    /* An ordered list of an earlier redline returns as clauses. */
    private static boolean isSameKind(JsonObject base, JsonObject present) {
        Clause clause = Attributes.string(present, LIST, "").startsWith("ordered") ? clause(base) : null;
        return clause == null ? kind(base).equals(kind(present))
                : clause.level() == Attributes.integer(Attributes.object(present, ITEM), "level", 0)
                        && Objects.equals(base.get(STYLE), present.get(STYLE));
    }

    Model model(JsonObject format, String words, Node near) {
        Model moved = words.isEmpty() ? null : byWords.get(words);
        Model neighbour = byNode.get(near.closest("p"));
        if (neighbour != null && place(near).equals("tc") && isSameKind(neighbour.format(), format)) {
            return neighbour;
        } else if (moved != null && place(moved.paragraph()).equals(place(near))) {
            return moved;
        }
        Model model = nearest(format, words.isEmpty(), near);
        // A new kind, such as a level that no clause has yet, starts from the neighbour.
        return model != null ? model : neighbour != null ? neighbour : new Model(plain(near), JsonObject.EMPTY);
    }

    private Node plain(Node near) {
        Node paragraph = Node.of("p");
        if (place(near).endsWith("note")) {
            paragraph.ensure("pPr").put(Node.of("pStyle", "val",
                    styles.id(place(near).equals("endnote") ? "EndnoteText" : "FootnoteText")));
        }
        return paragraph;
    }

    private @Nullable Model nearest(JsonObject format, boolean empty, Node near) {
        boolean plain = kind(format).equals(kind(JsonObject.EMPTY));
        if (plain && near.is("tc") && near.index < 0) {
            return null;
        }
        return (plain ? Stream.of(place(near)) : Stream.of(place(near), "", "tc"))
                .flatMap(place -> Stream.of(empty, !empty).map(each -> byKind.get(List.of(kind(format), place, each))))
                .filter(Objects::nonNull).findFirst()
                .map(all -> Objects.requireNonNullElse(all.floorEntry(near.index), all.firstEntry()).getValue())
                .orElse(null);
    }

    Node properties(Node given, JsonObject has, JsonObject wanted, Node near) {
        Node properties = given.copy();
        JsonObject from = has;
        Model model = isSameKind(has, wanted) ? null : nearest(wanted, false, near);
        if (model != null) {
            properties = model.paragraph().child("pPr").copy().without("pageBreakBefore");
            from = model.format();
        } else if (!isSameKind(has, wanted)) {
            if (!Objects.equals(has.get(STYLE), wanted.get(STYLE))) {
                properties = wanted.has(STYLE) ? Node.of("pPr").put(Node.of("pStyle", "val",
                        styles.id(Attributes.string(wanted, STYLE, "")))) : plain(near).child("pPr");
            }
            number(properties.without("ind", "numPr"), wanted);
            from = alignment(properties);
        }
        if (given.has("pageBreakBefore")) {
            properties.put(given.child("pageBreakBefore").copy());
        }
        if (has.has(Content.HIDDEN) != wanted.has(Content.HIDDEN) && given.child("rPr").has("vanish")) {
            omissions.add("change", "a hidden paragraph stays hidden");
        }
        layOut(properties, from, wanted);
        return properties.without("rPr", "sectPr", "pPrChange");
    }

    private JsonObject alignment(Node properties) {
        StyleSheet.Style style = base.styles.paragraph(properties.child("pStyle").get("val"));
        String align = properties.has("jc") ? properties.child("jc").get("val") : style.paragraph().value("jc");
        return JsonObject.builder().putIfPresent(ALIGN, align.matches("|left|start") ? null : align)
                .putIfPresent(DIRECTION, properties.has("bidi") ? Attributes.TRUE : null).build();
    }

    private void layOut(Node properties, JsonObject has, JsonObject wanted) {
        if (has.has(DIRECTION) != wanted.has(DIRECTION)) {
            properties.put(Node.of("bidi", "val", wanted.has(DIRECTION) ? 1 : 0));
        }
        if (!Objects.equals(has.get(ALIGN), wanted.get(ALIGN))) {
            properties.put(Node.of("jc", "val", file.side(Attributes.string(wanted, ALIGN, "left"))));
        }
        int steps = Attributes.integer(wanted, INDENT, 0);
        if (steps != Attributes.integer(has, INDENT, 0)) {
            Clause clause = clause(wanted);
            if (clause != null) {
                String indent = file.adapted(ClauseLists.indent(clause.format(), steps));
                properties.put(NodeParser.fragment(indent).getFirst());
            } else {
                properties.ensure("ind").unset("start").unset("left").unset("leftChars").set("w:" + file.side("left"),
                        Integer.toString((steps + ("Quote".equals(Attributes.string(wanted, STYLE))
                                ? 1 : 0)) * BlockMarkers.INDENT));
            }
        }
    }

    private void number(Node properties, JsonObject format) {
        Clause clause = clause(format);
        JsonObject item = Attributes.object(format, ITEM);
        int level = clause != null ? clause.level() : Attributes.integer(item, "level", 0);
        String numId = clause != null ? numId(clause) : format.has(LIST) ? numId(format, item, level) : "0";
        if (!numId.equals("0")
                || !base.styles.paragraph(properties.child("pStyle").get("val")).list().matches("|0")) {
            properties.put(Node.of("numPr").add(Node.of("ilvl", "val", level)).add(Node.of("numId", "val", numId)));
        }
    }

    private String numId(Clause clause) {
        String known = numIds.get(clause.at(0, false));
        if (known == null) {
            int id = freeId();
            Clause first = lists.computeIfAbsent(clause.list(), list -> clause);
            String sibling = numIds.get(first.at(0, false));
            int definition = file.ensure("numbering").all("num").stream()
                    .filter(num -> num.get("numId").equals(sibling))
                    .map(num -> number(num.child("abstractNumId").get("val"))).findFirst().orElse(id);
            known = define((definition == id ? ClauseLists.definition(clause, id) : "")
                    + ClauseLists.instance(clause, id, first, definition), id);
            numIds.put(clause.at(0, false), known);
        }
        return known;
    }

    private String numId(JsonObject format, JsonObject item, int level) {
        return numIds.computeIfAbsent(Attributes.string(format, LIST, ""), key -> {
            int id = freeId();
            ListWriter writer = new ListWriter(id);
            writer.item(container(item, "list"), container(item, "item"), level);
            return define(writer.toXml(), id);
        });
    }

    private static Container container(JsonObject item, String name) {
        JsonObject entry = Attributes.object(item, name);
        return Container.of(Entries.type(entry), Entries.values(entry));
    }

    private String define(String xml, int id) {
        NodeParser.fragment(file.adapted(xml)).forEach(file.ensure("numbering")::insert);
        return Integer.toString(id);
    }

    private int freeId() {
        return 1 + file.ensure("numbering").children().stream()
                .mapToInt(list -> number(list.get("numId") + list.get("abstractNumId"))).max().orElse(0);
    }

    private static int number(String digits) {
        return digits.matches("\\d{1,9}") ? Integer.parseInt(digits) : 0;
    }
}
