/**
 * Checks the words of a redline and of a merged answer, and lists the changes of a file. It uses none of
 * the code that matches texts for these calls, so that a fault there cannot hide itself.
 *
 * <p>{@code PlainFile} and {@code PlainText} read a file and a document as a list of {@code Span}s, and {@code Names}
 * tells their clauses. A {@code Wording} is what remains of them after some decisions, and two of these differ in
 * {@code Difference}s. {@code RedlineCheck} and {@code AnswerCheck} report those that nothing explains.
 * {@code ChangeList} makes the list for a user, with the {@code UntrackedFormats}.
 */
@NullMarked
package dev.thalweg.richtext.word.internal.check;

import org.jspecify.annotations.NullMarked;
