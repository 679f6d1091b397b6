package dev.thalweg.richtext;

import dev.thalweg.json.JsonValue;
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
 *
 * <p>These rules apply to both HTML and Markdown:
 *
 * <ul>
 * <li>CRLF, CR and a byte order mark make no difference.
 * <li>An image that is alone in its paragraph becomes a block. One among text or in a link becomes an inline image.
 * <li>An export shows an unknown block as a paragraph if it has text, and leaves out other unknown content.
 * </ul>
 *
 * <p>The input is a string, so decode a file with its character set first.
 *
 * <p>In a Word file that was imported with {@code withOriginals}, the labels of clauses are computed, so your version
 * need not renumber them. A new block that begins with a label, such as {@code 4.2}, becomes a clause. In Markdown,
 * write {@code 5\.}, because {@code 5.} begins an ordinary list. Tell a language model to keep the {@code span}
 * elements of references and notes: a number in their place is ordinary text. New notes, and references to other
 * clauses, need JSON or an editor.
 */
public final class RichTextFormat extends ColumnFormat.Owner {
    /**
     * An HTML fragment, as in {@link RichTexts#toHtml}. The input may also be a whole page.
     *
     * <p>The input may be incomplete, and its white space collapses as in a browser. It is read like this:
     *
     * <ul>
     * <li>The HTML of Tiptap and Quill keeps its lists, tasks, code blocks and formats.
     * <li>Lists and tasks of Notion, Confluence and Google Docs keep their ticks and nesting.
     * <li>From word processors, emphasis, colours, fonts and alignment are read, and so are Word's lists. The numbers
     *     of headings, and numbers such as 4.1, stay text.
     * <li>Links from Google Docs lose their redirect.
     * <li>A new clause inherits each format that it does not name from the last clause at its level. Other new content
     *     inherits nothing. The same holds for {@link #JSON}.
     * </ul>
     *
     * <p>A page that was downloaded from Google Docs has no checkboxes, and its struck items are reported as omissions.
     * Copy a checklist from the editor instead.
     */
    public static final RichTextFormat HTML = new RichTextFormat(Format.HTML, Schema.STANDARD, InputLimits.STANDARD);
    /**
     * CommonMark with GitHub's extensions, as in {@link RichTexts#toMarkdown}.
     *
     * <p>The input may contain common HTML tags in lower case. Other tags stay text, as in {@code List<String>}. Bare
     * URLs and mail addresses become links. A list with both tasks and other items is divided.
     *
     * <p>Setting a text keeps these things, although the export lacks them:
     *
     * <ul>
     * <li>underlines, colours and fonts
     * <li>alignment, direction and indentation
     * <li>empty paragraphs, and spaces at the ends of lines
     * <li>the sizes of images and columns, and a table's lack of a header row
     * <li>the {@code target}, {@code rel} and {@code class} of links
     * <li>a mention, as long as its label and the at sign before it stay
     * </ul>
     *
     * <p>New words get the font and size of their neighbours. A new paragraph also gets the indentation and
     * justification of the one before it, and a new clause those of the last clause at its level.
     */
    public static final RichTextFormat MARKDOWN = new RichTextFormat(Format.MARKDOWN, Schema.STANDARD,
            InputLimits.STANDARD);
    /**
     * The JSON of Tiptap and ProseMirror, whose root has the type {@code doc}. Unlike the other formats, it includes the
     * nodes, marks and attributes of an application's own extensions.
     *
     * <p>Names such as {@code code_block} and {@code strong} are read, and exported as Tiptap's {@code codeBlock} and
     * {@code bold}. Attributes with the value null count as absent.
     *
     * <p>A node of an application's own is stored as a container if it has children, unless the document shows that
     * these are inline. It shows that if their type occurs in a text, or if one of them has marks and none has content.
     */
    public static final RichTextFormat JSON = new RichTextFormat(Format.JSON, new Schema(Set.of(), true),
            InputLimits.STANDARD);

    private static final int MAX_SHOWN_LOSS = 100;
    private static final Pattern SCHEME = Pattern.compile("[a-z][a-z0-9+.-]*");
    private static final Set<String> SCRIPT_SCHEMES = Set.of("javascript", "vbscript", "data");

    /**
     * Something in the input that the text does not have, or has only in part.
     *
     * <p>Each kind is reported for these things:
     *
     * <ul>
     * <li>{@code image}: an unsafe URL, SVG, and the files that office programs save beside a page. The text has the
     *     alternative text, and the URL if it is relative.
     * <li>{@code link}: an unsafe or empty URL, a link without text or in code, and an unused definition. The text has
     *     the words of the link.
     * <li>{@code comment}: the margin comments of Word, LibreOffice and Google Docs, and HTML comments.
     * <li>{@code deletion}: a tracked deletion of Word, or a {@code del} with {@code cite} or {@code datetime}. Any
     *     other {@code del} is a strikethrough. Tracked insertions become ordinary text.
     * <li>{@code front matter}: YAML or TOML at the start of Markdown.
     * <li>{@code footnote}: each footnote of Markdown, by its label. The label is raised, in the text and before the
     *     note.
     * <li>{@code element}: scripts, frames, form fields and hidden elements, which are left out. Other elements that
     *     the schema lacks, such as {@code abbr}, leave their content. In Markdown, unknown tags stay as text.
     * <li>{@code attribute}: one that the schema lacks or refuses, such as {@code onclick} or the target of a link
     *     within the page. The element stays without it.
     * </ul>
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
    private final Input.Source origin;

    private RichTextFormat(Format format, Schema schema, InputLimits limits) {
        this(format, schema, limits, path -> path, Input.Source.DOCUMENT);
    }

    private RichTextFormat(Format format, Schema schema, InputLimits limits, UnaryOperator<String> addresses,
            Input.Source origin) {
        this.origin = origin;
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
        return new RichTextFormat(format, new Schema(Set.copyOf(allowed), schema.open()), limits, addresses, origin);
    }

    /**
     * Returns this format without limits for the size of the input. Use it for your own exports and databases.
     *
     * <p>The limits for nesting, and for the marks and attributes of one node, still apply.
     */
    public RichTextFormat withoutSizeLimits() {
        return new RichTextFormat(format, schema, InputLimits.NONE, addresses, origin);
    }

    /**
     * Returns this format with addresses of your choice for the images that are attachments. When it sets a text, the
     * address of an image that the text has stands for that attachment again.
     *
     * @param urls returns a URL for a path of {@link RichTexts#attachments}. It may begin with {@code cid:}, for a part
     *             of a mail. An unsafe one is left out like any other
     */
    public RichTextFormat withAttachmentUrls(UnaryOperator<String> urls) {
        return new RichTextFormat(format, schema, limits, Objects.requireNonNull(urls, "urls"), origin);
    }

    /**
     * Like {@link #withAttachmentUrls}, with data URLs that contain the images.
     *
     * <p>Read the bytes for the paths of {@link RichTexts#attachments} with {@code readBlob} of the document.
     *
     * @param bytes by path. An image keeps its path if it is missing here, or is no PNG, JPEG, GIF, WebP or AVIF
     */
    public RichTextFormat withAttachmentBytes(Map<String, byte[]> bytes) {
        Map<String, String> urls = new HashMap<>();
        bytes.forEach((path, image) -> urls.put(path, AttachedImages.embedded(path, image)));
        return withAttachmentUrls(path -> urls.getOrDefault(path, path));
    }

    @Override
    protected ColumnFormat forColumns(boolean keepsMarkup) {
        Input.Source origin = keepsMarkup ? Input.Source.KEPT_COLUMN : Input.Source.COLUMN;
        return new HtmlColumns(new RichTextFormat(Format.HTML, Schema.STANDARD, InputLimits.NONE, path -> path, origin),
                origin);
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
        return revise(text, null, document, true);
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
        return revise(text, Objects.requireNonNull(original, "original"), revised, true);
    }

    private record Version(List<Block> blocks, List<Omission> omissions, Set<Omission> losses) {}

    /** @param acceptsLosses whether the text may lack words or images that the revised version adds */
    List<Omission> revise(CollaborativeText text, @Nullable String original, String revised, boolean acceptsLosses) {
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
        for (Omission loss : after.losses()) {
            if (!acceptsLosses && !before.losses().contains(loss)) {
                String shown = loss.content().substring(0, Math.min(loss.content().length(), MAX_SHOWN_LOSS));
                throw new IllegalArgumentException("the text cannot keep the " + loss.kind() + " "
                        + JsonValue.of(shown).toJson()
                        + ". RichTextFormat.set leaves such content out, and returns it");
            }
        }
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
        Input input = new Input(allowed, bounds, origin);
        return new Version(format.read(source, input), List.copyOf(input.omissions), input.losses);
    }
}
