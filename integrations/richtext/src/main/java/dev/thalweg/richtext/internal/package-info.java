/** What services use of this module. Not API. Start with {@link dev.thalweg.richtext.internal.ChangesWriter}. */
@NullMarked
package dev.thalweg.richtext.internal;

import org.jspecify.annotations.NullMarked;
