package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.client.HistoryJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of the history of a document. See {@link ThalwegClient#history(String)}.
 *
 * <p>Without a limit, a page covers the latest 500 to 1,500 operations, or about 1 MB of them. With a limit, it has
 * that many periods, unless they cover more than 100,000 operations or 200 MB. A page that ends because of its size
 * divides its last period. Only the last page has no {@code next}.
 *
 * @param periods the latest first
 * @param next    the argument {@code before} for the next page, or null if this is the last one
 * @param oldest  the point from which on all points are kept
 */
public record HistoryPage(List<EditingPeriod> periods, @Nullable Integer next, int oldest) {
    /** Copies the list. */
    public HistoryPage {
        periods = List.copyOf(periods);
    }

    static HistoryPage read(JsonObject json) throws ProtocolException {
        return new HistoryPage(HistoryJson.list(json, "periods", EditingPeriod::read),
                json.has("next") ? HistoryJson.point(json, "next") : null, HistoryJson.point(json, "oldest"));
    }
}
