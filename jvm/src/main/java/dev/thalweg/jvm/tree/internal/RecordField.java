package dev.thalweg.jvm.tree.internal;

import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.StoredKey;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a component of a record, or a property of a Kotlin data class, is stored.
 *
 * @param name       that in the source
 * @param key        its name in the document
 * @param type       that of the stored value, which for an {@code Optional} is its content
 * @param optional   whether the value may be absent
 * @param identifier whether it has the annotation {@link Identifier}
 */
public record RecordField(String name, Method accessor, String key, AnnotatedType type, boolean optional,
        boolean identifier) {
    static RecordField of(RecordComponent component) {
        AnnotatedType type = component.getAnnotatedType();
        boolean nullable = Stream.of(component, type, component.getAccessor()).anyMatch(RecordField::isNullable);
        // Kotlin puts the annotations of a record on its fields.
        boolean annotated = component.isAnnotationPresent(Identifier.class)
                || component.isAnnotationPresent(StoredKey.class);
        return of(component.getName(), component.getAccessor(), type, nullable,
                annotated ? component : field(component.getDeclaringRecord(), component.getName()));
    }

    static RecordField of(KotlinProperties.Property property, Method accessor) {
        return of(property.name(), accessor, accessor.getAnnotatedReturnType(), property.nullable(),
                field(accessor.getDeclaringClass(), property.name()));
    }

    private static RecordField of(String name, Method accessor, AnnotatedType type, boolean nullable,
            AnnotatedElement annotations) {
        StoredKey stored = annotations.getAnnotation(StoredKey.class);
        String key = stored == null ? name : stored.value();
        boolean identifier = annotations.isAnnotationPresent(Identifier.class);
        if (accessor.getReturnType() == Optional.class && type instanceof AnnotatedParameterizedType optional) {
            return new RecordField(name, accessor, key, optional.getAnnotatedActualTypeArguments()[0], true,
                    identifier);
        }
        return new RecordField(name, accessor, key, type, nullable && !accessor.getReturnType().isPrimitive(),
                identifier);
    }

    private static Field field(Class<?> owner, String name) {
        try {
            return owner.getDeclaredField(name);
        } catch (NoSuchFieldException e) {
            throw new IllegalArgumentException(owner.getName() + " has no field " + name, e);
        }
    }

    /** Returns whether there is an annotation named {@code Nullable}, of any library that keeps it at run time. */
    public static boolean isNullable(AnnotatedElement element) {
        return Stream.of(element.getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getSimpleName().equals("Nullable"));
    }

    /** Returns the names of the record and the component, for messages. */
    public String where() {
        return accessor.getDeclaringClass().getName() + "." + name;
    }
}
