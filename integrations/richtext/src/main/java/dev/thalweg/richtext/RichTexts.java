package dev.thalweg.richtext;

import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the rich text that the bindings for Tiptap, ProseMirror and Quill store.
 *
 * <p>Call these methods on the thread of the document: with a JVM client, inside {@code read} or {@code edit}. Their
 * results are immutable and can be used anywhere. Their time grows with the length of the whole text.
 *
 * <p>The methods that set a text write only differences, as one change, so that what others type meanwhile is kept.
 * They also keep what the format cannot express, unless its block is deleted. They throw an
 * {@link IllegalArgumentException} and change nothing if the input has more than 1,000,000 characters, 100,000 blocks,
 * 64 levels of containers or 256 levels of HTML elements, and an {@link IllegalStateException} if the text is read-only.
 */
public final class RichTexts {
    private RichTexts() {}

    /** Returns the tree of blocks, whose root has the type {@code doc}. Every text has one, even a plain text. */
    public static RichTextNode read(CollaborativeText text) {
        return TreeWriter.write(BlockReader.read(text.contents()));
    }

    /**
     * Returns the text without formatting, for example for searching. {@code \n} separates blocks and lines. A mention
     * is its label after {@code @}, and an image is its alternative text.
     */
    public static String toPlainText(CollaborativeText text) {
        return BlockReader.read(text.contents()).stream().map(Block::plainText).collect(Collectors.joining("\n"));
    }

    /** Returns an HTML fragment. All text is escaped, and only links and images with safe URLs are included. */
    public static String toHtml(CollaborativeText text) {
        return Format.HTML.write(BlockReader.read(text.contents()));
    }

    /**
     * Returns CommonMark with GitHub's tables and strikethrough. What that syntax cannot represent, such as merged
     * cells, is included as HTML. Escaping and URLs are as in {@link #toHtml}.
     */
    public static String toMarkdown(CollaborativeText text) {
        return Format.MARKDOWN.write(BlockReader.read(text.contents()));
    }

    /** Makes the text equal to an HTML document or fragment. Scripts, styles and unsafe URLs are left out. */
    public static void setHtml(CollaborativeText text, String html) {
        revise(text, Format.HTML, null, html);
    }

    /**
     * Applies the differences between two versions in HTML, like
     * {@link #setMarkdown(CollaborativeText, String, String)}.
     */
    public static void setHtml(CollaborativeText text, String original, String revised) {
        revise(text, Format.HTML, Objects.requireNonNull(original, "original"), revised);
    }

    /** Makes the text equal to a document in Markdown. */
    public static void setMarkdown(CollaborativeText text, String markdown) {
        revise(text, Format.MARKDOWN, null, markdown);
    }

    /**
     * Applies the differences between two versions in Markdown. Use this if the text may have changed since you read
     * it: unlike {@link #setMarkdown(CollaborativeText, String)}, it does not revert those changes.
     *
     * @param original what {@link #toMarkdown} returned earlier
     * @param revised  your version of it
     */
    public static void setMarkdown(CollaborativeText text, String original, String revised) {
        revise(text, Format.MARKDOWN, Objects.requireNonNull(original, "original"), revised);
    }

    private static void revise(CollaborativeText text, Format format, @Nullable String original, String revised) {
        if (text.readOnly()) {
            throw new IllegalStateException("the text is read-only");
        }
        List<Block> after = format.read(revised, InputLimits.STANDARD);
        List<TextEdit> contents = text.contents();
        List<Block> stored = BlockReader.read(contents);
        // The format omits the same things from both versions, so they are no differences and stay stored.
        List<Block> before = original == null ? format.read(format.write(stored), InputLimits.NONE)
                : format.read(original, InputLimits.STANDARD);
        List<TextEdit> edits = EditWriter.write(contents, new Revision(format, before, after, stored).drafts());
        if (!edits.isEmpty()) {
            text.apply(edits);
        }
    }
}
