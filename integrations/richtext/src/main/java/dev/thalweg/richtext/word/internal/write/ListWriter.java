package dev.thalweg.richtext.word.internal.write;

import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.read.BlockMarkers;
import dev.thalweg.richtext.word.internal.read.Numbering;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Defines the numbering of exported lists. */
public final class ListWriter {
    private static final String BULLETS = "•◦▪";

    private final StringBuilder abstracts = new StringBuilder();
    private final StringBuilder instances = new StringBuilder();
    private final Map<String, Integer> abstractIds = new HashMap<>();
    private final Map<List<?>, Integer> instanceIds = new HashMap<>();
    /* The first clause of each list, which defines it. */
    private final Map<String, Clause> clauseLists = new HashMap<>();
    private final int firstId;

    public ListWriter(int firstId) {
        this.firstId = firstId;
    }

    /** Returns the property that makes a paragraph an item of a list. */
    public String item(Container list, Container item, int level) {
        boolean ordered = list.type().equals("orderedList");
        String type = Attributes.string(list.attributes(), "type", "");
        String format = ordered
                ? Numbering.TYPES.entrySet().stream().filter(entry -> entry.getValue().equals(type))
                        .map(Map.Entry::getKey)
                        .findAny().orElse("decimal")
                : !list.type().equals("taskList") ? BULLETS
                        : item.attributes().has("checked") ? Numbering.CHECKED : Numbering.UNCHECKED;
        int id = instanceIds.computeIfAbsent(List.of(ordered ? list : format), key -> {
            int start = Math.clamp(Attributes.integer(list.attributes(), "start", 1), 0, Short.MAX_VALUE);
            String restart = Xml.element("w:lvlOverride", Xml.property("w:startOverride", start), "w:ilvl", level);
            instances.append(Xml.element("w:num", Xml.property("w:abstractNumId", define(format, ordered))
                    + (ordered ? restart : ""), "w:numId", firstId + instanceIds.size()));
            return firstId + instanceIds.size();
        });
        return Xml.element("w:numPr", Xml.property("w:ilvl", level) + Xml.property("w:numId", id));
    }

    /** Returns the property that makes a paragraph a clause. */
    String item(Clause clause) {
        Clause first = clauseLists.computeIfAbsent(clause.list(), absent -> clause);
        int definition = abstractIds.computeIfAbsent("list " + clause.list(), key -> {
            abstracts.append(ClauseLists.definition(clause, firstId + abstractIds.size()));
            return firstId + abstractIds.size();
        });
        int id = instanceIds.computeIfAbsent(List.of(clause.at(0, false)), key -> {
            instances.append(ClauseLists.instance(clause, firstId + instanceIds.size(), first, definition));
            return firstId + instanceIds.size();
        });
        return Xml.element("w:numPr", Xml.property("w:ilvl", clause.level()) + Xml.property("w:numId", id));
    }

    /* The format is that of the numbers, or else has the bullets of the levels. */
    private int define(String format, boolean ordered) {
        return abstractIds.computeIfAbsent(format, key -> {
            StringBuilder levels = new StringBuilder(Xml.property("w:multiLevelType", "multilevel"));
            for (int level = 0; level < Numbering.LEVELS; level++) {
                String label = ordered ? "%" + (level + 1) + "."
                        : String.valueOf(format.charAt(level % format.length()));
                String indent = Xml.empty("w:ind", "w:left", BlockMarkers.INDENT * (level + 1), "w:hanging", 360);
                levels.append(Xml.element("w:lvl", Xml.property("w:start", 1)
                        + Xml.property("w:numFmt", ordered ? format : "bullet") + Xml.property("w:lvlText", label)
                        + Xml.property("w:lvlJc", "left") + Xml.element("w:pPr", indent), "w:ilvl", level));
            }
            abstracts.append(Xml.element("w:abstractNum", levels, "w:abstractNumId", firstId + abstractIds.size()));
            return firstId + abstractIds.size();
        });
    }

    public String toXml() {
        return abstracts.toString() + instances;
    }
}
