package dev.thalweg.container;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;

/** For tests of what follows when a removal is stored although it has missed edits, as one that its user has repeated is. */
public final class Unchecked {
    private Unchecked() {}

    /** Makes all removals in the parts of a container count as repeated. */
    public static void removals(Container container) {
        container.initialObjects().values()
                .forEach(part -> ChannelDriver.mark(part, JsonObject.of(Marks.REPEATED, JsonValue.of(true))));
    }
}
