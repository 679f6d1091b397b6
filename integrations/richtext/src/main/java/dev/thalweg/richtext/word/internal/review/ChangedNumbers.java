package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Numbering;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Reports where a reviewer has restarted or continued a numbering. It compares where and with which number the counting
 * starts, because the other numbers change with each inserted or deleted item.
 */
final class ChangedNumbers {
    private static final int MAX_QUOTE = 80;

    private final FlatText sent;
    private final FlatText returned;
    private final Omissions omissions;
    /* The sent and the returned start of each open list, by the depth of its items. Each list is reported once. */
    private final Map<Integer, List<Integer>> starts = new HashMap<>();

    private ChangedNumbers(Comparison comparison, Omissions omissions) {
        sent = comparison.sent;
        returned = comparison.returned;
        this.omissions = omissions;
    }

    static void report(Comparison comparison, FileContent sent, FileContent returned, Omissions omissions) {
        ChangedNumbers numbers = new ChangedNumbers(comparison, omissions);
        Map<Integer, String> before = headings(sent);
        Map<Integer, String> after = headings(returned);
        for (int at = 0; at < returned.text.length(); at = returned.text.lineEnd(at) + 1) {
            int sentAt = comparison.returnedToSent[at];
            JsonObject marker = returned.text.attributes(at);
            if (sentAt == Diff.NONE || Tags.deletion(marker) != null) {
                continue;
            }
            numbers.compareItems(sentAt, at);
            if (before.containsKey(sentAt) && after.containsKey(at)
                    && !Objects.equals(before.get(sentAt), after.get(at))) {
                numbers.add(after.get(at), at);
            }
        }
    }

    /* Tells for each numbered heading whether its number follows from the headings before it. */
    private static Map<Integer, String> headings(FileContent file) {
        Map<Integer, String> counting = new HashMap<>();
        int[] last = new int[Numbering.LEVELS];
        file.unlisted.forEach((at, item) -> {
            counting.put(at, describe(item.number() == last[item.level()] + 1, item.number()));
            Arrays.fill(last, item.level(), last.length, 0);
            last[item.level()] = item.number();
        });
        return counting;
    }

    private void compareItems(int sentAt, int at) {
        List<JsonObject> sentPath = Entries.of(sent.attributes(sentAt));
        List<JsonObject> path = Entries.of(returned.attributes(at));
        starts.keySet().removeIf(depth -> depth > path.size());
        // A paragraph with another shape is suggested together with its new list.
        if (path.size() < 2 || !Entries.type(list(path)).equals("orderedList")
                || !StoredPaths.shape(path).equals(StoredPaths.shape(sentPath))) {
            return;
        }
        List<Integer> both = List.of(start(sentPath), start(path));
        boolean reported = both.equals(starts.put(path.size(), both));
        boolean restarts = Container.first(list(path));
        boolean restarted = Container.first(list(sentPath));
        if (restarts != restarted || (!reported && start(sentPath) != start(path))) {
            add(describe(restarted && !restarts, start(path)), at);
        }
    }

    private static JsonObject list(List<JsonObject> path) {
        return path.get(path.size() - 2);
    }

    private static int start(List<JsonObject> path) {
        return Attributes.integer(Entries.values(list(path)), "start", 1);
    }

    private static String describe(boolean continues, int start) {
        return continues ? "continues" : "starts at " + start;
    }

    private void add(String change, int at) {
        omissions.add("numbering", change + ": " + Xml.cut(returned.words(at, returned.lineEnd(at)), MAX_QUOTE));
    }
}
