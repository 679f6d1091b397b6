package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.PlannedBlock;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gives new words and blocks the font and the indentation of their neighbours. Markdown cannot express these. HTML and
 * JSON can, so there it applies only to new clauses that name none.
 */
final class InheritedFormats {
    private static final String STYLE = "textStyle";
    private static final String INDENT = "$.indent";
    private static final String ALIGN = "$.textAlign";

    private InheritedFormats() {}

    /** @param moved the contents of the blocks that are inserted, but have their own formats */
    static List<PlannedBlock> apply(List<PlannedBlock> plan, Set<List<Run>> moved, Format format) {
        // For each kind, the last stored block so far, or else the first one.
        Map<List<?>, Block> models = new HashMap<>();
        plan.reversed().forEach(planned -> offer(planned, models));
        List<PlannedBlock> result = new ArrayList<>();
        for (PlannedBlock planned : plan) {
            offer(planned, models);
            boolean inherits = planned.changed && !moved.contains(planned.runs) && Clause.TYPES.contains(type(planned))
                    && (format == Format.MARKDOWN || (planned.source == null && planned.marker.has(Clause.NUMBER)));
            result.add(inherits ? inherit(planned, models) : planned);
        }
        return result;
    }

    private static void offer(PlannedBlock planned, Map<List<?>, Block> models) {
        Block stored = planned.source;
        if (stored != null && !stored.runs.isEmpty() && stored.type.equals(type(planned))) {
            kinds(planned).forEach(kind -> models.put(kind, stored));
        }
    }

    private static String type(PlannedBlock planned) {
        return Attributes.string(planned.marker, Schema.BLOCK, "");
    }

    /* Returns what blocks with the same layout have in common, and then what those with the same font have. */
    private static List<List<?>> kinds(PlannedBlock planned) {
        List<?> font = List.of(type(planned), Attributes.integer(planned.marker, "$.level", 0),
                planned.marker.has(ComputedLabels.NOTE_ID));
        Clause clause = Clause.of(planned.marker);
        return List.of(List.of(font, clause == null ? "" : clause.list() + " " + clause.level(),
                planned.path.stream().map(Container::type).toList()), font);
    }

    private static PlannedBlock inherit(PlannedBlock planned, Map<List<?>, Block> models) {
        List<List<?>> kinds = kinds(planned);
        Block sibling = models.get(kinds.getFirst());
        // The last paragraph without a number can be far away, and is then often a title.
        Block model = sibling != null && (planned.marker.has(Clause.NUMBER) || !planned.path.isEmpty()) ? sibling
                : models.get(kinds.getLast());
        if (model == null) {
            return planned;
        }
        JsonObject font = mainFont(model);
        for (int i = 0; i < planned.runs.size(); i++) {
            Run run = planned.runs.get(i);
            if (run.at() != Run.NOT_STORED) {
                font = run.isMarker() ? font : font(run);
            } else if (font.size() > 0 && !run.attributes().has(STYLE) && !run.attributes().has("code")
                    && !run.embed().equals("image")) {
                planned.runs.set(i, new Run(run.text(), run.attributes().with(STYLE, font)));
            }
        }
        if (planned.source != null || !model.equals(sibling)) {
            return planned;
        }
        JsonObject layout = Attributes.filter(model.marker, key -> key.equals(INDENT)
                || (key.equals(ALIGN) && (model.marker.has(Clause.NUMBER)
                        || "justify".equals(Attributes.string(model.marker, key)))));
        return planned.with(Attributes.changed(layout, planned.marker));
    }

    /* Returns the font of most characters, since a block can begin with a heading and end with a remark. */
    private static JsonObject mainFont(Block block) {
        Map<JsonObject, Integer> lengths = new LinkedHashMap<>();
        block.runs.forEach(run -> lengths.merge(font(run), run.text().length(), Integer::sum));
        return Collections.max(lengths.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    private static JsonObject font(Run run) {
        return Attributes.filter(Attributes.object(run.attributes(), STYLE), name -> name.startsWith("font"));
    }
}
