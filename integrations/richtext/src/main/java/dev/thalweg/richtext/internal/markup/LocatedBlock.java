package dev.thalweg.richtext.internal.markup;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** A block with its place in the HTML. An image counts as a paragraph that has only this image. */
final class LocatedBlock {
    static final Set<String> LAYOUT = Set.of("textAlign", "dir", "indent");

    /** A character, a line break or an object that the block shows. */
    static final class Unit {
        final LocatedBlock block;
        /** Equal for two units of which an edit can make one from the other. */
        final String key;
        JsonObject marks;
        /** The marks with the {@link LinkDefaults} that the rest of its link has. */
        JsonObject completedMarks;
        /** The attributes of an image. */
        final JsonObject values;
        /** Null if the reader has made it up, such as the line break between two elements in code. */
        @Nullable
        Leaf leaf;
        /** For a unit of the export, the same one in the column. */
        @Nullable
        Unit kept;

        Unit(LocatedBlock block, String key, JsonObject marks, JsonObject values) {
            this.block = block;
            this.key = key;
            this.marks = marks;
            completedMarks = marks;
            this.values = values;
        }

        boolean isSpace() {
            return Leaf.isSpace(key);
        }

        boolean isLineBreak() {
            return key.equals(Schema.LINE_BREAK);
        }

        boolean isObject() {
            return key.startsWith(Schema.MARKER);
        }
    }

    final int index;
    final Block content;
    final String type;
    final JsonObject attributes;
    /** How many of its containers it shares with the block before it. */
    final int shared;
    final List<Unit> units = new ArrayList<>();
    /** The elements around its content, outermost first. */
    List<Element> path = List.of();
    /** The last of these if it is no container, and has no other block. */
    @Nullable
    Element own;
    /** The range of its leaves, which is empty if the reader has added the block as a repair. */
    int from;
    int to;

    LocatedBlock(int index, Block content, int shared) {
        this.index = index;
        this.content = content;
        this.shared = shared;
        boolean image = content.type.equals("image");
        type = image ? "paragraph" : content.type;
        attributes = image ? Attributes.filter(content.attributes(), LAYOUT::contains) : content.attributes();
        if (content.isAtom()) {
            addObject(content.type, Attributes.filter(content.attributes(), name -> !LAYOUT.contains(name)),
                    JsonObject.EMPTY);
        }
        for (Run run : content.runs) {
            JsonObject marks = Schema.STANDARD.marks(run.marks());
            if (run.isMarker()) {
                addObject(run.embed(), run.embedAttributes(), marks);
            } else {
                run.text().codePoints()
                        .forEach(point -> units.add(new Unit(this, Characters.of(point), marks, JsonObject.EMPTY)));
            }
        }
        LinkDefaults.complete(units);
    }

    private void addObject(String kind, JsonObject values, JsonObject marks) {
        String identity = kind.equals("image") ? Attributes.string(values, "src", "") : values.toJson();
        units.add(new Unit(this, Schema.MARKER + kind + identity + Schema.MARKER, marks, values));
    }

    boolean isRepair() {
        return from == to;
    }

    /** Returns whether this is a rule, a player or a formula, whose node separates paragraphs itself. */
    boolean isAtom() {
        return Schema.ATOMS.contains(type);
    }

    /** Returns the elements of the {@link #path} that it does not own. */
    List<Element> around() {
        return own == null ? path : path.subList(0, path.size() - 1);
    }

    String text() {
        return units.stream().map(unit -> unit.key).collect(Collectors.joining());
    }

    /** Returns the type with the attributes that are not layout. */
    String kind() {
        return type + Attributes.filter(attributes, name -> !LAYOUT.contains(name)).toJson();
    }

    List<String> containerTypes() {
        return content.path.stream().map(Container::type).toList();
    }

    /** Returns whether the other block is equal, apart from its containers. */
    boolean hasContentOf(LocatedBlock other) {
        boolean same = type.equals(other.type) && attributes.equals(other.attributes)
                && units.size() == other.units.size();
        for (int i = 0; same && i < units.size(); i++) {
            Unit unit = units.get(i);
            Unit twin = other.units.get(i);
            same = unit.key.equals(twin.key) && unit.marks.equals(twin.marks) && unit.values.equals(twin.values);
        }
        return same;
    }
}
