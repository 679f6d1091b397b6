/**
 * The text panel: two replicas with an editor each, their transports and their history. {@code TextReplica} is the
 * model, which is tested on the JVM; {@link dev.thalweg.web.local.editor.Editors} creates the panel.
 * {@link dev.thalweg.web.local.editor.RichEditors} is the panel for rich text.
 */
@NullMarked
package dev.thalweg.web.local.editor;

import org.jspecify.annotations.NullMarked;
