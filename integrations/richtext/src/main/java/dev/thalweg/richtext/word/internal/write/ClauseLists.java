package dev.thalweg.richtext.word.internal.write;

import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.Clause.Format;
import dev.thalweg.richtext.internal.NumberStyles;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.read.BlockMarkers;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the definitions of the lists of clauses. */
public final class ClauseLists {
    /* It differs from that of ordinary lists, which is how a review tells the two apart. */
    private static final int HANGING = BlockMarkers.INDENT;

    private ClauseLists() {}

    /** Returns the {@code w:abstractNum} for the list of a clause. */
    public static String definition(Clause clause, int id) {
        return Xml.element("w:abstractNum", Xml.property("w:multiLevelType", "multilevel") + IntStream
                .range(0, clause.formats().size()).mapToObj(level -> level(clause.format(level), level))
                .collect(Collectors.joining()), "w:abstractNumId", id);
    }

    /**
     * Returns the {@code w:num} for the instance of a clause.
     *
     * @param defining the clause from which the definition was written
     */
    public static String instance(Clause clause, int id, Clause defining, int definition) {
        StringBuilder xml = new StringBuilder(Xml.property("w:abstractNumId", definition));
        for (int level = 0; level < Math.max(clause.formats().size(), defining.formats().size()); level++) {
            Format format = clause.format(level);
            String own = level(format, level);
            String override = (format.restart() ? Xml.property("w:startOverride", format.start()) : "")
                    + (own.equals(level(defining.format(level), level)) ? "" : own);
            xml.append(override.isEmpty() ? "" : Xml.element("w:lvlOverride", override, "w:ilvl", level));
        }
        return Xml.element("w:num", xml, "w:numId", id);
    }

    private static String level(Format format, int level) {
        return Xml.element("w:lvl", Xml.property("w:start", format.start())
                + Xml.property("w:numFmt", style(format.style()))
                + (format.restartAfter() < level ? Xml.property("w:lvlRestart", format.restartAfter()) : "")
                + (format.legal() ? "<w:isLgl/>" : "") + (format.tight() ? Xml.property("w:suff", "nothing") : "")
                + Xml.property("w:lvlText", format.isBullet() ? "•" : format.text()) + Xml.property("w:lvlJc", "left")
                + Xml.element("w:pPr", indent(format, 0)), "w:ilvl", level);
    }

    /** Word refuses a file with a style that it does not know. */
    static String style(String style) {
        return NumberStyles.KNOWN.contains(style) ? style : "decimal";
    }

    /** Returns the indentation of a clause that has some steps of its own. */
    public static String indent(Format format, int steps) {
        int left = Math.min(Clause.MAX_INDENT, format.indent() + steps) * BlockMarkers.INDENT;
        return format.tight() ? Xml.empty("w:ind", "w:left", left, "w:firstLine", 0)
                : Xml.empty("w:ind", "w:left", left + HANGING, "w:hanging", HANGING);
    }
}
