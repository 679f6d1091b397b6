package dev.thalweg.teavm.internal.page;

import dev.thalweg.jvm.tree.internal.ClassShape;
import dev.thalweg.jvm.tree.internal.Leaf;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The table of the classes that the build has described, and what the generated code calls to fill it. */
public final class Shapes {
    private static final ClassShape NONE = new ClassShape("", "", null, null, null);
    /* A shape, or the reason why the class has none. */
    private static final Map<Class<?>, Object> KNOWN = new HashMap<>();

    private Shapes() {}

    public static ClassShape of(Class<?> type) {
        Object known = KNOWN.get(type);
        if (known instanceof String reason) {
            throw new IllegalArgumentException(reason);
        }
        if (known == null && (type.isEnum() || type.getSuperclass() == Record.class)) {
            throw new IllegalArgumentException("a page knows only the classes that its code names: pass "
                    + type.getName() + ".class instead of the result of getClass()");
        }
        return known == null ? NONE : (ClassShape) known;
    }

    public static boolean has(Class<?> type) {
        return KNOWN.containsKey(type);
    }

    public static void refuse(Class<?> type, String reason) {
        KNOWN.put(type, reason);
    }

    public static void leaf(Class<?> type, Leaf<?> leaf) {
        KNOWN.put(type, new ClassShape("", "", leaf, null, null));
    }

    public static void record(Class<?> type, String name, String scope, Object[] components, ClassShape.Access access) {
        KNOWN.put(type, new ClassShape(name, scope, null, new ClassShape.Fields(list(components), access), null));
    }

    public static void union(Class<?> type, String name, String scope, Object[] variants) {
        KNOWN.put(type, new ClassShape(name, scope, null, null, list(variants)));
    }

    /* TeaVM's emitter has no constants of the type boolean. */
    public static Object component(String name, String key, Object type, int optional, int identifier, String where) {
        return new ClassShape.Component(name, key, (ClassShape.Use) type, optional != 0, identifier != 0, where);
    }

    public static Object use(@Nullable Class<?> raw, Object[] arguments, @Nullable String name, String scope,
            int nullable, String text) {
        return new ClassShape.Use(raw, list(arguments), name, scope, nullable != 0, text);
    }

    /** Returns the content of an {@code Optional}, and any other value itself. */
    public static @Nullable Object unwrap(@Nullable Object value) {
        return value instanceof Optional<?> optional ? optional.orElse(null) : value;
    }

    public static Object wrap(@Nullable Object value) {
        return Optional.ofNullable(value);
    }

    @SuppressWarnings("unchecked") // The generated code passes the right elements.
    private static <T> List<T> list(Object[] elements) {
        return (List<T>) Arrays.asList(elements);
    }
}
