package dev.thalweg.spring.internal.rows.restore;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.replica.MemoryEstimate;
import dev.thalweg.history.internal.HistoryException;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.internal.http.history.PastReplicas;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.spring.internal.rows.model.Table;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;

/**
 * Loads earlier versions of the forms of a link. Thread-safe.
 *
 * @param part   the name of the part with the record
 * @param loaded receives the estimated bytes of each state
 */
public record FormHistory(PastReplicas past, String part, Table table, LongConsumer loaded) {
    /**
     * Returns the form at a point, or null if the history no longer has that. Blocks.
     *
     * @param reached a point that the document has reached, although the service may not have stored it yet
     * @throws ConcurrencyFailureException if a later attempt may succeed
     */
    public @Nullable VersionRow at(DocumentKey document, int point, int reached, VersionRow.Widened widened) {
        ContainerRuntime state;
        try {
            state = past.at(document, point).container();
        } catch (HistoryException e) {
            if (e.status() == 503 || (e.status() == 400 && point <= reached)) {
                throw unavailable(document, e);
            }
            return null;
        } catch (StoreException e) {
            throw unavailable(document, e);
        } catch (ProtocolException unreadable) {
            return null;
        }
        loaded.accept(MemoryEstimate.ofContent(state));
        return VersionRow.earlier(table, part, state, widened);
    }

    private static RuntimeException unavailable(DocumentKey document, Exception cause) {
        return new ConcurrencyFailureException("the history of " + document + " cannot be read yet", cause);
    }
}
