/** Writes the differences between two texts into the XML of a Word file, as tracked changes. It is no API. */
@NullMarked
package dev.thalweg.richtext.word.internal.patch;

import org.jspecify.annotations.NullMarked;
