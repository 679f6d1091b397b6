/** Restores an earlier version of a form, as far as the tables permit. Start with {@code LinkRestore}. */
/*
 * A restore recognizes what must stay as follows:
 *
 * - The options of the link and the mapping of the entity tell which columns, texts and lists no user can change, and
 *   the options which lists have no stored order. Such an order is not named as an omission.
 * - The stored schema, the parts and the marks of the version tell what was not linked.
 * - The present record tells which fields it has lost, and which are required. The document keeps the present value of
 *   a lost field. An optional nested record is still emptied as a whole, unless another of its fields stays.
 * - A value has another type if its component cannot read it. So a String can get an earlier BigDecimal, which is also
 *   stored as a string. A number or a day is also read in a wider type if each refresh that has changed its type has
 *   left it equal.
 * - All fields of a row, and its parent, stay if a changeable field had a value of another type that differs from the
 *   present one. Numbers are compared as numbers, also in strings, and a day equals its midnight. The children and
 *   texts of the row are still restored.
 * - The mark of a text tells its format. Without marks, its content tells: a text that is HTML today was plain if it
 *   had no markers, and had end tags as characters that it lacks today. A plain text was HTML if it has no markers
 *   today, and either had some, or had no end tags and today begins with the tag of a block.
 */
@NullMarked
package dev.thalweg.spring.internal.rows.restore;

import org.jspecify.annotations.NullMarked;
