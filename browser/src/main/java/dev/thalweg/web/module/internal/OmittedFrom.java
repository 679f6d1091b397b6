package dev.thalweg.web.module.internal;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** Marks a method that does nothing in one program, and returns null or false there. {@code tools/shrink} applies it. */
/*
 * TeaVM includes all exported methods of each class that reachable code names, even in an instanceof. And programs that other
 * projects compile with JsClient have the small data structures without registering them, so these must be the default.
 */
@Target(ElementType.METHOD)
public @interface OmittedFrom {
    /** The main class of the program. */
    Class<?> value();
}
