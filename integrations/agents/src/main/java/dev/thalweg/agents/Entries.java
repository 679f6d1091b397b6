package dev.thalweg.agents;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.internal.Declarations.Part;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON values of a map, of the root of a directory, or of a cell, whose only key is empty. */
record Entries(SharedObject<?, ?> object) {
    static boolean supports(Part part) {
        return Layout.is(part, SharedMap.TYPE) || Layout.is(part, SharedDirectory.TYPE)
                || Layout.is(part, SharedCell.TYPE);
    }

    boolean isCell() {
        return object instanceof SharedCell;
    }

    List<String> keys() {
        return switch (object) {
            case SharedMap map -> map.keys();
            case SharedDirectory directory -> directory.keys();
            default -> List.of("");
        };
    }

    @Nullable
    JsonValue get(String key) {
        return switch (object) {
            case SharedMap map -> map.get(key);
            case SharedDirectory directory -> directory.get(key);
            default -> ((SharedCell) object).get();
        };
    }

    /** @param value null to delete it */
    void set(String key, @Nullable JsonValue value) {
        if (value == null) {
            delete(key);
            return;
        }
        switch (object) {
            case SharedMap map -> map.set(key, value);
            case SharedDirectory directory -> directory.set(key, value);
            default -> ((SharedCell) object).set(value);
        }
    }

    private void delete(String key) {
        switch (object) {
            case SharedMap map -> map.delete(key);
            case SharedDirectory directory -> directory.delete(key);
            default -> ((SharedCell) object).delete();
        }
    }
}
