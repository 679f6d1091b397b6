package dev.thalweg.richtext;

import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.internal.markup.ColumnFormat;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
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
     *                {@code deletion}, {@code element} or {@code attribute}. Later versions may add kinds.
     * @param content the URL, the text or the markup. It comes from the input, so escape it before you show it.
     */
    public record Omission(String kind, String content) {}

    private final Format format;
    private final Schema schema;
    private final InputLimits limits;
    private final UnaryOperator<String> addresses;
    private final boolean exact;

    private RichTextFormat(Format format, Schema schema, InputLimits limits) {
        this(format, schema, limits, path -> path, false);
    }

    private RichTextFormat(Format format, Schema schema, InputLimits limits, UnaryOperator<String> addresses,
            boolean exact) {
        this.exact = exact;
        this.addresses = addresses;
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
        return new RichTextFormat(format, new Schema(Set.copyOf(allowed), schema.open()), limits, addresses, exact);
    }

    /** Returns this format without limits for the size of the input. Use it for your own exports and databases. */
    public RichTextFormat withoutSizeLimits() {
        return new RichTextFormat(format, schema, InputLimits.NONE, addresses, exact);
    }

    /**
     * Returns this format with addresses of your choice for the images that are attachments. When it sets a text, the
     * address of an image that the text has stands for that attachment again.
     *
     * @param urls returns a URL for a path of {@link RichTexts#attachments}. It may begin with {@code cid:}, for a part
     *             of a mail. An unsafe one is left out like any other
     */
    public RichTextFormat withAttachmentUrls(UnaryOperator<String> urls) {
        return new RichTextFormat(format, schema, limits, Objects.requireNonNull(urls, "urls"), exact);
    }

    /**
     * Like {@link #withAttachmentUrls}, with data URLs that contain the images.
     *
     * @param bytes by path. An image keeps its path if it is missing here, or is no PNG, JPEG, GIF, WebP or AVIF
     */
    public RichTextFormat withAttachmentBytes(Map<String, byte[]> bytes) {
        Map<String, String> urls = new HashMap<>();
        bytes.forEach((path, image) -> urls.put(path, AttachedImages.embedded(path, image)));
        return withAttachmentUrls(path -> urls.getOrDefault(path, path));
    }

    /** For the starter only; not part of the API. */
    public static ColumnFormat forColumns() {
        return new HtmlColumns(new RichTextFormat(Format.HTML, Schema.STANDARD, InputLimits.NONE, path -> path, true));
    }

    /** Returns a text in this format. */
    public String export(CollaborativeText text) {
        AttachedImages images = new AttachedImages(addresses);
        List<TextEdit> contents = images.withAddresses(text.contents());
        return format.write(BlockReader.read(images.allowedIn(schema), contents));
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
        AttachedImages images = new AttachedImages(addresses);
        List<TextEdit> contents = images.withAddresses(base.contents());
        Schema allowed = images.allowedIn(schema);
        List<Block> stored = BlockReader.read(allowed, contents);
        Version after = read(revised, allowed, stored);
        // The format omits the same things from both versions, so they are no differences and stay stored.
        Version before = original == null ? read(format.write(stored), allowed, InputLimits.NONE)
                : read(original, allowed, stored);
        ExportedLabels versions = new ExportedLabels(format, before.blocks(), after.blocks(), stored);
        List<TextEdit> edits = EditWriter.write(contents, stored,
                new Revision(format, versions.original, versions.revised, stored).plan());
        if (!edits.isEmpty()) {
            text.apply(base.translate(images.withPaths(edits), Editing.DIRECT));
        }
        return after.omissions();
    }

    /* Users can make a text larger than the limits, and it must still be possible to revise it. */
    private Version read(String source, Schema allowed, List<Block> stored) {
        try {
            return read(source, allowed, limits);
        } catch (IllegalArgumentException e) {
            InputLimits raised = limits.atLeastTwice(format.write(stored), stored);
            if (raised.equals(limits)) {
                throw e;
            }
            return read(source, allowed, raised);
        }
    }

    private Version read(String source, Schema allowed, InputLimits bounds) {
        Input input = new Input(allowed, bounds, exact);
        return new Version(format.read(source, input), List.copyOf(input.omissions));
    }
}
