package dev.thalweg.richtext.internal.markup;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.markup.LocatedBlock.Unit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The colours, fonts, alignments and indents that the user has removed in a burst.
 *
 * <p>It is not enough that the export lacks what the column has. An editor without an extension for colours types letters
 * without them, and a text that an earlier release has imported lacks some indents. So the export before the burst decides.
 */
final class RemovedFormats {
    /** The attributes of a text style that a block passes on to its characters. */
    static final List<String> INHERITED = List.of("color", "fontFamily", "fontSize");

    private final Matching matching;
    /* By the units and blocks of the column, what they had before the burst. */
    private final Map<Unit, JsonObject> styles = new HashMap<>();
    private final Map<LocatedBlock, JsonObject> layouts = new HashMap<>();

    /** @param before matches the column with the export before the burst. Few bursts need it */
    RemovedFormats(Matching matching, Supplier<@Nullable Matching> before) {
        this.matching = matching;
        Matching earlier = matching.export.stream().anyMatch(this::lacksSomething) ? before.get() : null;
        if (earlier == null) {
            return;
        }
        for (LocatedBlock block : earlier.export) {
            LocatedBlock source = earlier.source(block);
            if (source != null) {
                layouts.put(source, block.attributes);
            }
            for (Unit unit : block.units) {
                if (unit.kept != null) {
                    styles.put(unit.kept, styleOf(unit));
                }
            }
        }
    }

    private boolean lacksSomething(LocatedBlock block) {
        LocatedBlock source = matching.source(block);
        return source != null
                && Stream.of("textAlign", "indent").anyMatch(name -> isLost(name, source.attributes, block.attributes))
                || block.units.stream().anyMatch(RemovedFormats::lacksStyle);
    }

    private static boolean lacksStyle(Unit unit) {
        Unit old = unit.kept;
        return old != null && old.marks.has("textStyle")
                && INHERITED.stream().anyMatch(name -> isLost(name, styleOf(old), styleOf(unit)));
    }

    /** Returns whether a block of the export has lost an attribute of its layout. */
    boolean has(LocatedBlock block, String name) {
        return isLost(name, layouts.getOrDefault(matching.source(block), JsonObject.EMPTY), block.attributes);
    }

    /** Returns whether a unit of the export has lost an attribute of its text style. */
    boolean has(Unit unit, String name) {
        return isLost(name, styles.getOrDefault(unit.kept, JsonObject.EMPTY), styleOf(unit));
    }

    private static boolean isLost(String name, JsonObject before, JsonObject after) {
        return before.has(name) && !after.has(name);
    }

    private static JsonObject styleOf(Unit unit) {
        return Attributes.object(unit.marks, "textStyle");
    }
}
