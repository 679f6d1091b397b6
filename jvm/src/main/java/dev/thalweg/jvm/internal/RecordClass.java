package dev.thalweg.jvm.internal;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and creates the instances of a record by reflection. The record need not be public.
 *
 * @param <R> the record
 */
public final class RecordClass<R> {
    private final List<RecordComponent> components;
    private final List<Method> accessors = new ArrayList<>();
    private final Constructor<R> constructor;

    /**
     * Examines a record.
     *
     * @throws IllegalArgumentException if the class is no record, or its module does not open it
     */
    public RecordClass(Class<R> type) {
        if (!type.isRecord()) {
            throw new IllegalArgumentException(type.getName() + " is not a record");
        }
        components = List.of(type.getRecordComponents());
        try {
            constructor = type.getDeclaredConstructor(
                    components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(type.getName() + " has no canonical constructor", e);
        }
        components.forEach(component -> accessors.add(component.getAccessor()));
        if (!constructor.trySetAccessible() || !accessors.stream().allMatch(Method::trySetAccessible)) {
            throw new IllegalArgumentException("the module of " + type.getName() + " must open its package to Thalweg");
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

    /** Returns whether a component has an annotation named {@code Nullable}, of any library that keeps it at run time. */
    public static boolean isNullable(RecordComponent component) {
        return Stream.<AnnotatedElement>of(component, component.getAnnotatedType(), component.getAccessor())
                .flatMap(element -> Stream.of(element.getAnnotations()))
                .anyMatch(annotation -> annotation.annotationType().getSimpleName().equals("Nullable"));
    }

    /** Returns the components in the order of their declaration. */
    public List<RecordComponent> components() {
        return components;
    }

    /** Returns a component of an instance. */
    public @Nullable Object get(R instance, int component) {
        try {
            return accessors.get(component).invoke(instance);
        } catch (ReflectiveOperationException e) {
            throw unchecked(e);
        }
    }

    /** Returns a new instance. Throws what the constructor throws. */
    public R create(@Nullable Object[] values) {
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
