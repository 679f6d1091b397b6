package dev.thalweg.restore.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.Resolved;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The one field, row or text that is restored. Its members are those of a change in the history.
 *
 * @param identifiers those of the tree nodes on the path, which take precedence over its indexes
 * @param structure   null for the part itself
 */
public record Selection(String part, List<String> path, List<String> identifiers, @Nullable Handle structure) {
    /** Reads an element of the argument {@code parts}. */
    public static Selection read(JsonObject json) throws ProtocolException {
        String structure = json.optionalString("structure");
        if (structure != null && (structure.length() < 2 || !structure.startsWith("/"))) {
            throw new ProtocolException("structure must be the URL of a handle, was '" + structure + "'");
        }
        return new Selection(json.string("part"), json.array("path").strings(),
                json.has("identifiers") ? json.array("identifiers").strings() : List.of(),
                structure == null ? null : new Handle(structure));
    }

    boolean endsWithIndex() {
        String key = path.isEmpty() ? "" : path.get(path.size() - 1);
        return !key.isEmpty() && key.charAt(0) >= '0' && key.charAt(0) <= '9';
    }

    /** Returns its data structure in a state, or null if that lacks it. */
    @Nullable
    SharedObject<?, ?> in(Container state) {
        if (structure == null) {
            return state.initialObjects().get(part);
        }
        return state.resolve(structure) instanceof Resolved.Structure found ? found.object() : null;
    }
}
