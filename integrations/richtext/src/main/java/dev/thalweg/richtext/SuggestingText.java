package dev.thalweg.richtext;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.PendingSuggestions.Tagged;
import dev.thalweg.richtext.ShownText.Step;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.MarkdownSource;
import dev.thalweg.richtext.internal.MarkdownSource.Passage;
import dev.thalweg.richtext.internal.Reviewing;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.Delta;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The view of {@link Suggestions#by}. */
final class SuggestingText extends TextView implements Reviewing {
    /* A space, groups of digits, or characters without a space in a script that separates its words by spaces. */
    private static final Pattern INSIDE_A_VALUE = Pattern.compile("[ \\d]+|[^\\s\\u2028\\uFFFC\\u3000-\\u303F"
            + "\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsThai}\\p{IsLao}\\p{IsKhmer}\\p{IsMyanmar}]+");

    private final Author author;
    private final SharedString string;
    /* The ids of the suggestions that this view has made or repeated, which it shows and edits directly. */
    private final Set<String> own = new HashSet<>();
    /* The ids of other authors' suggestions that it shows. */
    private final Set<String> accepted;
    /* The ids of the suggestions that it shows because it has countered them. */
    private final Set<String> countered = new HashSet<>();
    private final Supplier<String> ids;
    private final boolean counters;

    SuggestingText(Author author, SharedString string) {
        this(author, string, Set.of(), Container::newId, false);
    }

    private SuggestingText(Author author, SharedString string, Set<String> accepted, Supplier<String> ids,
            boolean counters) {
        super(string.collaborative());
        this.author = author;
        this.string = string;
        this.accepted = accepted;
        this.ids = ids;
        this.counters = counters;
    }

    @Override
    public Reviewing countering(Set<String> shownIds, Supplier<String> newIds) {
        return new SuggestingText(author, string, shownIds, newIds, true);
    }

    @Override
    public MarkdownSource source() {
        ShownText shown = shown();
        AttachedImages images = new AttachedImages(path -> path);
        List<TextEdit> contents = images.withAddresses(shown.contents());
        Map<Integer, List<Block>> lastLines = new TreeMap<>();
        String markdown = MarkdownWriter.write(
                Format.MARKDOWN.expressible(BlockReader.read(images.allowedIn(Schema.STANDARD), contents)), lastLines);
        List<Passage> passages = new ArrayList<>();
        lastLines.forEach((index, blocks) -> {
            int from = blocks.stream().mapToInt(Block::start).filter(start -> start >= 0).min().orElse(-1);
            if (from >= 0) {
                int to = blocks.stream().mapToInt(Block::end).max().orElseThrow();
                passages.add(new Passage(blocks.getFirst(), markdown.indexOf('\n', index) + 1,
                        shown.storedPosition(from), shown.storedPosition(to - 1) + 1));
            }
        });
        return new MarkdownSource(markdown, passages);
    }

    @Override
    ShownText shown() {
        return new ShownText(stored.contents(), new Suggesting(JsonObject.EMPTY, shownIds()));
    }

    private Set<String> shownIds() {
        Set<String> all = new HashSet<>(own);
        all.addAll(accepted);
        all.addAll(countered);
        return all;
    }

    private Suggesting newSuggestion() {
        String id = ids.get();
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
        List<Step> steps = shown.steps(joined(edits, shown));
        Set<String> seen = shownIds();
        Set<String> offers = new HashSet<>();
        if (accepted.isEmpty()) {
            steps = new Countering(author.id(), steps, offers, !counters).steps();
            seen.addAll(offers);
        }
        int[] stretches = Stretches.number(steps, own);
        EarlierSuggestions earlier = new EarlierSuggestions(author.id(), seen);
        Map<Integer, String> repeated = earlier.repeated(steps, stretches);
        Map<Integer, Suggesting> suggestions = continued(steps, stretches);
        Set<String> replaced = earlier.reworded(steps, stretches, repeated.keySet());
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
        if (!counters) {
            countered.addAll(offers);
        }
        replaced.removeAll(own);
        if (!replaced.isEmpty()) {
            // Otherwise the new words of an earlier replacement would remain as an insertion.
            int _ = Decision.DECLINE.applyAlone(string, replaced);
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

    /* Revisions compare words, so they would replace a phrase, an amount or a date piece by piece. */
    private static List<TextEdit> joined(List<TextEdit> edits, ShownText shown) {
        List<TextEdit> joined = new ArrayList<>();
        long position = 0;
        for (int i = 0; i < edits.size(); i++) {
            TextEdit edit = edits.get(i);
            List<TextEdit> kept = edit instanceof TextEdit.Retain retain && retain.attributes().size() == 0 && i > 0
                    && i + 1 < edits.size() && position >= 0 && position + retain.length() <= shown.length()
                    && !(edits.get(i - 1) instanceof TextEdit.Retain) && !(edits.get(i + 1) instanceof TextEdit.Retain)
                            ? shown.contents((int) position, (int) position + retain.length()) : List.of();
            String text = kept.stream().map(each -> ((TextEdit.Insert) each).text()).collect(Collectors.joining());
            if (INSIDE_A_VALUE.matcher(text).matches()) {
                joined.addAll(kept);
                joined.add(new TextEdit.Delete(text.length()));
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
}
