/**
 * What a document stores of Word files: their text, comments and pictures, and the files themselves.
 *
 * <p>{@code Settings} and {@code ServiceCalls} give access to the document. A file enters it as {@code Uploads},
 * {@code NewText} and {@code NewThreads}. No sent file has {@code ConflictNotes} and {@code InternalComments}.
 * {@code StoredFiles} keeps the files of a negotiation, whereas {@code Exports} makes other files again from the
 * history. The entry of a file has its {@code ChangeOwners} and {@code LayoutDifferences}, as {@code Ranges}.
 * {@code SharedIds} gives a file that is read again the ids of the document.
 */
@NullMarked
package dev.thalweg.richtext.word.internal.store;

import org.jspecify.annotations.NullMarked;
