package dev.thalweg.richtext.internal.markup;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.markup.LocatedBlock.Unit;
import java.util.List;
import java.util.Objects;

/**
 * Keeps a link whole into which Tiptap has typed with release 0.1.0. Those characters lack the {@code target} and the
 * {@code rel} that the rest of an imported link has, if these are Tiptap's defaults.
 */
final class LinkDefaults {
    private static final String LINK = "link";
    private static final JsonObject DEFAULTS = JsonObject.of("target", JsonValue.of("_blank")).with("rel",
            JsonValue.of("noopener noreferrer nofollow"));

    private LinkDefaults() {}

    /** Sets {@link Unit#completedMarks} for the units of a block. */
    static void complete(List<Unit> units) {
        for (int from = 0, to = 1; from < units.size(); from = to++) {
            if (units.get(from).marks.has(LINK)) {
                JsonObject stored = link(units.get(from).marks, false);
                JsonObject whole = Attributes.object(units.get(from).marks, LINK);
                for (; to < units.size() && link(units.get(to).marks, false).equals(stored); to++) {
                    whole = Attributes.changed(whole, link(units.get(to).marks, true));
                }
                for (Unit unit : units.subList(from, to)) {
                    unit.completedMarks = unit.marks.with(LINK, whole);
                }
            }
        }
    }

    /** Gives each link in a block of the export its completed marks, unless the column has some of it without them. */
    static void adopt(List<Unit> units) {
        for (int from = 0, to = 1; from < units.size(); from = to++) {
            JsonValue link = units.get(from).marks.get(LINK);
            while (to < units.size() && Objects.equals(link, units.get(to).marks.get(LINK))) {
                to++;
            }
            if (link != null && units.subList(from, to).stream().allMatch(LinkDefaults::fitsColumn)) {
                units.subList(from, to).forEach(unit -> unit.marks = unit.completedMarks);
            }
        }
    }

    private static boolean fitsColumn(Unit unit) {
        return unit.kept == null || link(unit.kept.marks, true).equals(link(unit.completedMarks, true));
    }

    /* Returns the attributes of a link that have their default value, or the others. */
    private static JsonObject link(JsonObject marks, boolean defaults) {
        JsonObject link = Attributes.object(marks, LINK);
        return Attributes.filter(link, name -> Objects.equals(link.get(name), DEFAULTS.get(name)) == defaults);
    }
}
