package dev.thalweg.jvm.comments;

import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the words around the new mentions of one string. It reads the string once for all of them. */
final class MentionExcerpts {
    private static final int MAX_SIDE = 100;
    /* Each edit shifts all positions. Equal mentions are matched in document order. */
    private static final int MAX_FOLLOWED = 100;

    /** A mention at a position of the string, and its range in the words. */
    private record Occurrence(int position, int from, int to) {}

    private final SharedString string;
    /* The positions of the mentions that were added, the latest last. Nothing else tells equal ones apart. */
    private final List<Integer> added = new ArrayList<>();
    private final Map<TextMention, List<Occurrence>> occurrences = new HashMap<>();
    private @Nullable String words;

    MentionExcerpts(SharedString string) {
        this.string = string;
    }

    /** Notes a change at a position, which has inserted a number of characters, or removed them if that is negative. */
    void changed(int position, int growth, boolean addsMention) {
        words = null;
        added.removeIf(each -> each >= position && each < position - growth);
        added.replaceAll(each -> each >= position ? each + growth : each);
        if (addsMention) {
            added.add(position);
        }
        if (added.size() > MAX_FOLLOWED) {
            added.removeFirst();
        }
    }

    /** @param number among the equal mentions, from 1 for the oldest */
    String of(TextMention mention, int number) {
        String all = words == null ? read() : words;
        words = all;
        List<Occurrence> equal = occurrences.getOrDefault(mention, List.of());
        if (equal.isEmpty()) {
            return "";
        }
        Occurrence found = equal.get(Math.clamp(number, 1, equal.size()) - 1);
        int from = boundary(all, Math.max(0, found.from() - MAX_SIDE), 1);
        int to = boundary(all, Math.min(all.length(), found.to() + MAX_SIDE), -1);
        String before = all.substring(from, found.from());
        String after = all.substring(found.to(), to);
        return (start(before, from > 0 && all.charAt(from - 1) != '\n') + all.substring(found.from(), found.to())
                + end(after, to < all.length() && all.charAt(to) != '\n')).strip();
    }

    /* Scripts without spaces are cut anywhere, and others between words. */
    private static String start(String side, boolean isCut) {
        int space = side.indexOf(' ');
        return side.contains("\n") || !isCut ? side.substring(side.lastIndexOf('\n') + 1)
                : "…" + side.substring(space < MAX_SIDE / 2 ? space + 1 : 0);
    }

    private static String end(String side, boolean isCut) {
        int space = side.lastIndexOf(' ');
        return side.contains("\n") ? side.substring(0, side.indexOf('\n'))
                : !isCut ? side : side.substring(0, space > MAX_SIDE / 2 ? space : side.length()) + "…";
    }

    private static int boundary(String characters, int position, int direction) {
        return Quotation.splits(characters, position) ? position + direction : position;
    }

    private String read() {
        occurrences.clear();
        StringBuilder all = new StringBuilder();
        int position = 0;
        for (Segment segment : string.getSegments(0, string.getLength())) {
            TextMention mention = TextMention.read(segment.properties());
            String label = TextMention.label(segment.properties());
            if (mention != null) {
                int from = all.length();
                String name = label.isEmpty() ? mention.userId() : label;
                all.append('@').append(name, 0, boundary(name, Math.min(name.length(), MAX_SIDE), -1));
                occurrences.computeIfAbsent(mention, _ -> new ArrayList<>())
                        .add(new Occurrence(position, from, all.length()));
            } else if (!SuggestionKeys.isInserted(segment.properties())) {
                all.append(switch (segment) {
                    case Segment.Text text -> text.text().replace('\u2028', ' ');
                    case Segment.Marker marker -> marker.properties().has("$block") ? "\n" : label;
                });
            }
            position += segment.length();
        }
        occurrences.values()
                .forEach(equal -> equal.sort(Comparator.comparingInt(each -> added.indexOf(each.position()))));
        return all.toString();
    }
}
