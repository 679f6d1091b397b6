package dev.thalweg.richtext.word.internal.redline;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.word.internal.patch.Node;
import dev.thalweg.richtext.word.internal.patch.Patcher;
import dev.thalweg.richtext.word.internal.patch.Unit;
import dev.thalweg.richtext.word.internal.read.ChangeKind;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Owner;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.store.ChangeOwners;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the owner and the suggestion of each tracked change in a finished redline, from the units that it was made of. */
final class WrittenChanges {
    private final FlatText written;
    /* The units of the base and the new ones, by their positions in the redline. */
    private final Map<Integer, Unit> units = new HashMap<>();
    /* The tags of the suggestions of the present text, by their units and kinds. */
    private final Map<List<?>, JsonObject> suggested = new HashMap<>();

    /** @param text the one that {@code present} has the units of */
    WrittenChanges(FileContent redline, PatchedPackage file, Map<Patcher.Place, Unit> places, FlatText text,
            RedlineText present) {
        written = redline.text;
        ChangeKind.visit(text, (at, kind, tag) -> {
            Unit unit = present.bounds.getOrDefault(at, present.at(at));
            if (unit != null) {
                suggested.put(List.of(unit, kind), tag);
            }
        });
        Map<String, List<Node>> parts = new HashMap<>();
        Function<String, List<Node>> elements = part -> parts.computeIfAbsent(part, name -> {
            List<Node> all = new ArrayList<>();
            file.root(name).visit(all::add);
            return all;
        });
        Node previous = null;
        for (int at = 0, offset = 0; at < written.length(); at++) {
            Node node = SuggestionKeys.hasReserved(written.attributes(at)) ? Redline.node(redline, elements, at) : null;
            offset = node != null && node.equals(previous) && node.name.matches("t|delText") ? offset + 1 : 0;
            previous = node;
            Unit unit = node == null ? null : places.get(new Patcher.Place(node, offset));
            if (unit != null) {
                units.put(at, unit);
            }
        }
    }

    /** Marks the tags of the redline with their owners and suggestions, and returns the members of its entry. */
    JsonObject write(List<Unit> base) {
        Set<Unit> old = new HashSet<>();
        Unit.visit(base, unit -> {
            if (!unit.traits.changes().equals(Unit.Changes.NONE)) {
                old.add(unit);
            }
        });
        ChangeKind.visit(written, (at, kind, tag) -> {
            Unit unit = unit(at, kind);
            Owner owner = unit == null ? Owner.UNKNOWN : old.contains(unit) ? owner(unit, kind, tag) : Owner.OURS;
            String id = suggestion(unit, kind, SuggestionKeys::id);
            kind.update(written, at,
                    own -> owner.mark(id == null ? own : own.with(ChangeOwners.SUGGESTION, JsonValue.of(id))));
        });
        return ChangeOwners.write(written,
                (at, kind) -> written.isBoundary(at) ? null : suggestion(units.get(at), kind, OwnWords::storedId));
    }

    /* The start of a paragraph has the change of its own mark, or else that of the mark before it. */
    private @Nullable Unit unit(int at, ChangeKind kind) {
        if (!written.startsBlock(at)) {
            // The space after the label of a note has no unit.
            return units.getOrDefault(at, units.get(at + 1));
        }
        int end = written.lineEnd(at);
        if (kind == ChangeKind.FORMAT) {
            return units.get(at);
        }
        return units.get(kind.tag(written, end) != null && kind.tag(written, at + 1) != null ? end : at - 1);
    }

    private static Owner owner(Unit unit, ChangeKind kind, JsonObject tag) {
        Unit.Change change = switch (kind) {
            case INSERTION -> unit.traits.changes().insertion();
            case DELETION -> unit.traits.changes().deletion();
            case FORMAT -> unit.traits.changes().format();
        };
        if (change == null || (kind == ChangeKind.FORMAT
                && (!change.author().equals(Tags.name(tag)) || change.time() != Tags.time(tag)))) {
            return Owner.OURS;
        }
        boolean declined = kind == ChangeKind.DELETION
                && (unit.partner == null ? !unit.isInserted() : !unit.partner.isDeleted());
        return declined && change.owner() == Owner.THEIRS ? Owner.DISPUTED : change.owner();
    }

    private @Nullable String suggestion(@Nullable Unit unit, ChangeKind kind, Function<JsonObject, String> id) {
        JsonObject tag = unit == null ? null
                : suggested.getOrDefault(List.of(unit, kind), suggested.get(Arrays.asList(unit.partner, kind)));
        return tag == null ? null : id.apply(tag);
    }
}
