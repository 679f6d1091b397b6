/**
 * Imports and exports Word files, and merges the changes of reviewers. Start with
 * {@link dev.thalweg.richtext.word.WordFiles}.
 *
 * <h2>Reading a file</h2>
 *
 * <p>Each entry names what a file has, and what the text gets for it.
 *
 * <dl>
 * <dt>the styles Heading 1 to 9, Title and Subtitle, and those based on them
 * <dd>headings, down to level 6. A clause that has such a style but looks like ordinary text stays a paragraph
 * <dt>a hidden paragraph mark, as after a run-in heading
 * <dd>one paragraph for the two
 * <dt>the styles Quote, Source Code, Verbatim Char and Horizontal Line
 * <dd>quotes, code blocks, code and rules
 * <dt>bold, italic, underline, strikethrough, raised and lowered text, highlights, colours, fonts and sizes
 * <dd>marks, where they differ from ordinary text, or from the style of a heading, quote or link
 * <dt>alignment, indentation, direction
 * <dd>attributes of the block
 * <dt>numbers and bullets
 * <dd>lists. The bullets ☐ and ☒ make tasks
 * <dt>tables, also with merged cells
 * <dd>tables. Repeated rows and the style Table Heading make header cells
 * <dt>tracked insertions, deletions, moves and formats, also of paragraph marks and rows
 * <dd>one suggestion for the adjacent changes of an author, and one for a move
 * <dt>comments, replies and their resolution
 * <dd>threads. A comment on a point gets the nearest word
 * </dl>
 *
 * <p>With {@code withOriginals}, all numbered paragraphs except those with bullets become clauses, and fields that show
 * their numbers become references. Footnotes and endnotes become notes. An export writes all three as Word's own.
 *
 * <p>Without that option, they are read as follows:
 *
 * <ul>
 * <li>A list keeps the kind of its numbers, but not their punctuation: "(a)" becomes "a.".
 * <li>The numbers of headings, and labels such as 4.1, become text and do not renumber themselves. The suggestion for a
 *     tracked clause also changes the numbers after it.
 * <li>A note becomes a raised label, and text at the end of the document. An export has it as such text. A reviewer's
 *     new note gets the next free label.
 * </ul>
 *
 * <p>Word stores local times without a zone. They are read as UTC, unless a change also has its time in UTC. Names are
 * cut to 200 characters.
 *
 * <p>Google Docs and LibreOffice 7.4 do not always save which comment a reply answers. In a file without any replies, a
 * comment at the place of another one therefore joins its thread.
 *
 * <h2>Reviews</h2>
 *
 * <p>A review compares the upload with the file from which it was made, and then moves the differences past the later
 * edits of the text.
 *
 * <p>These cases have special results:
 *
 * <dl>
 * <dt>a change is not tracked
 * <dd>a suggestion of the sender
 * <dt>two changes are adjacent, with {@code withOriginals}
 * <dd>one suggestion with the author of its tracked part, unless two named people have made them
 * <dt>other users have changed or deleted the same words, or suggested that
 * <dd>a suggestion and a conflict. Words whose paragraph is gone form a new paragraph
 * <dt>other users have replaced exactly the same words
 * <dd>a conflict, and a suggestion that replaces their words
 * <dt>the words were deleted and brought back, or their paragraph was moved
 * <dd>an ordinary suggestion. A moved paragraph must be unchanged, unique, and about 20 characters or longer
 * <dt>other users have typed in a paragraph or cell that the file deletes
 * <dd>it stays with their words, and there is a conflict. A clause in which they have only suggested words is struck
 *     with its number and these words
 * <dt>new words would end up in another cell, or our side has since suggested another change of the same format
 * <dd>a conflict without a suggestion
 * <dt>a paragraph of a redline is deleted with our changes in it
 * <dd>one suggestion. Accepting it also ends ours
 * <dt>a received file changes a format or a level that has a pending suggestion
 * <dd>a suggestion that replaces the pending one if that is theirs. If it is ours, only an omission of the kind
 *     {@code decision}
 * <dt>two received files replace the same words
 * <dd>the later replacement is a counter-offer
 * <dt>two files of one sender replace the same words without tracking
 * <dd>a conflict. The later suggestion has the author "Another reviewer", so that either can be accepted
 * <dt>a table of contents is updated
 * <dd>a suggestion, since the table is ordinary text
 * <dt>a reply belongs to a deleted thread
 * <dd>a new thread
 * </dl>
 *
 * <p>If a reviewer has altered a change in a later version of their file, it causes a new suggestion and a conflict. If
 * the change is tracked and deletes the same words, the earlier suggestion of its author is declined. If the imported
 * file itself is reviewed with the point of an export, its changes are suggested again only if they were declined
 * before that export.
 *
 * <p>If the other side has ignored a redline and edited their own file, the review finds their changes since that file,
 * and no decisions. If the upload is closer to an earlier download than to the last redline, omissions of the kind
 * {@code difference} have what that redline has changed since.
 *
 * <h2>Redlines</h2>
 *
 * <p>Pending suggestions keep their bounds. Direct edits replace whole words and numbers, and become one change if only
 * a few characters separate them.
 *
 * <p>Each entry names an edit of the text, and what the redline has for it.
 *
 * <dl>
 * <dt>new words
 * <dd>an insertion with the properties of the neighbouring run, such as its language and small capitals
 * <dt>marks
 * <dd>a tracked format that alters only these properties
 * <dt>a new paragraph or clause, or another level, list or heading
 * <dd>the properties of the nearest paragraph of that kind. If the file has none, it gets a style or a list for it
 * <dt>a split or a join
 * <dd>a tracked paragraph mark
 * <dt>a deleted paragraph
 * <dd>a deletion, with its notes and hidden words. Page breaks and objects that the text does not show stay
 * <dt>a moved paragraph
 * <dd>a deletion and an insertion. Fields other than references become text
 * <dt>an edit inside a field, such as a date
 * <dd>a deletion of the whole field, and its new words as text
 * <dt>merged or split cells
 * <dd>a replacement of the rows
 * <dt>a new or changed link
 * <dd>an inserted {@code HYPERLINK} field, and a deletion of the old link
 * <dt>a reference whose label has changed
 * <dd>a tracked replacement of its shown text. The field stays
 * <dt>a new reference
 * <dd>an inserted field. If its target has no bookmark, it gets one, which Word cannot track
 * <dt>a new or deleted note
 * <dd>a tracked note. All notes get new ids
 * <dt>a new row
 * <dd>a tracked row that looks like its neighbour
 * <dt>a new or deleted column
 * <dd>a new table whose columns keep their proportions. For a suggested column, it has the name of that author, except
 *     in cells that we have edited
 * <dt>a new, resized or described picture
 * <dd>an inserted picture in the line of text, and a deletion of the old picture
 * <dt>threads, replies and resolutions
 * <dd>comments. Those of the base stay only while their threads exist
 * <dt>a revised or withdrawn change of an earlier redline
 * <dd>only its new state. A row, a note or a field whose deletion is withdrawn is inserted again
 * </dl>
 *
 * <p>An edit inside a content control ends its state as a placeholder. New words do not get the style
 * {@code Placeholder Text}, and the text does not show the grey of that style. A colour that the placeholder has
 * without this style stays.
 *
 * <p>Word joins adjacent tables, and cannot end a file with a table. A redline puts an empty paragraph in both places.
 * An empty paragraph can also remain where the last one of a content control is deleted or joined. LibreOffice 7.4 does
 * not restore the level of a clause when that change is rejected.
 *
 * <h2>Changes of the other side</h2>
 *
 * <p>A tracked change of theirs stays as it is while it is pending, or if it concerns what the text lacks, such as a
 * footer. An accepted one is not tracked in later redlines. Deleting words that they have struck accepts that deletion.
 * A declined insertion gets our deletion inside it, and a declined deletion is followed by our insertion of the same
 * words. A declined format gets our tracked format, whose rejection gives theirs.
 *
 * <p>Words that we type into their suggestion get its tag. A redline finds their authors in the history, and tracks
 * them as ours. It treats a tracked change of theirs as follows in special cases:
 *
 * <ul>
 * <li>An accepted counter-offer to our replacement is not tracked, and neither is our replacement.
 * <li>An accepted change stays tracked if it lies inside our open insertion, replaces our open deletion, or needs a
 *     space that we have inserted, until they decide on ours. Otherwise, rejecting all changes would give words that
 *     neither side has proposed.
 * <li>A replacement whose old words we have all deleted directly stays tracked, unless we accept its new words.
 * <li>The deletion or join of a paragraph to which we add words or a paragraph is unchanged, and is followed by our
 *     paragraph mark where the text keeps a break. Our words in a struck clause have no number.
 * <li>A format that we have declined or changed again becomes our tracked format, because Word keeps only one for a run
 *     or a paragraph.
 * <li>An insertion of words that we have sent without tracking, as after a comparison with an older version, is
 *     unchanged. It adds no suggestion, since the text already has these words.
 * </ul>
 *
 * <h2>Checks</h2>
 *
 * <p>{@code redline}, {@code preview}, {@code cleanCopy} and {@code receive} read their files a second time, and report
 * each violation of these conditions as an omission of the kind {@code difference}, which quotes up to 2,000
 * characters. The first three calls check that:
 *
 * <ul>
 * <li>accepting all changes gives the text with its suggestions accepted;
 * <li>rejecting all changes gives the same as in the base, apart from changes of theirs that we have accepted;
 * <li>no two suggestions form one number, or replace the same words side by side, and no direct edit of struck words
 *     joins their replacement;
 * <li>words have a name of the other side only if the base or a suggestion of theirs has them.
 * </ul>
 *
 * <p>{@code receive} checks that:
 *
 * <ul>
 * <li>with their decisions applied and all suggestions accepted, the text has each of their changes, unless a received
 *     answer to the same file already had it;
 * <li>applying their decisions adds no word that their file lacks, and removes none that it has;
 * <li>the text has each level of a clause that they have changed.
 * </ul>
 *
 * <p>All four check that a reference shows the number of its target. {@code receive} checks the references that they
 * have changed, a redline those with a tracked change, and {@code cleanCopy} all.
 *
 * <h2>Results that can surprise users</h2>
 *
 * <ul>
 * <li>A Word file can change a part of a word that others have replaced. Its review reports a conflict, and suggests
 *     adding the file's letters to the new word.
 * <li>The same change in two Word files can become one suggestion of the first reviewer, without a conflict. Declining
 *     it declines it for both.
 * </ul>
 */
/*
 * WordFiles calls FileImport for the first file, and Negotiation for later ones if originals are kept. The packages
 * below internal do the work. Each uses only those before it, and the records of the results: ooxml, read, write,
 * store, review, patch, redline and check.
 */
@NullMarked
package dev.thalweg.richtext.word;

import org.jspecify.annotations.NullMarked;
