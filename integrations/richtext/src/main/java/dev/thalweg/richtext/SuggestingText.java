package dev.thalweg.richtext;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.platform.Subscription;
import dev.thalweg.richtext.PendingSuggestions.Tagged;
import dev.thalweg.richtext.ShownText.Step;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.TextUndo;
import dev.thalweg.text.internal.Delta;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The view of {@link Suggestions#by}. */
final class SuggestingText implements CollaborativeText {
    private final Author author;
    private final SharedString string;
    private final CollaborativeText stored;
    /* The ids of the suggestions that this view shows. */
    private final Set<String> own = new HashSet<>();
    private final Editing reading = new Suggesting(JsonObject.EMPTY, own);

    SuggestingText(Author author, SharedString string) {
        this.author = author;
        this.string = string;
        stored = string.collaborative();
    }

    private ShownText shown() {
        return new ShownText(stored.contents(), reading);
    }

    private Suggesting newSuggestion() {
        String id = Container.newId();
        own.add(id);
        return new Suggesting(JsonObject.builder().put("id", id).put("author", author.id()).put("name", author.name())
                .put("time", System.currentTimeMillis()).build(), own);
    }

    /** Returns a writer of one suggestion at a position of this view. */
    AppendedText append(int position) {
        return new AppendedText(stored, shown().storedPosition(position), newSuggestion());
    }

    @Override
    public void apply(List<TextEdit> edits, @Nullable Object origin) {
        edits.forEach(SuggestingText::requireNoReservedKey);
        ShownText shown = shown();
        List<Step> steps = shown.steps(joinedAcrossSpaces(edits, shown));
        int[] stretches = Stretches.number(steps, own);
        EarlierSuggestions earlier = new EarlierSuggestions(author.id(), Set.copyOf(own));
        Map<Integer, String> repeated = earlier.repeated(steps, stretches);
        Map<Integer, Suggesting> suggestions = continued(steps, stretches);
        Set<String> replaced = new HashSet<>();
        Delta translated = new Delta();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            if (step.edits() && !repeated.containsKey(stretches[i])) {
                replaced.addAll(earlier.overwritten(step));
                step.write(suggestions.computeIfAbsent(stretches[i], absent -> newSuggestion()), translated);
            } else if (step.action() != ShownText.Action.INSERT) {
                translated.add(new TextEdit.Retain(step.text().length()));
            }
        }
        stored.apply(translated.build(), origin);
        own.addAll(repeated.values());
        if (!replaced.isEmpty()) {
            // Otherwise the new words of an earlier replacement would remain as an insertion.
            int unused = Decision.DECLINE.apply(string, replaced);
        }
    }

    private static void requireNoReservedKey(TextEdit edit) {
        JsonObject attributes = switch (edit) {
            case TextEdit.Insert insert -> insert.attributes();
            case TextEdit.Retain retain -> retain.attributes();
            case TextEdit.Delete ignored -> JsonObject.EMPTY;
        };
        for (String name : Attributes.names(attributes)) {
            if (SuggestionKeys.isReserved(name)) {
                throw new IllegalArgumentException("the attribute " + name + " is reserved for suggestions");
            }
        }
    }

    /* Revisions compare words, so they would replace a phrase word by word and keep its spaces. */
    private static List<TextEdit> joinedAcrossSpaces(List<TextEdit> edits, ShownText shown) {
        List<TextEdit> joined = new ArrayList<>();
        long position = 0;
        for (int i = 0; i < edits.size(); i++) {
            TextEdit edit = edits.get(i);
            if (edit.equals(new TextEdit.Retain(1)) && i > 0 && i + 1 < edits.size() && position >= 0
                    && position < shown.length() && !(edits.get(i - 1) instanceof TextEdit.Retain)
                    && !(edits.get(i + 1) instanceof TextEdit.Retain)
                    && shown.contents((int) position, (int) position + 1).getFirst() instanceof TextEdit.Insert kept
                    && kept.text().equals(" ")) {
                joined.add(kept);
                joined.add(new TextEdit.Delete(1));
            } else {
                joined.add(edit);
            }
            position += switch (edit) {
                case TextEdit.Insert ignored -> 0;
                case TextEdit.Retain retain -> retain.length();
                case TextEdit.Delete delete -> delete.length();
            };
        }
        return joined;
    }

    /* Returns the suggestions of this view that some stretches touch. */
    private Map<Integer, Suggesting> continued(List<Step> steps, int[] stretches) {
        Map<Integer, Suggesting> continued = new HashMap<>();
        for (int i = 0; i < steps.size(); i++) {
            for (Tagged tagged : PendingSuggestions.of(steps.get(i).stored())) {
                if (own.contains(tagged.id())) {
                    continued.putIfAbsent(stretches[i], new Suggesting(
                            Attributes.without(Attributes.without(tagged.tag(), "before"), "after"), own));
                }
            }
        }
        return continued;
    }

    @Override
    public int length() {
        return shown().length();
    }

    @Override
    public boolean readOnly() {
        return stored.readOnly();
    }

    @Override
    public List<TextEdit> contents() {
        return shown().contents();
    }

    @Override
    public List<TextEdit> contents(int from, int to) {
        ShownText shown = shown();
        if (from < 0 || from > to || to > shown.length()) {
            throw new IllegalArgumentException(
                    "the range must be ascending and from 0 to " + shown.length() + ", was " + from + " to " + to);
        }
        return shown.contents(from, to);
    }

    @Override
    public Subscription subscribe(Consumer<? super Changed> listener) {
        throw new UnsupportedOperationException("a view for suggesting has no events; subscribe to its string");
    }

    @Override
    public JsonValue cursor(int position, Affinity affinity) {
        ShownText shown = shown();
        int at = shown.storedPosition(position);
        if (affinity == Affinity.BEFORE) {
            at = position == 0 ? 0 : shown.storedPosition(position - 1) + 1;
        }
        return stored.cursor(at, affinity);
    }

    @Override
    public OptionalInt position(JsonValue cursor) {
        OptionalInt position = stored.position(cursor);
        return position.isEmpty() ? position : OptionalInt.of(shown().shownPosition(position.getAsInt()));
    }

    @Override
    public Subscription holdRemote() {
        return stored.holdRemote();
    }

    @Override
    public TextUndo undoManager(Collection<? extends @Nullable Object> origins) {
        return stored.undoManager(origins);
    }
}
