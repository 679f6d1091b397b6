/**
 * The ES modules for JavaScript and TypeScript programs. {@link dev.thalweg.web.module.Module} lists the exports of the
 * client for service documents, {@code FullModule} adds the large data structures, and
 * {@link dev.thalweg.web.module.LocalModule} those for local-first documents.
 *
 * <p>Each {@code Js…} class wraps one class of {@code core}: it converts arguments and results with {@code Js}, and
 * contains no logic of its own. The exported members are documented in {@code module/*.d.ts} and must match them. TeaVM
 * compiles the names as they are here, so that renaming a member breaks programs.
 */
@NullMarked
package dev.thalweg.web.module.internal;

import org.jspecify.annotations.NullMarked;
