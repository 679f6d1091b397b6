package dev.thalweg.dds.tree.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes the marks of one array.
 *
 * <p>Fluid orders the empty cells of two changes by what each one names. A new cell comes before the empty cells that
 * its change does not name, so an ordinary edit names none. A change that names a cell of some commit must name all
 * empty cells of that commit, and those of later commits in the same gap between two elements.
 *
 * <p>Fluid's own changes name the later ones of the whole array, which makes the size of a resubmission quadratic. But
 * it only compares cells of one gap. If a removal joins two gaps, both changes learn of its cell, which separates them.
 */
final class MarkWriter {
    static final int NONE = 0;
    static final int INSERT = 1;
    static final int REMOVE = 2;
    static final int MOVE_OUT = 3;
    static final int MOVE_IN = 4;
    static final int RENAME = 5;

    /** What a change does to one cell. */
    static final class Unit {
        final Cell cell;
        int effect;
        int id;
        /** The name that the cell gets, or null if it is filled afterwards. */
        @Nullable
        Name emptied;
        /** The node in the cell, or detached from it, if something changes inside it. */
        @Nullable
        Node changed;
        /** Whether the change creates the cell, and whether it can be left out if nothing happens to it. */
        boolean created;
        boolean optional;
        /** The numbers of all cells and of filled cells before it. */
        final int position;
        final int index;

        Unit(Cell cell, int position, int index) {
            this.cell = cell;
            this.position = position;
            this.index = index;
        }
    }

    private final ChangeWriter writer;
    private final Node array;
    private final Map<Cell, Unit> byCell = new HashMap<>();
    private final List<Unit> units = new ArrayList<>(2);

    MarkWriter(ChangeWriter writer, Node array) {
        this.writer = writer;
        this.array = array;
    }

    Unit unit(Cell cell) {
        Unit unit = byCell.get(cell);
        return unit != null ? unit : add(new Unit(cell, Cells.before(cell, false), Cells.before(cell, true)));
    }

    private Unit add(Unit unit) {
        byCell.put(unit.cell, unit);
        units.add(unit);
        return unit;
    }

    JsonValue write() {
        boolean generic = true;
        for (int i = 0; i < units.size(); i++) {
            generic &= units.get(i).effect == NONE && units.get(i).cell.node != null;
        }
        if (!generic) {
            addEmptyCells();
        }
        if (units.size() > 1) {
            units.sort((one, other) -> one.position - other.position);
        }
        List<JsonValue> marks = new ArrayList<>();
        int written = 0;
        for (int i = 0; i < units.size();) {
            Unit unit = units.get(i++);
            if (unit.effect == NONE && unit.changed == null && (unit.optional || unit.cell.name == null)) {
                continue;
            }
            int index = unit.index;
            if (generic) {
                marks.add(JsonArray.of(JsonValue.of(index), writer.node(Objects.requireNonNull(unit.changed))));
                continue;
            }
            int count = 1;
            for (; i < units.size() && continues(unit, count, units.get(i)); i++) {
                count++;
            }
            if (index > written) {
                marks.add(JsonObject.of("count", JsonValue.of(index - written)));
            }
            written = unit.cell.node == null ? index : index + count;
            marks.add(mark(unit, count));
        }
        return ChangeWriter.field("", generic ? Wire.GENERIC : SchemaFormat.SEQUENCE, new JsonArray(marks));
    }

    private void addEmptyCells() {
        int oldest = Integer.MAX_VALUE;
        for (int i = 0; i < units.size(); i++) {
            Unit unit = units.get(i);
            Cell cell = unit.cell;
            if (unit.created && unit.position > 0) {
                cell = array.cells().at(unit.position - 1);
            }
            Unit known = cell == unit.cell ? unit : byCell.get(cell);
            if (cell.name != null && (known == null || !known.created)) {
                oldest = Math.min(oldest, cell.name.revision.order);
            }
        }
        if (oldest == Integer.MAX_VALUE) {
            return;
        }
        Set<Integer> gaps = new HashSet<>();
        Set<Revision> revisions = new HashSet<>();
        // The loop also visits the units that it adds.
        for (int i = 0; i < units.size(); i++) {
            Unit unit = units.get(i);
            Name name = unit.cell.name;
            if (name != null && gaps.add(unit.index)) {
                addGap(unit.index, oldest);
            }
            if (name != null && revisions.add(name.revision)) {
                for (Name other : name.revision.names()) {
                    if (other.place instanceof Cell cell && cell.owner == array) {
                        unit(cell);
                    }
                }
            }
        }
    }

    /* Adds the empty cells directly before an index, except for those of commits before the oldest one. */
    private void addGap(int index, int oldest) {
        Cells cells = array.cells();
        int end = cells.position(index);
        for (int position = index == 0 ? 0 : cells.position(index - 1) + 1; position < end; position++) {
            Cell cell = cells.at(position);
            if (cell.name != null && cell.name.revision.order >= oldest && !byCell.containsKey(cell)) {
                add(new Unit(cell, position, index));
            }
        }
    }

    private static boolean continues(Unit first, int count, Unit next) {
        return next.position == first.position + count && next.effect == first.effect
                && first.changed == null && next.changed == null && (next.effect != NONE || !next.optional)
                && (first.effect == NONE || first.effect == RENAME || next.id == first.id + count)
                && follows(first.cell.name, count, next.cell.name) && follows(first.emptied, count, next.emptied);
    }

    private static boolean follows(@Nullable Name first, int count, @Nullable Name next) {
        return first == null || next == null ? first == next
                : first.revision == next.revision && first.id + count == next.id;
    }

    private JsonValue mark(Unit unit, int count) {
        if (unit.effect == NONE && unit.changed == null && unit.cell.name != null) {
            // A resubmitted operation can have hundreds of these.
            return JsonObject.of("count", JsonValue.of(count), "cellId", writer.name(unit.cell.name));
        }
        JsonObject.Builder mark = JsonObject.builder().put("count", count);
        if (unit.effect != NONE) {
            mark.put("effect", effect(unit));
        }
        if (unit.cell.name != null) {
            mark.put("cellId", writer.name(unit.cell.name));
        }
        if (unit.changed != null) {
            mark.put("changes", writer.node(unit.changed));
        }
        return mark.build();
    }

    private JsonValue effect(Unit unit) {
        Name emptied = unit.emptied;
        if (emptied == null) {
            return attach(unit.effect == INSERT ? "insert" : "moveIn", unit.id);
        }
        return switch (unit.effect) {
            case REMOVE -> detach("remove", unit.id, emptied);
            case MOVE_OUT -> detach("moveOut", unit.id, emptied);
            case MOVE_IN -> both(attach("moveIn", unit.id), detach("remove", emptied.id, emptied));
            // Version 3 has no effect for it, but reserves this form.
            default -> both(attach("moveIn", -1), detach("moveOut", -1, emptied));
        };
    }

    private static JsonValue attach(String effect, int id) {
        return JsonObject.of(effect, JsonObject.of("id", JsonValue.of(id)));
    }

    private JsonValue detach(String effect, int id, Name name) {
        return name.id == id && writer.isOwn(name) ? attach(effect, id)
                : JsonObject.of(effect, JsonObject.of("id", JsonValue.of(id), "idOverride", writer.name(name)));
    }

    private static JsonValue both(JsonValue attach, JsonValue detach) {
        return JsonObject.of("attachAndDetach", JsonObject.of("attach", attach, "detach", detach));
    }
}
