package dev.thalweg.restore.internal;

import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.internal.Reason;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A data structure in which changes are being reverted. It collects what the revert has to say about it. */
final class RevertedPlace {
    /** @param path that of the node of a tree with which the work goes, before the revert; otherwise empty */
    record Discarded(Work work, List<String> path) {}

    final LaterWork later;
    /** The later changes because of which something stays. */
    final List<Work> kept = new ArrayList<>();
    final List<Discarded> discarded = new ArrayList<>();
    final Set<Reason> omitted = new LinkedHashSet<>();
    private final String part;
    private final UnaryOperator<JsonValue> values;

    /** @param values see {@link Place#value} */
    RevertedPlace(String part, LaterWork later, UnaryOperator<JsonValue> values) {
        this.part = part;
        this.later = later;
        this.values = values;
    }

    JsonValue value(JsonValue earlier) {
        return values.apply(earlier);
    }

    /** Reports what is left out, and why. */
    void omit(String what) {
        omitted.add(Omissions.inexact(part, "", what));
    }

    /** Notes that a value is removed, and with it the later work behind its handles. */
    void removes(JsonValue value) {
        later.behind(value).forEach(work -> discarded.add(new Discarded(work, List.of())));
    }
}
