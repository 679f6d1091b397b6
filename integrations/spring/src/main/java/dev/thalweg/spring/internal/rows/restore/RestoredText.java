package dev.thalweg.spring.internal.rows.restore;

import dev.thalweg.container.Container;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.spring.internal.rows.LinkMarks;
import dev.thalweg.spring.internal.rows.model.Table;
import dev.thalweg.spring.internal.rows.restore.Omission.Cause;
import dev.thalweg.spring.internal.rows.text.HtmlText;
import dev.thalweg.spring.internal.rows.text.TextFormat;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Decides whether a linked text gets its earlier content.
 *
 * @param editable    whether a user could edit it now
 * @param onlyByUsers whether it is known that no refresh has edited it since the version
 * @param omit        receives the reason for which it stays
 */
record RestoredText(Table.Text text, SharedString now, boolean editable, boolean onlyByUsers, Consumer<String> omit) {
    private static final String EMPTY = "was empty then and stays as it is";
    private static final Pattern END_TAG = Pattern.compile("</\\w+>");
    private static final Pattern BLOCK_START = Pattern
            .compile("(?i)\\s*<(?:p|div|h[1-6]|[ou]l|table|pre|blockquote)[\\s>]");

    /**
     * Returns false if it is to be restored like any other text.
     *
     * @param form the record of the earlier version
     */
    boolean restore(Container earlier, VersionRow form) {
        boolean isMarked = LinkMarks.exist(earlier);
        String format = LinkMarks.format(earlier, text.name());
        if (form.hasField(text.name()) || (isMarked && format == null)
                || !(earlier.initialObjects().get(text.name()) instanceof SharedString then)) {
            restoreField(form);
            return true;
        }
        String before = text.format().export(then);
        boolean hadOtherFormat = isMarked ? !LinkMarks.nameOf(text.format()).equals(format) : guessOtherFormat(then);
        if (before.equals(text.format().export(now))) {
            // Only suggestions can differ.
            return isMarked && hadOtherFormat;
        }
        if (!editable) {
            omit.accept(Cause.READ_ONLY.words);
        } else if (before.isEmpty() && !isMarked && !onlyByUsers) {
            // It may have been linked since, and its column need not have been empty.
            omit.accept(EMPTY);
        } else if (!before.isEmpty() && hadOtherFormat) {
            omit.accept(Cause.OTHER_TYPE.words);
        } else {
            return false;
        }
        return true;
    }

    /* The text was not linked, but its column may have been a field of the record. */
    private void restoreField(VersionRow form) {
        TextFormat format = text.format();
        JsonValue json = form.json(text.name());
        String value = json instanceof JsonString string ? string.value() : "";
        if (format.standsFor(format.export(now), value)) {
            return;
        }
        if (!form.hasField(text.name())) {
            omit.accept(Cause.NEW.words);
        } else if (!editable) {
            omit.accept(Cause.READ_ONLY.words);
        } else if ((json != null && !(json instanceof JsonString)) || !format.normalize(value).equals(value)) {
            // The column would not get exactly that value.
            omit.accept(Cause.OTHER_TYPE.words);
        } else {
            format.set(now, value);
        }
    }

    /* For versions without marks. A rich text with one paragraph needs no marker, so tags must tell the rest. */
    private boolean guessOtherFormat(SharedString then) {
        if (text.format() instanceof HtmlText) {
            return !hasMarkers(then) && hasTags(then) && !hasTags(now);
        }
        return !hasMarkers(now)
                && (hasMarkers(then) || (!hasTags(then) && BLOCK_START.matcher(now.getText()).lookingAt()));
    }

    private static boolean hasTags(SharedString string) {
        return END_TAG.matcher(string.getText()).find();
    }

    private static boolean hasMarkers(SharedString string) {
        return string.getSegments(0, string.getLength()).stream().anyMatch(each -> !(each instanceof Segment.Text));
    }
}
