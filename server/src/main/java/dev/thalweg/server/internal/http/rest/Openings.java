package dev.thalweg.server.internal.http.rest;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.internal.session.Loads;
import dev.thalweg.server.internal.session.MemoryCache;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Writes the part of the response to an opening client that depends only on the summary, and keeps it compressed if it is
 * large. Further clients then cost only the messages after the summary. Thread-safe; blocks.
 */
final class Openings {
    /* Characters. */
    private static final int MIN_KEPT = 64 * 1024;

    /**
     * The beginning of a response.
     *
     * @param compressed precedes the text, or null
     * @param sequenceNumber of the last message in the summary
     */
    record Beginning(@Nullable Deflated compressed, String text, int sequenceNumber) {
        RestResponse followedBy(String rest) {
            return new RestResponse(200, text + rest, null, 0, compressed, null);
        }
    }

    private record Key(DocumentKey document, String form) {}

    private record Kept(String commit, Beginning beginning) {}

    private final Loads loads;
    private final MemoryCache<Key, Kept> kept = new MemoryCache<>(Runtime.getRuntime().maxMemory() / 64);

    Openings(Loads loads) {
        this.loads = loads;
    }

    /**
     * Returns the beginning for a commit that is stored.
     *
     * @param form tells apart the writers that have different results
     * @param latest whether it is the latest summary; no other one is kept
     * @param writer returns it without a compressed part
     */
    Beginning of(DocumentKey document, String commit, String form, boolean latest, Loads.Reading<Beginning> writer)
            throws StoreException, ProtocolException {
        Key key = new Key(document, form);
        Beginning known = latest ? find(key, commit) : null;
        return known != null ? known : loads.run(Loads.Purpose.READING, document, load -> {
            // Another client may have opened the document while this one has waited.
            Beginning meanwhile = latest ? find(key, commit) : null;
            if (meanwhile != null) {
                return meanwhile;
            }
            Beginning plain = load.summary(commit, writer);
            if (!latest || plain.text().length() < MIN_KEPT) {
                return plain;
            }
            Deflated compressed = new Deflated(plain.text().getBytes(StandardCharsets.UTF_8));
            Beginning beginning = new Beginning(compressed, "", plain.sequenceNumber());
            kept.put(key, new Kept(commit, beginning), compressed.size());
            return beginning;
        });
    }

    private @Nullable Beginning find(Key key, String commit) {
        Kept found = kept.get(key);
        return found != null && found.commit().equals(commit) ? found.beginning() : null;
    }
}
