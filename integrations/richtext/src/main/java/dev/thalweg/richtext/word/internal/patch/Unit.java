package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.word.internal.read.Owner;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The smallest thing that is compared. A text, a cell and a note are lists of units, in which a paragraph is its content
 * followed by its mark, as in Word. The base is the text of the file, and the present text is what it is to become.
 */
public sealed class Unit {
    /** What a unit is. An object is a picture, a reference or a note. */
    public enum Kind {
        CHARACTER, OBJECT, MARK, TABLE, ROW, CELL
    }

    /** The author of a tracked change, its time in milliseconds since 1970 or 0, and its side if the base has it. */
    public record Change(String author, long time, Owner owner) {
        static boolean isOf(Owner owner, @Nullable Change change) {
            return change != null && change.owner == owner;
        }
    }

    /** The pending changes of a unit. */
    public record Changes(@Nullable Change insertion, @Nullable Change deletion, @Nullable Change format) {
        public static final Changes NONE = new Changes(null, null, null);
    }

    /**
     * What adjacent characters have in common.
     *
     * @param key    a unit can only become one with the same key
     * @param link   the address, or the empty string
     * @param format what a tracked change of a format can alter. For a cell: its {@code colspan} and {@code rowspan}
     * @param values further attributes, which only {@link Content} reads
     */
    public record Traits(Kind kind, String key, String link, JsonObject format, JsonObject values, Changes changes) {
        Traits with(JsonObject otherFormat, Changes otherChanges) {
            return new Traits(kind, key, link, otherFormat, values, otherChanges);
        }
    }

    /** A unit with others in it. A field for these would make each character a quarter larger. */
    public static final class Parent extends Unit {
        private final List<Unit> children;
        /** The columns, if the unit is a table. */
        public @Nullable Columns columns;

        public Parent(Traits traits, List<Unit> children) {
            super(traits, '\6');
            this.children = children;
        }

        @Override
        public List<Unit> children() {
            return children;
        }
    }

    public Traits traits;
    public final char character;
    /** Its element in the file: a child of a run, or a paragraph, table, row or cell. */
    public @Nullable Node node;
    /** The position of a character in the text of its element. */
    public int offset;
    /** The same unit in the other text. */
    public @Nullable Unit partner;

    public Unit(Traits traits, char character) {
        this.traits = traits;
        this.character = character;
    }

    /** Returns the rows of a table, the cells of a row, or the text of a cell or a note. A covered cell has none. */
    public List<Unit> children() {
        return List.of();
    }

    public boolean is(Kind kind) {
        return traits.kind == kind;
    }

    /** Returns whether the next unit begins a paragraph, a table or a row. */
    public boolean endsLine() {
        return !is(Kind.CHARACTER) && !is(Kind.OBJECT);
    }

    public boolean isInserted() {
        return traits.changes.insertion != null;
    }

    public boolean isDeleted() {
        return traits.changes.deletion != null;
    }

    boolean isInsertedBy(Owner owner) {
        return Change.isOf(owner, traits.changes.insertion);
    }

    boolean isDeletedBy(Owner owner) {
        return Change.isOf(owner, traits.changes.deletion);
    }

    /** Returns 0 without a pending insertion or deletion, and a number of its own for each combination. */
    int state() {
        return (isInserted() ? 1 : 0) + (isDeleted() ? 2 : 0);
    }

    /** Visits some units and all that is in them. */
    public static void visit(List<Unit> units, Consumer<Unit> visitor) {
        for (Unit unit : units) {
            visitor.accept(unit);
            if (unit instanceof Parent parent) {
                visit(parent.children, visitor);
            }
        }
    }

    /** Returns the characters of some units, with spaces between paragraphs. */
    public static String words(List<Unit> units) {
        StringBuilder words = new StringBuilder();
        visit(units, unit -> words.append(unit.is(Kind.CHARACTER) ? unit.character : ' '));
        return words.toString().strip();
    }

    void separate() {
        if (partner != null) {
            partner.partner = null;
            partner = null;
            visit(children(), Unit::separate);
        }
    }
}
