package dev.thalweg.jvm.comments;

import dev.thalweg.dds.map.MapEvent;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEvent;
import dev.thalweg.platform.Subscription;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What lets a call for one thread do without reading all comments, or the whole text. It belongs to the data structures,
 * because a rule gets new {@link Comments} for each edit. No value refers to its structure, which would then never be freed.
 */
final class Lookups {
    private static final Map<SharedMap, Map<String, Set<String>>> KEYS = Collections
            .synchronizedMap(new WeakHashMap<>());
    private static final Map<SharedString, Characters> CHARACTERS = Collections.synchronizedMap(new WeakHashMap<>());

    private static final class Characters {
        /* Null if the text has changed since they were read. */
        @Nullable
        SearchedText all;
    }

    private Lookups() {}

    /** Returns the keys of the comments of a thread. */
    static List<String> keys(SharedMap map, String threadId) {
        Map<String, Set<String>> byThread = KEYS.get(map);
        if (byThread == null) {
            byThread = follow(map);
            KEYS.put(map, byThread);
        }
        return List.copyOf(byThread.getOrDefault(threadId, Set.of()));
    }

    private static Map<String, Set<String>> follow(SharedMap map) {
        Map<String, Set<String>> byThread = new HashMap<>();
        map.keys().forEach(key -> update(byThread, key, true));
        Subscription _ = map.subscribe(event -> {
            if (event instanceof MapEvent.ValueChanged changed) {
                update(byThread, changed.key(), map.has(changed.key()));
            }
        });
        return byThread;
    }

    private static void update(Map<String, Set<String>> byThread, String key, boolean exists) {
        int slash = key.indexOf('/');
        if (slash > 0 && exists) {
            byThread.computeIfAbsent(key.substring(0, slash), thread -> new HashSet<>()).add(key);
        } else if (slash > 0) {
            byThread.computeIfPresent(key.substring(0, slash),
                    (thread, keys) -> keys.remove(key) && keys.isEmpty() ? null : keys);
        }
    }

    /** Returns all {@linkplain Quotation#characters characters} of a text. */
    static SearchedText characters(SharedString text) {
        Characters known = CHARACTERS.computeIfAbsent(text, Lookups::follow);
        // A listener of the text can run before the one that forgets them.
        if (known.all == null || known.all.characters.length() != text.getLength()) {
            known.all = new SearchedText(Quotation.characters(text, 0, text.getLength()));
        }
        return known.all;
    }

    private static Characters follow(SharedString text) {
        Characters known = new Characters();
        Subscription _ = text.subscribe(event -> {
            if (event instanceof StringEvent.SequenceDelta) {
                known.all = null;
            }
        });
        return known;
    }
}
