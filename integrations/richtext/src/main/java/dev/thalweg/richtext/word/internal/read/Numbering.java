package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.CountedClause;
import dev.thalweg.richtext.internal.NumberStyles;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.Limit;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Counts the numbered paragraphs of a file, by section 17.9 of ECMA-376. */
public final class Numbering {
    public static final int LEVELS = Clause.LEVELS;
    public static final String UNCHECKED = "\u2610";
    public static final String CHECKED = "\u2612";
    /** The attribute {@code type} of an ordered list for each format of numbers. */
    public static final Map<String, String> TYPES = Map.of("lowerLetter", "a", "upperLetter", "A", "lowerRoman", "i",
            "upperRoman", "I");

    private static final int NOT_BEGUN = Integer.MIN_VALUE;
    /* After "aa", Word continues with "bb", and a list in a page with "ab". */
    private static final int LAST_COMMON_LETTER = 27;
    private static final Pattern SIMPLE = Pattern.compile("\\(?%[1-9][.)]?");

    /**
     * The number or the bullet of a paragraph.
     *
     * @param suffix what separates the label from the words
     * @param simple whether a list can show the label, unlike "4.1" or "Article IV"
     * @param list   the id of the list's instance
     * @param shared the id of its abstract definition, whose counters it uses
     * @param counts the numbers of the levels up to its own
     */
    public record Item(String format, String label, String suffix, boolean simple, String list, String shared,
            List<Integer> counts) {
        public int level() {
            return counts.size() - 1;
        }

        public int number() {
            return counts.getLast();
        }

        String listType() {
            return !format.equals("bullet") ? "orderedList"
                    : label.equals(UNCHECKED) || label.equals(CHECKED) ? "taskList" : "bulletList";
        }
    }

    private record Level(String format, String text, int start, int restartAfter, String style, boolean legal,
            String suffix, Element element) {
        static final Level NONE = new Level("none", "", 0, LEVELS, "", false, " ", Element.NONE);

        static Level of(Element level) {
            return new Level(level.first("numFmt").get("val"), Xml.printable(level.value("lvlText")),
                    level.value("start", 0), level.value("lvlRestart", LEVELS), level.value("pStyle"),
                    level.child("isLgl").isOn(), level.value("suff").equals("nothing") ? "" : " ", level);
        }
    }

    /** Lists with the same abstract definition share their counters. */
    private static final class Definition {
        final Map<Integer, Level> levels = new HashMap<>();
        /* The numbers with which levels begin anew when this list first uses them. */
        final Map<Integer, Integer> restarts = new HashMap<>();
        final Map<Integer, Integer> starts = new HashMap<>();
        String shared = "";
        /* Empty until a clause needs them. */
        List<Clause.Format> formats = List.of();
        int[] counters = IntStream.generate(() -> NOT_BEGUN).limit(LEVELS).toArray();

        Level level(int index) {
            return levels.getOrDefault(index, Level.NONE);
        }
    }

    private final Map<String, Definition> lists = new HashMap<>();

    Numbering(Element root) {
        Map<String, Definition> byId = new HashMap<>();
        Map<String, Definition> byStyle = new HashMap<>();
        Map<String, String> links = new HashMap<>();
        List<Element> abstracts = root.all("abstractNum");
        List<Element> instances = root.all("num");
        Limit.LISTS.check((long) abstracts.size() + instances.size());
        for (Element element : abstracts) {
            Definition definition = new Definition();
            element.all("lvl").forEach(level -> definition.levels.put(index(level), Level.of(level)));
            definition.shared = element.get("abstractNumId");
            byId.put(definition.shared, definition);
            byStyle.put(element.value("styleLink"), definition);
            links.put(element.get("abstractNumId"), element.value("numStyleLink"));
        }
        byStyle.remove("");
        for (Element element : instances) {
            String id = element.value("abstractNumId");
            Definition list = new Definition();
            Definition shared = byStyle.getOrDefault(links.getOrDefault(id, ""), byId.getOrDefault(id, list));
            list.levels.putAll(shared.levels);
            list.shared = shared.shared;
            list.counters = shared.counters;
            for (Element override : element.all("lvlOverride")) {
                override.all("lvl").forEach(level -> list.levels.put(index(override), Level.of(level)));
                override.all("startOverride").forEach(at -> list.restarts.put(index(override), at.integer("val", 0)));
            }
            list.starts.putAll(list.restarts);
            lists.put(element.get("numId"), list);
        }
    }

    private static int index(Element level) {
        return Math.clamp(level.integer("ilvl", 0), 0, LEVELS - 1);
    }

    private static String listId(Element properties, StyleSheet.Style style) {
        Element own = properties.child("numPr");
        return own.child("numId").exists() ? own.value("numId") : style.list();
    }

    private static int levelOf(Definition list, Element properties, StyleSheet.Style style) {
        String styleId = properties.value("pStyle");
        return Math.clamp(properties.child("numPr").value("ilvl", IntStream.range(0, LEVELS)
                .filter(i -> !styleId.isEmpty() && list.level(i).style.equals(styleId)).findFirst()
                .orElse(style.listLevel())), 0, LEVELS - 1);
    }

    /** Returns the clause that a paragraph is, with the ids of the file, or null. A bullet is a hidden one. */
    @Nullable
    Clause clause(Element properties, StyleSheet.Style style, StyleSheet styles) {
        String id = listId(properties, style);
        Definition list = lists.get(id);
        if (list == null) {
            return null;
        }
        if (list.formats.isEmpty()) {
            list.formats = IntStream.rangeClosed(0, list.levels.keySet().stream().reduce(0, Math::max))
                    .mapToObj(index -> format(list, index, styles)).toList();
        }
        Clause clause = new Clause(list.shared.isEmpty() ? "num" + id : list.shared, id,
                levelOf(list, properties, style), list.formats, false);
        return clause.at(clause.level(), clause.format().isBullet());
    }

    private static Clause.Format format(Definition list, int index, StyleSheet styles) {
        Level level = list.level(index);
        String text = level.text.replaceAll("\\h+$", "");
        boolean tight = level.suffix.isEmpty() && !level.element.value("lvlText").matches(".*\\h");
        boolean shown = !level.format.equals("bullet") && !level.element.child("rPr").child("vanish").isOn()
                && !CountedClause.PLACEHOLDER.matcher(text).replaceAll(found -> {
                    int other = found.group(1).charAt(0) - '1';
                    return other > index || (list.level(other).format.equals("none") && !level.legal) ? "" : "1";
                }).isBlank();
        Element linked = level.style.isEmpty() ? Element.NONE : styles.paragraph(level.style).paragraph();
        return new Clause.Format(shown ? Xml.cut(text, Clause.MAX_TEXT) : "",
                level.format.isEmpty() ? "decimal" : Xml.printable(level.format),
                Math.clamp(list.starts.getOrDefault(index, level.start), 0, Clause.MAX_START),
                list.starts.containsKey(index),
                level.restartAfter >= 0 && level.restartAfter < index ? level.restartAfter : LEVELS,
                shown && level.legal, shown && tight,
                shown ? labelIndent(linked.child("ind").or(level.element.child("pPr").child("ind"))) : 0);
    }

    /** Returns the steps by which a {@code w:ind} indents the first line. */
    static int labelIndent(Element indent) {
        int left = indent.integer("left", indent.integer("start", 0));
        int first = left - indent.integer("hanging", -indent.integer("firstLine", 0));
        return Math.clamp(Math.round(first / (float) BlockMarkers.INDENT), 0, Clause.MAX_INDENT);
    }

    /** Returns whether a clause has the form that exports and word processors give to the items of ordinary lists. */
    boolean isListItem(Clause clause) {
        Level level = Objects.requireNonNull(lists.get(clause.instance())).level(clause.level());
        return SIMPLE.matcher(level.text).matches() && !level.format.endsWith("Text")
                && level.element.child("pPr").child("ind").integer("hanging", 0) < BlockMarkers.INDENT
                && level.suffix.equals(" ");
    }

    /**
     * Returns the item that a paragraph is, or null.
     *
     * @param counts false for the number that a paragraph would have, which the next one then gets again
     */
    @Nullable
    Item next(Element properties, StyleSheet.Style style, boolean counts) {
        String id = listId(properties, style);
        Definition list = lists.get(id);
        if (list == null) {
            return null;
        }
        int index = levelOf(list, properties, style);
        int[] counters = counts ? list.counters : list.counters.clone();
        Level level = list.level(index);
        Integer restart = counts ? list.restarts.remove(index) : list.restarts.get(index);
        counters[index] = restart != null ? restart : counters[index] == NOT_BEGUN ? level.start : counters[index] + 1;
        for (int other = 0; other < LEVELS; other++) {
            if (other > index && index < list.level(other).restartAfter) {
                counters[other] = NOT_BEGUN;
            } else if (other < index && counters[other] == NOT_BEGUN) {
                counters[other] = list.level(other).start;
            }
        }
        String label = CountedClause.PLACEHOLDER.matcher(level.text).replaceAll(found -> {
            int other = Integer.parseInt(found.group(1)) - 1;
            String kind = list.level(other).format;
            return other > index ? ""
                    : format(counters[other], level.legal && !kind.equals("decimalZero") ? "decimal" : kind);
        });
        boolean bullet = level.format.equals("bullet");
        boolean simple = bullet || (SIMPLE.matcher(level.text).matches() && !level.format.endsWith("Text")
                && !(level.format.endsWith("Letter") && counters[index] > LAST_COMMON_LETTER));
        return label.isBlank() && !bullet ? null : new Item(level.format, label, level.suffix, simple, id, list.shared,
                Arrays.stream(counters, 0, index + 1).boxed().toList());
    }

    /** Returns a label that becomes text. Only some styles are kept there. */
    static String format(int number, String format) {
        boolean kept = TYPES.containsKey(format) || format.equals("bullet") || format.equals("decimalZero");
        return NumberStyles.format(number,
                format.equals("none") || (kept && number > 0 && number < 4_000) ? format : "decimal");
    }
}
