package dev.thalweg.teavm.internal.jvm.tree.internal;

import dev.thalweg.jvm.tree.internal.ClassShape;
import dev.thalweg.teavm.internal.page.Shapes;

/** Describes the classes that the build has seen. */
public final class Classes {
    private Classes() {}

    public static ClassShape of(Class<?> type) {
        return Shapes.of(type);
    }
}
