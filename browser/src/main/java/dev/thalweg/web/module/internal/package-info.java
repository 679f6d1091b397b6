/**
 * The JavaScript classes of the ES modules. Start with {@code JsClient} and {@code JsContainer}.
 *
 * <p>Each {@code Js…} class wraps one class of {@code core}: it converts arguments and results with {@code Js}, and
 * contains no logic of its own. The exported members are documented in {@code module/*.d.ts} and must match them. TeaVM
 * compiles the names as they are here, so that renaming a member breaks programs.
 */
@NullMarked
package dev.thalweg.web.module.internal;

import org.jspecify.annotations.NullMarked;
