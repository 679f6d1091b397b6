/** What runs inside TeaVM while it compiles a page. Read {@link dev.thalweg.teavm.internal.compiler.PagePlugin} first. */
@NullMarked
package dev.thalweg.teavm.internal.compiler;

import org.jspecify.annotations.NullMarked;
