package dev.thalweg.jvm.tree;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the node type of a record, or of a {@code List} or {@code Map} where it is used. Without it, a record has its
 * simple name, and a collection is named after its contents. In a JSON value, the name tells the records of a sealed
 * interface apart.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE_USE, ElementType.TYPE})
public @interface TypeName {
    /** Returns the name without the scope. */
    String value();

    /** Returns the scope of this type and of the types in it, or an empty string for that of the enclosing type. */
    String scope() default "";
}
