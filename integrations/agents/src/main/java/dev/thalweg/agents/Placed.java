package dev.thalweg.agents;

import dev.thalweg.agents.WordSearch.Range;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import java.util.List;

/** A pending suggestion with its positions in the base, which other suggestions do not move. */
record Placed(Suggestion suggestion, Range range) {
    static List<Placed> in(SharedString text) {
        CharacterView base = CharacterView.base(text);
        return Suggestions.list(text).stream().map(each -> new Placed(each, base.range(each.from(), each.to())))
                .toList();
    }
}
