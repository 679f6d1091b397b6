package dev.thalweg.richtext;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Author;
import dev.thalweg.text.CollaborativeText;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Makes, lists, accepts and declines suggestions: changes of a rich text that wait for the decision of an editor. This
 * class needs {@code thalweg-jvm}.
 *
 * <p>The <em>base</em> is the text without its pending suggestions. {@link RichTexts} reads and writes the base, whereas
 * the methods of {@link SharedString} also return the suggested insertions.
 *
 * <p>Call these methods on the thread of the document. Their time grows with the length of the whole text.
 *
 * <h2>Results that can surprise users</h2>
 *
 * <ul>
 * <li>The clipboard has a text as if its suggestions were accepted. Cut text keeps its suggestions only when it is
 *     pasted for the first time, and in the same tab. In another tab or after a reload, it lacks the words that were
 *     suggested for deletion.
 * <li>Text that is put into a suggested insertion is declined with it. That includes copied text, even if its original
 *     has been deleted since, and a URL that a user cuts and pastes there as a hyperlink.
 * <li>Accepting a suggestion applies exactly that suggestion, even if the text has changed since. If your backend
 *     directly replaces words that a pending suggestion also replaces, accepting the suggestion joins both, as in "2030
 *     days". A redline reports that as a {@code difference}, but can have some of your letters in the other side's
 *     name. So make a counter-offer with {@code Suggestions.by}, or decide first.
 * </ul>
 */
public final class Suggestions {
    private Suggestions() {}

    /**
     * Returns a view of a text that stores edits as suggestions, one for each changed stretch. Pass it to the methods of
     * {@link RichTexts} and {@link RichTextFormat}. All that one {@link MarkdownAppender} writes is one suggestion.
     *
     * <p>The view shows the base together with what has been suggested through this view. A change that the author has
     * already suggested is not stored again. A change replaces an earlier suggestion of the author if it deletes or
     * formats the same characters, or inserts mostly the same words at the same place. The view does not support
     * {@code subscribe}; listen to the string instead.
     *
     * <p>Replacing words that a pending suggestion from a Word file also replaces makes a counter-offer, since accepting
     * both would join the two. The view then shows that suggestion, too.
     *
     * <p>These changes are one stretch:
     *
     * <ul>
     * <li>adjacent changes, and insertions or deletions that only spaces and digits separate, or text without a space
     *     in a script that has spaces;
     * <li>the cells of an inserted or deleted column;
     * <li>consecutive blocks that move into other containers, as when paragraphs become a list.
     * </ul>
     *
     * <p>A moved block is two suggestions: a deletion and an insertion. Two insertions have mostly the same words if
     * more than half of the words of the shorter one are in the other.
     *
     * @param author the user of the client's token
     * @throws IllegalArgumentException if the id of the author is empty
     */
    public static CollaborativeText by(Author author, SharedString text) {
        if (author.id().isEmpty()) {
            throw new IllegalArgumentException("the author of a suggestion must have an id, but it was empty");
        }
        return new SuggestingText(author, text);
    }

    /**
     * Returns a read-only view of a text as if all its suggestions were accepted. Export it with {@link RichTexts} or
     * {@link RichTextFormat}. It does not support {@code subscribe}.
     */
    public static CollaborativeText accepted(SharedString text) {
        return new AcceptedText(text.collaborative());
    }

    /** Returns the pending suggestions in the order of the text. */
    public static List<Suggestion> list(SharedString text) {
        return ListedSuggestion.list(text.collaborative().contents());
    }

    /**
     * Makes suggestions part of the base, as one edit. If another user has decided on one of them concurrently, the
     * service rejects that edit where it could otherwise lose text.
     *
     * <p>A counter-offer changes what another suggestion inserts. Accepting it also accepts that suggestion,
     * unlike {@link #acceptAlone}.
     *
     * @param ids those that are not pending are skipped
     * @return how many of them were pending
     * @throws IllegalStateException if the text is read-only
     */
    public static int accept(SharedString text, Collection<String> ids) {
        return Decision.ACCEPT.apply(text, Set.copyOf(ids));
    }

    /** The same as {@link #accept(SharedString, Collection)}. */
    public static int accept(SharedString text, String... ids) {
        return accept(text, List.of(ids));
    }

    /**
     * Removes suggestions and leaves the base as it is. If a replacement has a counter-offer, that takes over its changes,
     * unless the client may only suggest. Otherwise like {@link #accept(SharedString, Collection)}.
     */
    public static int decline(SharedString text, Collection<String> ids) {
        return Decision.DECLINE.apply(text, Set.copyOf(ids));
    }

    /** The same as {@link #decline(SharedString, Collection)}. */
    public static int decline(SharedString text, String... ids) {
        return decline(text, List.of(ids));
    }

    /**
     * Accepts suggestions, and leaves those pending whose insertions they change. The accepted words stay in the base
     * if these are declined later. Otherwise like {@link #accept(SharedString, Collection)}.
     */
    public static int acceptAlone(SharedString text, Collection<String> ids) {
        return Decision.ACCEPT.applyAlone(text, Set.copyOf(ids));
    }

    /**
     * Declines suggestions without passing their changes to counter-offers. Otherwise like
     * {@link #decline(SharedString, Collection)}.
     */
    public static int declineAlone(SharedString text, Collection<String> ids) {
        return Decision.DECLINE.applyAlone(text, Set.copyOf(ids));
    }

    /**
     * Returns the text with its pending suggestions as an HTML fragment, with the elements and attributes of
     * {@link RichTextChanges#toHtml}. These elements also have the id of their suggestion as {@code data-suggestion}.
     */
    public static String toHtml(SharedString text) {
        return RichTextChanges.write(PendingSuggestions.tracked(text.collaborative().contents()));
    }
}
