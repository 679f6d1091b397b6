/**
 * The blocks of a stored text, which all formats share, and what services use of this module. Start with
 * {@link dev.thalweg.richtext.internal.BlockReader}.
 */
@NullMarked
package dev.thalweg.richtext.internal;

import org.jspecify.annotations.NullMarked;
