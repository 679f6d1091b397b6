package dev.thalweg.richtext;

import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Exports and imports rich text in one format, and reports what an import could not keep. Instances are immutable.
 *
 * <p>Call {@code export} and {@code set} on the thread of the document. {@link RichTexts} describes how a text is set,
 * the limits and the exceptions.
 */
public final class RichTextFormat {
    /** An HTML fragment, as in {@link RichTexts#toHtml}. The input may also be a whole page. */
    public static final RichTextFormat HTML = new RichTextFormat(Format.HTML, Schema.STANDARD, InputLimits.STANDARD);
    /** CommonMark with GitHub's extensions, as in {@link RichTexts#toMarkdown}. */
    public static final RichTextFormat MARKDOWN = new RichTextFormat(Format.MARKDOWN, Schema.STANDARD,
            InputLimits.STANDARD);
    /**
     * The JSON of Tiptap and ProseMirror, whose root has the type {@code doc}. Unlike the other formats, it includes the
     * nodes, marks and attributes of an application's own extensions.
     */
    public static final RichTextFormat JSON = new RichTextFormat(Format.JSON, new Schema(Set.of(), true),
            InputLimits.STANDARD);

    private static final Pattern SCHEME = Pattern.compile("[a-z][a-z0-9+.-]*");
    private static final Set<String> SCRIPT_SCHEMES = Set.of("javascript", "vbscript", "data");

    /**
     * Something in the input that the text does not have, or has only in part.
     *
     * @param kind    {@code image}, {@code link}, {@code comment}, {@code footnote}, {@code front matter},
     *                {@code element} or {@code attribute}. Later versions may add kinds.
     * @param content the URL, the text or the markup. It comes from the input, so escape it before you show it.
     */
    public record Omission(String kind, String content) {}

    private final Format format;
    private final Schema schema;
    private final InputLimits limits;

    private RichTextFormat(Format format, Schema schema, InputLimits limits) {
        this.format = format;
        this.schema = schema;
        this.limits = limits;
    }

    /**
     * Returns this format with further URL schemes that links and images may have.
     *
     * @param schemes names without a colon, such as {@code zoommtg}
     * @throws IllegalArgumentException if one is malformed, or is {@code javascript}, {@code vbscript} or {@code data}
     */
    public RichTextFormat withUrlSchemes(String... schemes) {
        Set<String> allowed = new HashSet<>(schema.schemes());
        for (String scheme : schemes) {
            String name = scheme.toLowerCase(Locale.ROOT);
            if (!SCHEME.matcher(name).matches()) {
                throw new IllegalArgumentException("\"" + scheme + "\" is not the name of a URL scheme, such as https");
            } else if (SCRIPT_SCHEMES.contains(name)) {
                throw new IllegalArgumentException("the URL scheme " + name + " can run scripts, and is never allowed");
            }
            allowed.add(name);
        }
        return new RichTextFormat(format, new Schema(Set.copyOf(allowed), schema.open()), limits);
    }

    /** Returns this format without limits for the size of the input. Use it for your own exports and databases. */
    public RichTextFormat withoutSizeLimits() {
        return new RichTextFormat(format, schema, InputLimits.NONE);
    }

    /** Returns a text in this format. */
    public String export(CollaborativeText text) {
        return format.write(BlockReader.read(schema, text.contents()));
    }

    /**
     * Makes a text equal to a document in this format.
     *
     * @return what could not be kept, each thing once
     * @throws IllegalArgumentException if the input exceeds a limit, or is malformed JSON
     */
    public List<Omission> set(CollaborativeText text, String document) {
        return revise(text, null, document);
    }

    /**
     * Applies the differences between two versions, and keeps what others have changed since the first.
     *
     * @param original what {@link #export} returned earlier
     * @param revised  your version of it
     * @return what could not be kept of your version, each thing once
     * @throws IllegalArgumentException if a version exceeds a limit, or is malformed JSON
     */
    public List<Omission> set(CollaborativeText text, String original, String revised) {
        return revise(text, Objects.requireNonNull(original, "original"), revised);
    }

    private record Version(List<Block> blocks, List<Omission> omissions) {}

    private List<Omission> revise(CollaborativeText text, @Nullable String original, String revised) {
        if (text.readOnly()) {
            throw new IllegalStateException("the text is read-only");
        }
        ShownText base = new ShownText(text.contents(), Editing.DIRECT);
        List<TextEdit> contents = base.contents();
        List<Block> stored = BlockReader.read(schema, contents);
        Version after = read(revised, stored);
        // The format omits the same things from both versions, so they are no differences and stay stored.
        Version before = original == null ? read(format.write(stored), InputLimits.NONE) : read(original, stored);
        List<TextEdit> edits = EditWriter.write(contents,
                new Revision(format, before.blocks(), after.blocks(), stored).plan());
        if (!edits.isEmpty()) {
            text.apply(base.translate(edits, Editing.DIRECT));
        }
        return after.omissions();
    }

    /* Users can make a text larger than the limits, and it must still be possible to revise it. */
    private Version read(String source, List<Block> stored) {
        try {
            return read(source, limits);
        } catch (IllegalArgumentException e) {
            InputLimits raised = limits.atLeastTwice(format.write(stored), stored);
            if (raised.equals(limits)) {
                throw e;
            }
            return read(source, raised);
        }
    }

    private Version read(String source, InputLimits bounds) {
        Input input = new Input(schema, bounds);
        return new Version(format.read(source, input), List.copyOf(input.omissions));
    }
}
