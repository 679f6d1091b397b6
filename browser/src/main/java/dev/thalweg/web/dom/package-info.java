/**
 * {@link dev.thalweg.web.dom.El} is a small DOM wrapper for views that render their whole state after each change.
 * {@link dev.thalweg.web.dom.TextBinding} binds a text area or an input to a collaborative text.
 */
@NullMarked
package dev.thalweg.web.dom;

import org.jspecify.annotations.NullMarked;
