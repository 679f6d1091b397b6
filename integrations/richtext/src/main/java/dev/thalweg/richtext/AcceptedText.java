package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.PendingSuggestions.Tagged;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The view of {@link Suggestions#accepted}. */
final class AcceptedText extends TextView {
    AcceptedText(CollaborativeText stored) {
        super(stored);
    }

    @Override
    ShownText shown() {
        List<TextEdit> contents = stored.contents();
        Set<String> all = contents.stream()
                .flatMap(edit -> PendingSuggestions.of(((TextEdit.Insert) edit).attributes()).stream()).map(Tagged::id)
                .collect(Collectors.toSet());
        return new ShownText(contents, new Suggesting(JsonObject.EMPTY, all));
    }

    @Override
    public boolean readOnly() {
        return true;
    }

    @Override
    public void apply(List<TextEdit> edits, @Nullable Object origin) {
        throw new IllegalStateException("the text is read-only");
    }
}
