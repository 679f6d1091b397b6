package dev.thalweg.richtext.word;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Counts the numbered paragraphs of a file, by section 17.9 of ECMA-376. */
final class Numbering {
    static final int LEVELS = 9;
    static final String UNCHECKED = "\u2610";
    static final String CHECKED = "\u2612";
    /** The attribute {@code type} of an ordered list for each format of numbers. */
    static final Map<String, String> TYPES = Map.of("lowerLetter", "a", "upperLetter", "A", "lowerRoman", "i",
            "upperRoman", "I");

    private static final int NOT_BEGUN = Integer.MIN_VALUE;
    /* After "aa", Word continues with "bb", and a list in a page with "ab". */
    private static final int LAST_COMMON_LETTER = 27;
    private static final Pattern PLACEHOLDER = Pattern.compile("%([1-9])");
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
    record Item(String format, String label, String suffix, boolean simple, String list, String shared,
            List<Integer> counts) {
        int level() {
            return counts.size() - 1;
        }

        int number() {
            return counts.getLast();
        }

        String listType() {
            return !format.equals("bullet") ? "orderedList"
                    : label.equals(UNCHECKED) || label.equals(CHECKED) ? "taskList" : "bulletList";
        }
    }

    private record Level(String format, String text, int start, int restartAfter, String style, boolean legal,
            String suffix) {
        static final Level NONE = new Level("none", "", 0, LEVELS, "", false, " ");

        static Level of(Element level) {
            return new Level(level.first("numFmt").get("val"), Xml.printable(level.value("lvlText")),
                    level.value("start", 0), level.value("lvlRestart", LEVELS), level.value("pStyle"),
                    level.child("isLgl").isOn(), level.value("suff").equals("nothing") ? "" : " ");
        }
    }

    /** Lists with the same abstract definition share their counters. */
    private static final class Definition {
        final Map<Integer, Level> levels = new HashMap<>();
        /* The numbers with which levels begin anew when this list first uses them. */
        final Map<Integer, Integer> restarts = new HashMap<>();
        String shared = "";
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
            lists.put(element.get("numId"), list);
        }
    }

    private static int index(Element level) {
        return Math.clamp(level.integer("ilvl", 0), 0, LEVELS - 1);
    }

    /**
     * Returns the item that a paragraph is, or null.
     *
     * @param counts false for the number that a paragraph would have, which the next one then gets again
     */
    @Nullable
    Item next(Element properties, StyleSheet.Style style, boolean counts) {
        Element own = properties.child("numPr");
        String id = own.child("numId").exists() ? own.value("numId") : style.list();
        Definition list = lists.get(id);
        if (list == null) {
            return null;
        }
        String styleId = properties.value("pStyle");
        int index = Math.clamp(own.value("ilvl", IntStream.range(0, LEVELS)
                .filter(i -> !styleId.isEmpty() && list.level(i).style.equals(styleId)).findFirst()
                .orElse(style.listLevel())), 0, LEVELS - 1);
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
        String label = PLACEHOLDER.matcher(level.text).replaceAll(found -> {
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

    static String format(int number, String format) {
        String text = switch (format.equals("none") || (number > 0 && number < 4_000) ? format : "decimal") {
            case "none", "bullet" -> "";
            case "lowerLetter", "upperLetter" -> Character.toString('a' + (number - 1) % 26).repeat((number + 25) / 26);
            case "lowerRoman", "upperRoman" -> roman(number);
            case "decimalZero" -> (number < 10 ? "0" : "") + number;
            default -> Integer.toString(number);
        };
        return format.startsWith("upper") ? text.toUpperCase(Locale.ROOT) : text;
    }

    private static String roman(int number) {
        int[] values = {1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1};
        String[] digits = {"m", "cm", "d", "cd", "c", "xc", "l", "xl", "x", "ix", "v", "iv", "i"};
        StringBuilder text = new StringBuilder();
        for (int i = 0, rest = number; rest > 0; i++) {
            text.append(digits[i].repeat(rest / values[i]));
            rest %= values[i];
        }
        return text.toString();
    }
}
