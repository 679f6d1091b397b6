/** What TeaVM does for each program that has this jar on its class path. */
@NullMarked
package dev.thalweg.web.internal.compiler;

import org.jspecify.annotations.NullMarked;
