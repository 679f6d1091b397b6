/**
 * Applies edits of a rich text to the HTML from which it was imported, and keeps the markup that the schema lacks. Not API.
 * Start with {@link dev.thalweg.richtext.internal.markup.KeptMarkup}.
 *
 * <p>The <i>column</i> is that HTML, and the <i>export</i> is the standard HTML of the edited text.
 */
@NullMarked
package dev.thalweg.richtext.internal.markup;

import org.jspecify.annotations.NullMarked;
