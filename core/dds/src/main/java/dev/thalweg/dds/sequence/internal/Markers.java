package dev.thalweg.dds.sequence.internal;

import dev.thalweg.json.JsonString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An index of the units that are not text by their property {@code markerId}. Ids need not be unique. */
final class Markers {
    private final Map<String, List<Run>> runs = new HashMap<>();

    void add(Run run) {
        String id = id(run);
        if (id != null) {
            runs.computeIfAbsent(id, absent -> new ArrayList<>(1)).add(run);
        }
    }

    void remove(Run run) {
        String id = id(run);
        List<Run> named = id == null ? null : runs.get(id);
        if (named != null && named.remove(run) && named.isEmpty()) {
            runs.remove(id);
        }
    }

    /** Returns the position of the first marker with an id in a view, or -1 if it has none. */
    int position(String id, @Nullable View view) {
        int first = -1;
        for (Run run : runs.getOrDefault(id, List.of())) {
            if (run.parent != null && (view == null ? run.shown : run.lengthIn(view)) > 0) {
                int position = view == null ? RunTree.shownBefore(run) : RunTree.before(run, view);
                first = first < 0 ? position : Math.min(first, position);
            }
        }
        return first;
    }

    private static @Nullable String id(Run run) {
        return !(run.content instanceof String) && run.oldProperties.get("markerId") instanceof JsonString id
                ? id.value()
                : null;
    }
}
