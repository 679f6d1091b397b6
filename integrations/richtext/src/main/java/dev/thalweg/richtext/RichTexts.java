package dev.thalweg.richtext;

import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.CollaborativeText;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads and writes the rich text that the bindings for Tiptap, ProseMirror and Quill store.
 *
 * <p>Call these methods on the thread of the document: with a JVM client, inside {@code read} or {@code edit}. Their
 * results are immutable and can be used anywhere, and their time grows with the length of the whole text. Only
 * {@link #append}, for Markdown that arrives in chunks, differs in both.
 *
 * <p>They read and write the text without its pending {@link Suggestions}. A suggestion is lost only where an edit deletes
 * the characters or sets the attribute that it would change; suggested insertions always stay.
 *
 * <p>The methods that set a text write only differences, as one change, so that what others type meanwhile is kept.
 * They also keep what the format cannot express, unless its block is deleted. They throw an
 * {@link IllegalArgumentException} and change nothing if the input has more than 1,000,000 characters, 100,000 blocks,
 * 64 levels of containers or 256 levels of HTML elements, and an {@link IllegalStateException} if the text is read-only.
 * Embedded images have a limit of their own. A heap below 1 GB can lower the number of blocks, and a larger
 * text raises the limits to twice its size.
 *
 * <p>They also throw an {@link IllegalArgumentException} and change nothing if the text would lack an image of the input,
 * such as one with a {@code cid:} URL, or words that it shows, such as a margin comment. They log a warning if they leave
 * out anything else. {@link RichTextFormat} accepts all of that and returns it, reads and writes ProseMirror's JSON, and can
 * allow further URL schemes.
 *
 * <p>Setting a text compares blocks, then words. Unchanged words stay in place with their cursors, even if their block
 * is split, joined, indented or given another type.
 */
public final class RichTexts {
    private RichTexts() {}

    /**
     * Returns the tree of blocks, whose root has the type {@code doc}. Every text has one, even a plain text.
     *
     * <p>The tree is what an editor with the standard schema shows. So it hides other marks beside {@code code}, which
     * exports include.
     */
    public static RichTextNode read(CollaborativeText text) {
        return TreeWriter.write(BlockReader.read(Schema.STANDARD, text.contents()));
    }

    /**
     * Returns the text without formatting, for example for searching. {@code \n} separates blocks and lines. A mention
     * is its label after {@code @}, and an image is its alternative text. A raised number after another follows
     * {@code ^}, and a lowered one {@code _}. Clauses and references have their numbers, and notes theirs in brackets.
     * A formula is its LaTeX.
     */
    public static String toPlainText(CollaborativeText text) {
        return BlockReader.read(Schema.STANDARD, text.contents()).stream().filter(block -> !block.isOrphan())
                .map(Block::plainText).collect(Collectors.joining("\n"));
    }

    /**
     * Returns an HTML fragment. All text is escaped, and only links and images with safe URLs are included.
     *
     * <p>Videos and audio are written as their URL, without a frame. The {@code target}, {@code rel} and {@code class}
     * of a link are written as {@code data-} attributes, which have no effect in a browser.
     */
    public static String toHtml(CollaborativeText text) {
        return RichTextFormat.HTML.export(text);
    }

    /**
     * Returns CommonMark with GitHub's tables, task lists and strikethrough. What that syntax cannot represent, such as merged
     * cells, is included as HTML. Escaping and URLs are as in {@link #toHtml}.
     *
     * <p>HTML is used for raised, lowered and highlighted text, formulas, emojis, players, details, merged cells, cells
     * with several blocks, and emphasis such as {@code <strong>Note:</strong>go}. Setting the text reads it back.
     */
    public static String toMarkdown(CollaborativeText text) {
        return RichTextFormat.MARKDOWN.export(text);
    }

    /**
     * Returns the images that are attachments, each once, as the paths of their handles. Exports have these paths as
     * addresses, unless you use {@link RichTextFormat#withAttachmentUrls}.
     */
    public static List<String> attachments(CollaborativeText text) {
        return AttachedImages.in(new ShownText(text.contents(), Editing.DIRECT).contents());
    }

    /** Makes the text equal to an HTML document or fragment. Scripts, styles and unsafe links are left out. */
    public static void setHtml(CollaborativeText text, String html) {
        log(RichTextFormat.HTML.revise(text, null, html, false));
    }

    /**
     * Applies the differences between two versions in HTML, like
     * {@link #setMarkdown(CollaborativeText, String, String)}.
     */
    public static void setHtml(CollaborativeText text, String original, String revised) {
        log(RichTextFormat.HTML.revise(text, Objects.requireNonNull(original, "original"), revised, false));
    }

    /** Makes the text equal to a document in Markdown. */
    public static void setMarkdown(CollaborativeText text, String markdown) {
        log(RichTextFormat.MARKDOWN.revise(text, null, markdown, false));
    }

    /**
     * Applies the differences between two versions in Markdown. Use this if the text may have changed since you read
     * it: unlike {@link #setMarkdown(CollaborativeText, String)}, it does not revert those changes.
     *
     * <p>If another user has changed other words meanwhile, even in the same paragraph, the text has both changes.
     * These cases are conflicts:
     *
     * <ul>
     * <li>If both have changed the same word, the text has both new words.
     * <li>If your version deletes a block whose text the user has changed, the block stays.
     * <li>If your version changes a block that the user has deleted, your version of the block is inserted.
     * <li>A block that your version moves is deleted and inserted, so what the user types in it concurrently stays
     *     behind.
     * </ul>
     *
     * @param original what {@link #toMarkdown} returned earlier
     * @param revised  your version of it
     */
    public static void setMarkdown(CollaborativeText text, String original, String revised) {
        log(RichTextFormat.MARKDOWN.revise(text, Objects.requireNonNull(original, "original"), revised, false));
    }

    /** Begins to add Markdown in chunks at the end of the text. */
    public static MarkdownAppender append(CollaborativeText text) {
        return append(text, text.length());
    }

    /**
     * Begins to add Markdown in chunks, as new blocks. If the position is inside a block, list, quote or table, they
     * follow that. To find this place, the first chunk reads the whole text, unless the position is its end.
     *
     * @param position in UTF-16 code units, as in {@link CollaborativeText}
     * @throws IllegalArgumentException if the position is outside the text
     * @throws IllegalStateException    if the text is read-only
     */
    public static MarkdownAppender append(CollaborativeText text, int position) {
        return new MarkdownAppender(text, position);
    }

    /* The content may be private, so the log has only numbers. */
    private static void log(List<Omission> omissions) {
        if (!omissions.isEmpty()) {
            System.getLogger(RichTexts.class.getName()).log(System.Logger.Level.WARNING,
                    "An import could not keep " + omissions.stream().collect(
                            Collectors.groupingBy(Omission::kind, TreeMap::new, Collectors.counting()))
                            + ". RichTextFormat.set returns the details.");
        }
    }
}
