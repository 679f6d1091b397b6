package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Run;
import java.util.ArrayList;
import java.util.List;

/** Inline content with its marks nested like elements. */
sealed interface Span {
    record Leaf(Run run) implements Span {}

    record Mark(String name, JsonValue value, List<Span> content) implements Span {}

    /** Nests the marks of runs. The mark that lasts longest is outermost, but {@code code} is always innermost. */
    static List<Span> nest(List<Run> runs) {
        return nest(runs, runs.stream().map(Run::marks).toList());
    }

    private static List<Span> nest(List<Run> runs, List<JsonObject> marks) {
        List<Span> spans = new ArrayList<>();
        int from = 0;
        while (from < runs.size()) {
            JsonObject own = marks.get(from);
            int longest = -1;
            int end = from;
            for (int i = 0; i < own.size(); i++) {
                boolean code = own.name(i).equals("code");
                int to = from;
                while (to < runs.size() && own.value(i).equals(marks.get(to).get(own.name(i)))
                        && (!code || marks.get(to).size() == 1)) {
                    to++;
                }
                if (to > end) {
                    longest = i;
                    end = to;
                }
            }
            if (longest < 0) {
                spans.add(new Leaf(runs.get(from++)));
            } else {
                String name = own.name(longest);
                spans.add(new Mark(name, own.value(longest), nest(runs.subList(from, end),
                        marks.subList(from, end).stream().map(each -> Attributes.without(each, name)).toList())));
                from = end;
            }
        }
        return spans;
    }
}
