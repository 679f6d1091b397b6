/**
 * Applies edits of a rich text to the HTML from which it was imported, and keeps the markup that the schema lacks.
 * Start with {@link dev.thalweg.richtext.internal.markup.KeptMarkup}.
 *
 * <p>The <i>column</i> is that HTML, and the <i>export</i> is the standard HTML of the edited text. A <i>burst</i> is one
 * edit that a client has sent. This package gets the column, and the exports before and after a burst.
 *
 * <h2>Steps</h2>
 *
 * <p>In this example, the user has pressed Enter between two words:
 *
 * <pre>{@code
 * column  <p id=top class=lead>Quiet <b class=x>motor</b></p><!--more-->
 * export  <p>Quiet</p> <p><strong>motor</strong></p>
 * result  <p id=top class=lead>Quiet</p><p class="lead"><b class=x>motor</b></p><!--more-->
 * }</pre>
 *
 * <ol>
 * <li><b>Parse.</b> {@code ParsedHtml} reads the column and the export with the reader that imports texts, and notes which
 *     nodes each block comes from. Here, the column has one block, and the export two.
 * <li><b>Match.</b> {@code Matching} finds the blocks, words and characters that the burst has kept: all but the space.
 *     It keeps their order, so {@code Moves} first moves the elements whose content now stands elsewhere.
 * <li><b>Choose models.</b> {@code Models} makes the old paragraph the model of both new ones. The first is its heir, and
 *     keeps the id. The second repeats the attributes that {@code Safety} allows.
 * <li><b>Write.</b> {@code Rewrite} goes through the export's blocks. {@code BlockFrames} and {@code InlineFrames} choose the
 *     elements around each character, and {@code SkippedLeaves} adds what editors do not show, such as the comment.
 *     {@code Source} turns the tokens into HTML, and copies the spelling of those that come from the column.
 * <li><b>Verify.</b> The result is parsed again. It must consist of exactly the written tokens, and have the content of the
 *     export ({@code Equivalence}). Otherwise, the burst is refused. {@code TemplateTags} also compares the source of
 *     template tags, and {@code EscapedTags} and {@code TemplateSections} check them in the whole column.
 * </ol>
 *
 * <p>{@code Rewriter} runs these steps. They take time and memory for each character, so they usually get only the
 * {@code Excerpt} <b>near the edit</b>. {@code Boundaries} has the places at which the column and the export can both be
 * cut. If the result does not fit between the other pieces, the steps run again on the whole column, within the
 * {@code ColumnLimits}.
 *
 * <p>If a burst <b>brings back</b> what its user has removed, {@code Reversals} first reverts that removal in the column.
 * The steps then find the content with its markup. The restore of a version does the same for the removals of all users,
 * and so does typing in the place of a deleted element, whose words are then replaced.
 *
 * <h2>Terms</h2>
 *
 * <dl>
 * <dt>leaf
 * <dd>A piece of the HTML that is kept or deleted as a whole: a character, a run of white space, a picture, or a node that
 *     the reader skips, such as a comment or an icon.
 * <dt>unit
 * <dd>A character, a line break or an object that an editor shows, with its marks. Most units have a leaf.
 * <dt>token
 * <dd>A start tag, an end tag or a leaf, with its position in the source if it has one.
 * <dt>frame
 * <dd>An element of the result. It is one of the column or the export, with the name and the attributes to write.
 * <dt>model
 * <dd>The block or container of the column whose markup one of the export gets or repeats.
 * <dt>heir
 * <dd>The one block or container that gets the element of its model, with its id and handlers. All others get copies.
 * <dt>repair
 * <dd>An empty block that the reader adds because the schema requires it, such as a missing cell. It is not written.
 * </dl>
 *
 * <h2>Why the text does not store attributes</h2>
 *
 * <p>Clients write the text, so they could write any attribute, including a handler or a class that covers the page. Editors
 * also drop what their schema lacks, and each would need an extension. Markup that stays in the column needs no new format,
 * and other code can change it. The price is that an edit must be found by comparison, which tells equal blocks apart only
 * if it has the {@code DeletedBlocks}.
 */
@NullMarked
package dev.thalweg.richtext.internal.markup;

import org.jspecify.annotations.NullMarked;
