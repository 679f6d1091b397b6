/** The JSON of signed entries, and tables whose events are signed. */
@NullMarked
package dev.thalweg.byzantine.internal;

import org.jspecify.annotations.NullMarked;
