package dev.thalweg.spring.internal.rows.jpa;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** Reads and sets the attributes of entities and embeddables, which must not be proxies. */
final class Attributes {
    private Attributes() {}

    /** Prefers the field, because a getter may return a copy of a collection. */
    static @Nullable Object get(Object owner, String name) {
        return ReflectionUtils.findField(owner.getClass(), name) == null
                ? PropertyAccessorFactory.forBeanPropertyAccess(owner).getPropertyValue(name)
                : ReflectionUtils.getField(field(owner, name), owner);
    }

    /**
     * Sets values by their paths, and creates missing embeddables.
     *
     * @return the owner, or a new instance if it was null or is a record
     */
    static Object set(Class<?> type, @Nullable Object owner, Map<String, @Nullable Object> values) {
        Map<String, @Nullable Object> own = new LinkedHashMap<>();
        Map<String, Map<String, @Nullable Object>> nested = new LinkedHashMap<>();
        values.forEach((path, value) -> {
            String[] names = path.split("\\.", 2);
            (names.length == 1 ? own : nested.computeIfAbsent(names[0], name -> new LinkedHashMap<>()))
                    .put(names[names.length - 1], value);
        });
        for (Map.Entry<String, Map<String, @Nullable Object>> inner : nested.entrySet()) {
            String name = inner.getKey();
            own.put(name, set(typeOf(type, name), owner == null ? null : get(owner, name), inner.getValue()));
        }
        if (type.isRecord()) {
            return BeanUtils.instantiateClass(BeanUtils.getResolvableConstructor(type),
                    Stream.of(type.getRecordComponents()).map(RecordComponent::getName)
                            .map(name -> owner == null || own.containsKey(name) ? own.get(name) : get(owner, name))
                            .toArray());
        }
        Object target = owner == null ? BeanUtils.instantiateClass(type) : owner;
        own.forEach((name, value) -> set(target, name, value));
        return target;
    }

    /** Prefers the setter, which may check the value or maintain other attributes. */
    static void set(Object owner, String name, @Nullable Object value) {
        Class<?> type = typeOf(owner.getClass(), name);
        // An enhanced entity does not notice that its field is set by reflection.
        for (String method : List.of("set" + StringUtils.capitalize(name), "$$_hibernate_write_" + name)) {
            Method setter = ReflectionUtils.findMethod(owner.getClass(), method, type);
            if (setter != null) {
                ReflectionUtils.makeAccessible(setter);
                ReflectionUtils.invokeMethod(setter, owner, value);
                return;
            }
        }
        ReflectionUtils.setField(field(owner, name), owner, value);
    }

    static boolean exists(Class<?> owner, String name) {
        return ReflectionUtils.findField(owner, name) != null || BeanUtils.getPropertyDescriptor(owner, name) != null;
    }

    static Class<?> typeOf(Class<?> owner, String name) {
        Field field = ReflectionUtils.findField(owner, name);
        return field == null ? BeanUtils.findPropertyType(name, owner) : field.getType();
    }

    private static Field field(Object owner, String name) {
        Field field = Objects.requireNonNull(ReflectionUtils.findField(owner.getClass(), name), name);
        ReflectionUtils.makeAccessible(field);
        return field;
    }
}
