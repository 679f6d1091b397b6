package dev.thalweg.richtext;

import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.text.CollaborativeText;
import java.util.List;

/**
 * Adds Markdown to a rich text while it arrives in chunks, for example from a language model. {@link RichTexts#append}
 * returns one. Call its methods on the thread of the document, but not from a listener of the text.
 *
 * <p>It changes only the characters that it has inserted. What people type before, between or after them stays, and what
 * they delete does not return. The same holds for a chunk that the service rejects: it counts as deleted.
 *
 * <p>The time for a chunk grows with the last paragraph, quote, outermost list item or element of HTML, and not with
 * the text.
 */
public final class MarkdownAppender {
    private final AppendedText target;
    private final StringBuilder source = new StringBuilder();
    private final String idPrefix = Container.newId();
    private MarkdownTail tail = MarkdownTail.whole(idPrefix);
    private boolean afterCarriageReturn;
    private boolean finished;

    MarkdownAppender(CollaborativeText text, int position) {
        target = text instanceof SuggestingText view ? view.append(position)
                : new AppendedText(text, position, Editing.DIRECT);
    }

    /**
     * Adds a chunk, which may end anywhere. The text then shows the Markdown so far as if it were complete, except that
     * links by reference and footnotes may stay literal until {@link #finish}.
     *
     * @throws IllegalArgumentException if all chunks together exceed a limit of {@link RichTexts}, where embedded images
     *                                  count as characters; this chunk is then left out
     * @throws IllegalStateException    if the text is read-only, or after {@link #finish}
     */
    public void write(String chunk) {
        requireOpen();
        if (chunk.isEmpty()) {
            return;
        }
        String added = (afterCarriageReturn && chunk.startsWith("\n") ? chunk.substring(1) : chunk)
                .replace("\r\n", "\n").replace('\r', '\n');
        InputLimits.STANDARD.checkLength((long) source.length() + added.length());
        MarkdownTail.Rendering rendering = tail.render(withoutHalfPair(source.substring(tail.from()) + added));
        MarkdownTail used = rendering == null ? MarkdownTail.whole(idPrefix) : tail;
        MarkdownTail.Rendering shown = rendering == null ? renderAll(withoutHalfPair(source + added)) : rendering;
        InputLimits.STANDARD.checkBlocks(used.blocks() + (long) shown.blocks());
        target.replaceFrom(used.settled(), shown.characters(), () -> {
            source.append(added);
            afterCarriageReturn = chunk.endsWith("\r");
            tail = added.contains("\n") ? used.shortened(withoutHalfPair(source.substring(used.from())), shown) : used;
        });
    }

    /**
     * Gives the added blocks the form that writing all chunks at once gives them, and stops following the text. Call it
     * also if the source of the chunks fails. Its time grows with the length of all chunks.
     *
     * @return what could not be kept, each thing once
     * @throws IllegalArgumentException if the whole Markdown exceeds a limit; the text then stays as it is
     * @throws IllegalStateException    if the text is read-only, or if this was called before
     */
    public List<Omission> finish() {
        requireOpen();
        finished = true;
        try {
            MarkdownTail.Rendering all = renderAll(source.toString());
            target.replaceFrom(0, all.characters(), () -> {});
            return all.omissions();
        } finally {
            target.close();
        }
    }

    private MarkdownTail.Rendering renderAll(String markdown) {
        return MarkdownTail.whole(idPrefix).renderWithContext(markdown);
    }

    /* The next chunk has the other half. */
    private static String withoutHalfPair(String markdown) {
        return !markdown.isEmpty() && Character.isHighSurrogate(markdown.charAt(markdown.length() - 1))
                ? markdown.substring(0, markdown.length() - 1) : markdown;
    }

    private void requireOpen() {
        if (finished) {
            throw new IllegalStateException("finish() was called; use RichTexts.append again to add more");
        }
    }
}
