package dev.thalweg.jvm.tree.internal;

import dev.thalweg.jvm.tree.TypeName;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and creates the instances of a record by reflection. The record need not be public.
 *
 * @param <R> the record
 */
public final class RecordClass<R> {
    private final List<RecordField> fields;
    private final List<Method> accessors = new ArrayList<>();
    private final Constructor<R> constructor;

    /**
     * Examines a record.
     *
     * @throws IllegalArgumentException if the class is no record, its module does not open it, or two components have
     *                                  the same key
     */
    public RecordClass(Class<R> type) {
        if (!type.isRecord()) {
            throw new IllegalArgumentException(type.getName() + " is not a record");
        }
        List<RecordComponent> components = List.of(type.getRecordComponents());
        fields = components.stream().map(RecordField::of).toList();
        try {
            constructor = type.getDeclaredConstructor(
                    components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(type.getName() + " has no canonical constructor", e);
        }
        components.forEach(component -> accessors.add(component.getAccessor()));
        if (!constructor.trySetAccessible() || !accessors.stream().allMatch(Method::trySetAccessible)) {
            throw new IllegalArgumentException(type.getName() + " is not accessible: add \"opens "
                    + type.getPackageName() + " to dev.thalweg.jvm;\" to " + type.getModule());
        }
        Set<String> keys = new HashSet<>();
        for (RecordField field : fields) {
            if (!keys.add(field.key())) {
                throw new IllegalArgumentException(
                        field.where() + " has the key \"" + field.key() + "\" of another component");
            }
        }
    }

    /** Returns the subtypes of a sealed type that are not sealed interfaces themselves, each once. */
    public static <T> Set<Class<? extends T>> implementations(Class<T> sealed) {
        Set<Class<? extends T>> found = new LinkedHashSet<>();
        for (Class<?> permitted : sealed.getPermittedSubclasses()) {
            if (permitted.isInterface() && permitted.isSealed()) {
                found.addAll(implementations(permitted.asSubclass(sealed)));
            } else {
                found.add(permitted.asSubclass(sealed));
            }
        }
        return found;
    }

    /** Returns the name under which instances of a record are stored. */
    public static String storedName(Class<?> record) {
        TypeName name = record.getAnnotation(TypeName.class);
        return name == null ? record.getSimpleName() : name.value();
    }

    /** Returns the components in the order of their declaration. */
    public List<RecordField> fields() {
        return fields;
    }

    /** Returns the stored value of a component: the content of an {@code Optional}, and null if there is none. */
    public @Nullable Object get(R instance, int component) {
        try {
            Object value = accessors.get(component).invoke(instance);
            return value instanceof Optional<?> optional ? optional.orElse(null) : value;
        } catch (ReflectiveOperationException e) {
            throw unchecked(e);
        }
    }

    /** Returns a new instance from stored values, which it may change. Throws what the constructor throws. */
    public R create(@Nullable Object[] values) {
        for (int i = 0; i < values.length; i++) {
            if (fields.get(i).component().getType() == Optional.class) {
                values[i] = Optional.ofNullable(values[i]);
            }
        }
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw unchecked(e);
        }
    }

    private static RuntimeException unchecked(ReflectiveOperationException failure) {
        Throwable cause = failure instanceof InvocationTargetException ? failure.getCause() : failure;
        if (cause instanceof Error error) {
            throw error;
        }
        return cause instanceof RuntimeException thrown ? thrown : new IllegalStateException(cause);
    }
}
