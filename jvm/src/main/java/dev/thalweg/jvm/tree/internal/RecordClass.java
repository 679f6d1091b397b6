package dev.thalweg.jvm.tree.internal;

import dev.thalweg.jvm.tree.TypeName;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and creates the instances of a record or of a Kotlin data class by reflection. It need not be public.
 *
 * @param <R> the record
 */
public final class RecordClass<R> {
    private final List<RecordField> fields;
    private final Constructor<R> constructor;

    /**
     * Examines a record.
     *
     * @throws IllegalArgumentException if the class is no record, its module does not open it, or two components have
     *                                  the same key
     */
    public RecordClass(Class<R> type) {
        if (!isRecord(type)) {
            throw new IllegalArgumentException(type.getName() + " is not a record");
        }
        fields = type.isRecord() ? Stream.of(type.getRecordComponents()).map(RecordField::of).toList()
                : properties(type);
        List<Method> accessors = fields.stream().map(RecordField::accessor).toList();
        try {
            constructor = type.getDeclaredConstructor(
                    accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(type.getName() + " has no canonical constructor", e);
        }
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

    private static List<RecordField> properties(Class<?> type) {
        List<Method> accessors = KotlinProperties.accessors(type);
        List<KotlinProperties.Property> properties = KotlinProperties.read(type);
        if (properties.size() < accessors.size()) {
            throw new IllegalArgumentException(type.getName() + " is not a data class");
        }
        return IntStream.range(0, accessors.size()).mapToObj(i -> RecordField.of(properties.get(i), accessors.get(i)))
                .toList();
    }

    /** Returns whether a class is a record or a data class of Kotlin. */
    public static boolean isRecord(Class<?> type) {
        return type.isRecord() || KotlinProperties.isDataClass(type);
    }

    /** Returns whether a type is a sealed interface or a sealed abstract class, such as Kotlin's. */
    public static boolean isUnion(Class<?> type) {
        return type.isSealed() && Modifier.isAbstract(type.getModifiers()) && !type.isEnum();
    }

    /** Returns the subtypes of a sealed type that are not {@linkplain #isUnion unions} themselves, each once. */
    public static <T> Set<Class<? extends T>> implementations(Class<T> sealed) {
        Set<Class<? extends T>> found = new LinkedHashSet<>();
        for (Class<?> permitted : sealed.getPermittedSubclasses()) {
            if (isUnion(permitted)) {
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
            Object value = fields.get(component).accessor().invoke(instance);
            return value instanceof Optional<?> optional ? optional.orElse(null) : value;
        } catch (ReflectiveOperationException e) {
            throw unchecked(e);
        }
    }

    /** Returns a new instance from stored values, which it may change. Throws what the constructor throws. */
    public R create(@Nullable Object[] values) {
        for (int i = 0; i < values.length; i++) {
            if (fields.get(i).accessor().getReturnType() == Optional.class) {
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
