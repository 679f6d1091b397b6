/** The JavaScript classes of the data structures, apart from trees. Start with {@code JsChannel}. */
@NullMarked
package dev.thalweg.web.module.internal.dds;

import org.jspecify.annotations.NullMarked;
