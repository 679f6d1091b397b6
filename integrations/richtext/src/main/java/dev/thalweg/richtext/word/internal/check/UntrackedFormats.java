package dev.thalweg.richtext.word.internal.check;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.Parts;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.WordFiles.Change;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Lists the pending formats of the other side that change the meaning of a text, and that its redline does not track. */
final class UntrackedFormats {
    private static final String LINK = "link";
    private static final String STRIKE = "strike";

    /** What a suggestion changes in a clause, in words for a user. */
    private record Format(String suggestion, String author, String clause, String before, String after) {}

    private UntrackedFormats() {}

    /**
     * @param spans   those of the text
     * @param theirs  selects the ids of their suggestions
     * @param tracked the ids of the suggestions that the redline tracks
     */
    static List<Change> of(FlatText text, List<Span> spans, Predicate<String> theirs, Set<String> tracked) {
        Map<Format, StringBuilder> words = new LinkedHashMap<>();
        for (Span span : spans) {
            boolean isEnd = span.position() >= 0 && text.charAt(span.position()) == '\n';
            JsonObject attributes = text.attributes(isEnd ? text.lineStart(span.position()) : span.position());
            for (String key : isEnd ? List.of(Clause.NUMBER, Schema.IN) : List.of(LINK, STRIKE)) {
                JsonObject tag = Tags.first(attributes, SuggestionKeys.FORMAT + key);
                // A tracked format never has the address of a link.
                if (tag == null || span.isDeleted() || !theirs.test(SuggestionKeys.id(tag))
                        || (tracked.contains(SuggestionKeys.id(tag)) && !key.equals(LINK))) {
                    continue;
                }
                Format format = new Format(SuggestionKeys.id(tag), Tags.shownName(Tags.name(tag)), span.clause(),
                        describe(key, Parts.combine(SuggestionKeys.baseAttributes(attributes))),
                        describe(key, Parts.combine(Tags.without(attributes))));
                if (!format.before.equals(format.after)) {
                    words.computeIfAbsent(format, absent -> new StringBuilder()).append(span.words());
                }
            }
        }
        List<Change> changes = new ArrayList<>();
        words.forEach((format, own) -> changes.add(new Change(ChangeList.UNTRACKED, format.clause, format.author,
                ChangeList.THEIRS, (own + " " + format.before).strip(), (own + " " + format.after).strip())));
        return changes;
    }

    private static String describe(String key, JsonObject values) {
        if (key.equals(LINK)) {
            return values.has(LINK) ? "[" + Attributes.string(Attributes.object(values, LINK), "href", "") + "]" : "";
        } else if (key.equals(STRIKE)) {
            return values.has(STRIKE) ? "[struck through]" : "";
        }
        Clause clause = Clause.of(values);
        long level = clause != null ? clause.level() + 1
                : Entries.of(values).stream().filter(entry -> Entries.type(entry).endsWith("List")).count();
        return level == 0 ? "[no number]" : "[level " + level + "]";
    }
}
