package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.Words.Unit;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.PlannedBlock;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Applies the differences between the words of original and revised blocks to the stored blocks. */
final class WordMerge {
    private final Format format;
    private final Paths paths;
    private final List<Unit> original;
    private final List<Unit> revised;
    private final List<Unit> stored;
    private final int[] originalToStored;
    private final int[] revisedToOriginal;
    private final int[] storedToOriginal;

    private final List<PlannedBlock> plan = new ArrayList<>();
    /* The first stored unit that is neither kept nor deleted yet. */
    private int next;
    /* The characters of a mention that were kept so far, with their new attributes. */
    private final List<Run> mention = new ArrayList<>();
    private boolean afterInsertedSpace;

    WordMerge(Format format, Paths paths, List<Block> original, List<Block> revised, List<Block> stored) {
        this.format = format;
        this.paths = paths;
        Words originalWords = new Words(original, format);
        // Only stored mentions stand for the text of their labels.
        Words revisedWords = new Words(revised, Format.HTML);
        Words storedWords = new Words(stored, format);
        this.original = originalWords.units;
        this.revised = revisedWords.units;
        this.stored = storedWords.units;
        originalToStored = originalWords.match(storedWords);
        revisedToOriginal = Diff.invert(originalWords.match(revisedWords), this.revised.size());
        storedToOriginal = Diff.invert(originalToStored, this.stored.size());
    }

    List<PlannedBlock> plan() {
        int previous = Diff.NONE;
        for (int from = 0, to = 1; from < revised.size(); from = to++) {
            int index = revisedToOriginal[from];
            if (index != Diff.NONE) {
                previous = index;
                if (originalToStored[index] != Diff.NONE) {
                    skipTo(originalToStored[index]);
                    keep(original.get(index), revised.get(from));
                }
                continue;
            }
            while (to < revised.size() && revisedToOriginal[to] == Diff.NONE) {
                to++;
            }
            boolean replaces = previous + 1 < (to < revised.size() ? revisedToOriginal[to] : original.size())
                    && originalToStored[previous + 1] != Diff.NONE;
            if (replaces) {
                skipTo(originalToStored[previous + 1]);
            }
            insert(revised.subList(from, to), surrounding(replaces));
        }
        skipTo(stored.size());
        endMention();
        plan.getLast().newlineAt = stored.getLast().block().newlineAt;
        return plan;
    }

    /* Deletes the stored units that the revision has deleted, and keeps those that it has not seen. */
    private void skipTo(int end) {
        for (; next < end; next++) {
            Unit unit = stored.get(next);
            boolean wouldAppear = unit.key().isEmpty() && unit.block().schema.showsEmbed(unit.run())
                    && !plan.getLast().hidesEmbeds();
            if (storedToOriginal[next] != Diff.NONE || wouldAppear) {
                endMention();
            } else if (unit.isStart()) {
                start(new PlannedBlock(unit.block(), unit.block().marker, unit.block().path));
            } else {
                if (afterInsertedSpace && unit.key().equals(" ")) {
                    plan.getLast().runs.removeLast();
                }
                add(unit, unit.run().attributes());
            }
        }
    }

    private void keep(Unit before, Unit after) {
        Unit unit = stored.get(next);
        JsonObject attributes = merge(before.run().attributes(), after.run().attributes(), unit.run().attributes());
        if (unit.isStart()) {
            start(new PlannedBlock(unit.block(), attributes, paths.of(before.block(), after.block(), unit.block())));
        } else {
            // A code block hides marks and embeds, which must neither appear nor disappear with its type.
            boolean hidden = unit.block().isCode() != plan.getLast().isCode()
                    || unit.run().isMarker() && plan.getLast().hidesEmbeds();
            add(unit, hidden ? after.run().attributes() : attributes);
        }
        next++;
    }

    /* A mark may be stored with another suffix than it was read with, so a change replaces all marks of its type. */
    private static JsonObject merge(JsonObject before, JsonObject after, JsonObject stored) {
        if (before.equals(after)) {
            return stored;
        }
        List<String> changed = Attributes.names(Attributes.difference(before, after)).stream().map(Schema::markType)
                .toList();
        JsonObject kept = Attributes.filter(stored, key -> key.startsWith("$") || before.has(key) || after.has(key)
                || !changed.contains(Schema.markType(key)));
        return Attributes.merge(
                Attributes.filter(before, key -> kept.has(key) || !changed.contains(Schema.markType(key))),
                after, kept);
    }

    private void start(PlannedBlock planned) {
        endMention();
        if (next > 0 && planned.source != null) {
            plan.getLast().newlineAt = stored.get(next - 1).block().newlineAt;
        }
        plan.add(planned);
        afterInsertedSpace = false;
    }

    private void add(Unit unit, JsonObject attributes) {
        Run run = unit.run();
        afterInsertedSpace = false;
        if (format == Format.MARKDOWN && run.embed().equals("mention") && !unit.key().isEmpty()) {
            if (!mention.isEmpty() && mention.getFirst().at() != run.at()) {
                endMention();
            }
            mention.add(new Run(unit.key(), attributes, run.at()));
        } else {
            endMention();
            plan.getLast().runs.add(new Run(run.text(), attributes, run.at()));
        }
    }

    /* A mention stays if its whole label has. Otherwise, the rest of the label becomes text. */
    private void endMention() {
        if (mention.isEmpty()) {
            return;
        }
        Run whole = new Run(Schema.MARKER, mention.getFirst().attributes(), mention.getFirst().at());
        if (whole.embed().equals("mention") && whole.label().codePoints().count() == mention.size()) {
            plan.getLast().runs.add(whole);
        } else {
            mention.forEach(run -> plan.getLast().runs
                    .add(new Run(run.text(), Attributes.filter(run.attributes(), name -> !name.startsWith("$")))));
        }
        mention.clear();
    }

    /* Returns the attributes of the text that is replaced, or those that the text on both sides has. */
    private JsonObject surrounding(boolean replaces) {
        if (next == stored.size() || stored.get(next).isStart() || stored.get(next).block().isCode()) {
            return JsonObject.EMPTY;
        }
        JsonObject after = stored.get(next).run().attributes();
        JsonObject before = stored.get(next - 1).run().attributes();
        return Attributes.filter(after,
                name -> !name.startsWith("$") && (replaces || Objects.equals(before.get(name), after.get(name))));
    }

    private void insert(List<Unit> units, JsonObject surrounding) {
        endMention();
        JsonObject inherited = Attributes.filter(surrounding, name -> !format.expresses(Schema.markType(name)));
        JsonObject link = Attributes.object(surrounding, "link");
        for (Unit unit : units) {
            if (unit.isStart()) {
                start(new PlannedBlock(null, unit.block().marker, paths.of(unit.block())));
                continue;
            }
            JsonObject attributes = unit.run().attributes();
            if (attributes.get("link") instanceof JsonObject own && Objects.equals(own.get("href"), link.get("href"))) {
                attributes = attributes.with("link",
                        Attributes.merge(JsonObject.EMPTY, own, Attributes.without(link, "title")));
            }
            plan.getLast().runs.add(new Run(unit.run().text(), Attributes.merge(JsonObject.EMPTY, attributes,
                    plan.getLast().isCode() ? JsonObject.EMPTY : inherited)));
            afterInsertedSpace = unit.key().equals(" ");
        }
    }
}
