package dev.thalweg.jvm.comments;

import dev.thalweg.json.JsonArray;
import dev.thalweg.jvm.internal.EditFollower;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Remembers how many copies of each mention with a key have been reported, or need no event. One that appears in another
 * text is new only if its document then has more. Thread-safe.
 */
/*
 * The id of an event depends on the text. Between cutting and pasting, no state of the document has the mention, and the
 * replica that had it is usually gone.
 */
final class KnownMentions {
    private static final int MAX_MENTIONS = 50_000;

    /* For each copy, the point from which it is known. The least recently used mention is first. */
    private final LinkedHashMap<UUID, List<Integer>> points = new LinkedHashMap<>(16, 0.75f, true);

    /** Returns what is known of a document at a point. Its later edits are about to be read, perhaps not for the first time. */
    InDocument at(EditFollower.Source source, int point) {
        return new InDocument(source.created() + " " + source.tenantId() + "/" + source.documentId(), point);
    }

    /** The mentions of one replica. */
    final class InDocument {
        private final String document;
        private final int start;
        private final Map<TextMention, List<Integer>> own = new HashMap<>();

        private InDocument(String document, int start) {
            this.document = document;
            this.start = start;
        }

        int count(TextMention mention) {
            synchronized (points) {
                return pointsOf(mention).size();
            }
        }

        /** Notes that the document had a number of copies at the start, or earlier. */
        void existed(TextMention mention, int copies) {
            while (count(mention) < copies) {
                add(mention, start);
            }
        }

        /** Notes a further copy. */
        void add(TextMention mention, int point) {
            synchronized (points) {
                pointsOf(mention).add(point);
            }
        }

        private List<Integer> pointsOf(TextMention mention) {
            return own.computeIfAbsent(mention, _ -> {
                UUID id = UUID.nameUUIDFromBytes(JsonArray.ofStrings(List.of(document, mention.userId(), mention.key()))
                        .toJson().getBytes(StandardCharsets.UTF_8));
                List<Integer> earlier = new ArrayList<>(points.getOrDefault(id, List.of()));
                earlier.removeIf(point -> point > start);
                points.put(id, earlier);
                if (points.size() > MAX_MENTIONS) {
                    points.pollFirstEntry();
                }
                return earlier;
            });
        }
    }
}
