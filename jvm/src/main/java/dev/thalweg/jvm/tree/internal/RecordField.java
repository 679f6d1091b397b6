package dev.thalweg.jvm.tree.internal;

import dev.thalweg.jvm.tree.StoredKey;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.RecordComponent;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a component of a record is stored.
 *
 * @param key      its name in the document
 * @param type     that of the stored value, which for an {@code Optional} is its content
 * @param optional whether the value may be absent
 */
public record RecordField(RecordComponent component, String key, AnnotatedType type, boolean optional) {
    static RecordField of(RecordComponent component) {
        StoredKey stored = component.getAnnotation(StoredKey.class);
        String key = stored == null ? component.getName() : stored.value();
        AnnotatedType type = component.getAnnotatedType();
        if (component.getType() == Optional.class && type instanceof AnnotatedParameterizedType optional) {
            return new RecordField(component, key, optional.getAnnotatedActualTypeArguments()[0], true);
        }
        return new RecordField(component, key, type, !component.getType().isPrimitive()
                && Stream.of(component, type, component.getAccessor()).anyMatch(RecordField::isNullable));
    }

    /** Returns whether there is an annotation named {@code Nullable}, of any library that keeps it at run time. */
    public static boolean isNullable(AnnotatedElement element) {
        return Stream.of(element.getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getSimpleName().equals("Nullable"));
    }

    /** Returns the names of the record and the component, for messages. */
    public String where() {
        return component.getDeclaringRecord().getName() + "." + component.getName();
    }
}
