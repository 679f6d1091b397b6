/** The JavaScript classes of local-first documents. Start with {@code JsSession}. */
@NullMarked
package dev.thalweg.web.module.internal.local;

import org.jspecify.annotations.NullMarked;
