package dev.thalweg.jvm;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.Reading;
import dev.thalweg.schema.internal.Updates;
import dev.thalweg.sync.internal.TableEditor;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * Typed access to one of the {@link Tables}. It is a view: other clients may write rows of other types.
 *
 * <p>Edits throw an {@link IllegalArgumentException} and change nothing if the codec does not encode the row as a JSON
 * object, or if that has more than 1,000,000 characters. They throw an {@link IllegalStateException} if the token does
 * not allow edits.
 *
 * @param <R> the type of a row
 */
public final class TypedTable<R> {
    private final TableEditor editor;
    private final String name;
    private final Codec<R> codec;
    private final UnaryOperator<String> authors;

    TypedTable(TableEditor editor, String name, Codec<R> codec, UnaryOperator<String> authors) {
        this.editor = editor;
        this.name = name;
        this.codec = codec;
        this.authors = authors;
    }

    /** Returns a row. */
    public Reading<R> get(String id) {
        return codec.read(editor.document().row(name, id));
    }

    /**
     * Returns who has written a cell: in signed tables the public key of the author in hexadecimal digits, and otherwise the
     * name of a replica.
     *
     * @throws IllegalArgumentException if the row or the column does not exist
     */
    public String writtenBy(String id, String column) {
        return authors.apply(editor.document().writtenBy(name, id, column).agent());
    }

    /** Returns a sorted copy of the ids of all rows, including those of other types. */
    public List<String> ids() {
        return List.copyOf(editor.document().rows(name).keySet());
    }

    /** Calls a visitor for each row in the order of the ids, including rows of other types. The visitor may edit. */
    public void forEach(BiConsumer<? super String, ? super Reading<R>> visitor) {
        editor.document().rows(name).forEach((id, row) -> visitor.accept(id, codec.read(row)));
    }

    /**
     * Inserts a row, or changes those columns of an existing one that differ. Columns and nested members that the codec
     * does not know stay, and an optional column that the new row omits becomes null.
     */
    public void upsert(String id, R row) {
        if (get(id) instanceof Reading.Decoded<R>) {
            update(id, before -> row);
        } else {
            editor.upsert(name, id, columns(codec.encode(row)));
        }
    }

    /**
     * Replaces a row with the result of a function, like {@link #upsert}.
     *
     * @throws IllegalArgumentException if the row does not exist, or has another type
     */
    public void update(String id, UnaryOperator<R> change) {
        JsonObject stored = editor.require(name, id);
        JsonObject values = columns(Updates.apply(codec, stored, change, "row " + id + " of table " + name));
        if (codec.read(stored) instanceof Reading.Decoded<R> before) {
            JsonObject known = columns(codec.encode(before.value()));
            for (int i = 0; i < known.size(); i++) {
                values = values.has(known.name(i)) ? values : values.with(known.name(i), JsonNull.NULL);
            }
        }
        editor.upsert(name, id, values);
    }

    /**
     * Deletes a row.
     *
     * @return whether it existed
     */
    public boolean delete(String id) {
        return editor.delete(name, id);
    }

    private JsonObject columns(JsonValue json) {
        if (json instanceof JsonObject values) {
            return values;
        }
        throw new IllegalArgumentException("a row of table " + name + " must be a JSON object, was " + json.kind());
    }
}
