package dev.thalweg.richtext.internal;

import dev.thalweg.history.internal.TextChanges;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.richtext.RichTextChanges;

/** Writes the HTML of changes for the route of a service. */
public final class ChangesWriter extends RichTextChanges implements TextChanges.Writer {
    /** Called by {@link java.util.ServiceLoader}. */
    public ChangesWriter() {}

    @Override
    public String toHtml(TextChanges changes) throws ProtocolException {
        return htmlOf(changes);
    }
}
