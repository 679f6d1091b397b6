/** Converts values, errors, promises and listeners between JavaScript and Java. Start with {@code Js}. */
@NullMarked
package dev.thalweg.web.module.internal.js;

import org.jspecify.annotations.NullMarked;
