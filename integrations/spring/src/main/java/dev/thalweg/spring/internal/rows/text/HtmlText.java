package dev.thalweg.spring.internal.rows.text;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.richtext.RichTextFormat;
import dev.thalweg.richtext.internal.markup.Boundaries;
import dev.thalweg.richtext.internal.markup.BrokenTag;
import dev.thalweg.richtext.internal.markup.ColumnFormat;
import dev.thalweg.richtext.internal.markup.ColumnLimits;
import dev.thalweg.richtext.internal.markup.DeletedBlocks;
import dev.thalweg.richtext.internal.markup.EditHistory;
import dev.thalweg.richtext.internal.markup.JsoupVersion;
import dev.thalweg.richtext.internal.markup.KeptMarkup;
import dev.thalweg.spring.internal.rows.Rejected;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** Rich text as HTML that a page can render. Only this class needs {@code thalweg-richtext}. */
public final class HtmlText implements TextFormat {
    /* An export escapes quotes and angle brackets in texts and values, so these patterns match only its own markup. */
    private static final Pattern LINK = Pattern.compile("<a href=[^>]*>");
    /* An export turns all of these attributes into data. These values give the other page no access. */
    private static final Pattern HARMLESS = Pattern.compile(" data-(target=\"_(?:blank|self)\""
            + "|rel=\"(?: ?(?:noopener|noreferrer|nofollow|ugc|sponsored|external)){1,6}\")");
    private static final Pattern BLANK_LINE = Pattern.compile("(<p(?: [^>]*)?>)</p>\n");
    private static final Pattern EMPTY = Pattern.compile("(?:<p(?: [^>]*)?></p>\n?)*+");
    private static final Pattern TEXT_BLOCK = Pattern.compile("<(?:p|h[1-6]|summary)(?: [^>]*)?>");
    private static final String PRESERVE_SPACE = "style=\"white-space: pre-wrap";
    private static final String EMPTY_END = "\n<p></p>";
    private static final Pattern LEFT_INDENT = Pattern.compile("(?i)(?:padding|margin)-left");
    private static final int MAX_TAG_LENGTH = 100;

    private record Exceeding(String exceededLimit) implements Writer {}

    private record Keeping(KeptMarkup markup, Boundaries boundaries, EditHistory history) implements Writer {
        @Override
        public @Nullable Written write(String value, Edit edit) {
            String before = edit.before();
            String after = edit.after();
            boolean standard = value.equals(before);
            KeptMarkup.Revised revised = markup.restore(value, before, after, boundaries, history,
                    edit.restores() ? null : edit.user());
            DeletedBlocks deleted = DeletedBlocks.of(edit.removal().earlier(), edit.removal().removed());
            if (revised == null && !standard && !deleted.isEmpty()) {
                revised = markup.delete(value, before, after, history, deleted);
            }
            // An empty last paragraph may be one that the editor has added by itself.
            if (revised == null && (!standard || after.endsWith(EMPTY_END) && !before.endsWith(EMPTY_END))) {
                revised = markup.apply(value, before, after, boundaries, history);
            }
            if (standard && (revised == null || revised.brokenTag() != null)) {
                revised = KeptMarkup.replace(value, after, history);
            }
            if (revised == null) {
                return null;
            }
            EditHistory longer = standard && history.isEmpty() ? history
                    : history.with(edit.user(), value, revised.column(), before, after);
            BrokenTag broken = revised.brokenTag();
            return new Written(revised.column(), new Keeping(markup, revised.boundaries(), longer),
                    broken == null ? null : name -> rejection(name, broken));
        }

        private static Rejected rejection(String name, BrokenTag broken) {
            String source = SafeLog.shorten(broken.source(), MAX_TAG_LENGTH);
            String tag = "the template tag " + source;
            String sentence = "This change cannot be saved, because " + switch (broken.damage()) {
                case DISPLACED -> "it would also change or move " + tag;
                case ESCAPED -> tag + " would no longer work at its new place. If you have cut it, Undo puts it back";
                case UNPAIRED -> "it would leave " + tag + " without the tag that begins its section."
                        + " Keep that tag in its place, or delete the whole section at once";
            };
            String key = switch (broken.damage()) {
                case DISPLACED -> "linkTemplateTag";
                case ESCAPED -> "linkTagEscaped";
                case UNPAIRED -> "linkTagUnpaired";
            };
            return new Rejected(name, Rejected.INVALID, Reason.of(sentence, key, source));
        }

        @Override
        public boolean hasHistory() {
            return !history.isEmpty();
        }

        @Override
        public Writer withoutHistory() {
            return new Keeping(markup, boundaries, EditHistory.EMPTY);
        }

        @Override
        public Writer afterHook(String value, String newValue, String export, String newExport) {
            return new Keeping(markup, Boundaries.NONE, history.withHook(value, newValue, export, newExport));
        }

        @Override
        public int removals() {
            return history.removals();
        }

        @Override
        public boolean followsRemoval() {
            return history.endsWithRemoval();
        }

        @Override
        public SortedMap<Integer, JsonValue> storedHistory() {
            return history.toStored();
        }

        @Override
        public Writer withStoredHistory(SortedMap<Integer, JsonValue> stored) {
            return new Keeping(markup, boundaries, EditHistory.read(stored));
        }
    }

    private final ColumnFormat columns;
    private final RichTextFormat format;
    private final KeptMarkup markup;

    /** @throws IllegalStateException if the library is missing */
    public HtmlText() {
        this(true);
    }

    private HtmlText(boolean readsIndents) {
        if (!isAvailable()) {
            throw new IllegalStateException("a link with HTML needs the dependency dev.thalweg:thalweg-richtext");
        }
        columns = readsIndents ? ColumnFormat.forKeptMarkup() : ColumnFormat.forColumns();
        format = columns.format();
        markup = new KeptMarkup(columns);
    }

    static boolean isAvailable() {
        return ClassUtils.isPresent("dev.thalweg.richtext.RichTextFormat", HtmlText.class.getClassLoader());
    }

    /** Returns why texts cannot work with the application's libraries, or null. */
    static @Nullable String libraryProblem() {
        return JsoupVersion.problem();
    }

    @Override
    public String export(SharedString text) {
        return forPages(format.export(text.collaborative()));
    }

    private static String forPages(String export) {
        String html = export.stripTrailing();
        if (EMPTY.matcher(html).matches()) {
            return "";
        }
        // Outside an editor, a paragraph without content has no height.
        return LINK.matcher(BLANK_LINE.matcher(html).replaceAll("$1<br></p>\n"))
                .replaceAll(link -> Matcher.quoteReplacement(HARMLESS.matcher(link.group()).replaceAll(" $1")));
    }

    /** A value that exceeds a limit for reading gives a text with only its words, or with nothing. */
    @Override
    public void set(SharedString text, String value) {
        try {
            // A text that has content, as from a larger heap, keeps it for its readers and comments.
            boolean skips = ColumnLimits.ofImport(value) != null
                    || text.collaborative().length() == 0 && tooLargeToKeep(value) != null;
            setWhole(text, skips ? "" : value);
        } catch (IllegalArgumentException nestedTooDeeply) {
            setWhole(text, ColumnLimits.flattened(value));
        }
    }

    /* Returns the limit that a value exceeds, without the slow import. A value that equals its export has no markup to keep. */
    private @Nullable String tooLargeToKeep(String value) {
        if (!ColumnLimits.mayBeTooLargeToKeep(value)) {
            return null;
        }
        String export = forPages(columns.rewritten(value));
        return export.equals(value) ? null : ColumnLimits.ofKeptMarkup(value, export);
    }

    private void setWhole(SharedString text, String value) {
        // Kept markup lacks the space that a user has just typed. It is no difference if the export lacks it, too.
        String export = value.contains("white-space") ? "" : format.export(text.collaborative());
        // The edits that would lose these are rejected.
        var _ = export.contains(PRESERVE_SPACE)
                ? format.set(text.collaborative(), export.replace(PRESERVE_SPACE, "style=\""), value)
                : format.set(text.collaborative(), value);
    }

    @Override
    public String normalize(String value) {
        SharedString text = emptyText();
        set(text, value);
        return export(text);
    }

    /** A text of an earlier release lacks the indents of other editors. It gets them with the next change by other code. */
    @Override
    public boolean standsFor(String export, String value) {
        return normalize(value).equals(export)
                || LEFT_INDENT.matcher(value).find() && new HtmlText(false).normalize(value).equals(export);
    }

    @Override
    public Writer writer(String export, String value) {
        String tooLarge = ColumnLimits.ofImport(value);
        tooLarge = tooLarge == null ? ColumnLimits.ofKeptMarkup(value, export) : tooLarge;
        if (tooLarge != null) {
            return new Exceeding(tooLarge);
        }
        try {
            tooLarge = export.isEmpty() ? tooLargeToKeep(value) : null;
            return tooLarge != null ? new Exceeding(tooLarge) : keeping(export, value);
        } catch (IllegalArgumentException nestedTooDeeply) {
            return new Exceeding(String.valueOf(nestedTooDeeply.getMessage()).replace("the input has", "it has"));
        }
    }

    private Writer keeping(String export, String value) {
        Boundaries boundaries = markup.check(value, export);
        if (boundaries != null) {
            return new Keeping(markup, boundaries, EditHistory.EMPTY);
        }
        // The text can have more than the value, such as a space at its end.
        return markup.check(value, normalize(value)) == null ? Writer.LOSSY : writer();
    }

    @Override
    public Writer writer() {
        return new Keeping(markup, Boundaries.NONE, EditHistory.EMPTY);
    }

    @Override
    public @Nullable String withHookChanges(String export, String value) {
        String changed = HookChanges.apply(export, normalize(value), true);
        // The end of the block also ends this element, which keeps the spaces around removed words.
        return changed == null ? null : TEXT_BLOCK.matcher(changed).replaceAll("$0<span " + PRESERVE_SPACE + "\">");
    }

    public static boolean hidesMarkup(String value, String export) {
        return EditHistory.hidesMarkup(value, export);
    }

    public static boolean gainsContent(String export, String newExport) {
        return EditHistory.gainsContent(export, newExport);
    }

    @Override
    public boolean hasAttachments(String export) {
        return export.contains("<img src=\"/_blobs/");
    }

    private static SharedString emptyText() {
        return SharedString.TYPE.create("text", "link");
    }
}
