package dev.thalweg.e2e.fluid;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.StockClient;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.List;

/** Fluid's client in a {@link MixedRun}; see {@code e2e/stock/runs.mjs}. */
final class StockMember<E> implements RunMember<E> {
    private final StockClient stock;
    private final RunSubject<E> subject;
    private final JsonObject settings;

    /** @param name unique in the stock client */
    StockMember(StockClient stock, String name, RunSubject<E> subject, boolean writes) {
        this.stock = stock;
        this.subject = subject;
        settings = subject.settings().with("doc", JsonValue.of(name)).with("writes", JsonValue.of(writes))
                .with("noops", JsonValue.of(MixedRuns.NOOPS));
    }

    @Override
    public String create() {
        return ((JsonString) stock.ask("runCreate", settings)).value();
    }

    @Override
    public void open(String id, int summarized) {
        assertThat(((JsonNumber) stock.ask("runOpen", settings.with("id", JsonValue.of(id)))).value())
                .as("the sequence number of the loaded summary").isGreaterThanOrEqualTo(summarized);
    }

    @Override
    public void summarize(String id) {
        stock.ask("runSummarize", settings.with("id", JsonValue.of(id)).with("writes", JsonValue.of(true)));
    }

    @Override
    public int edit(List<E> turn) {
        return (int) ((JsonNumber) stock.ask("runEdit", settings.with("turn", subject.toJson(turn)))).value();
    }

    @Override
    public JsonValue state(int sequenceNumber) {
        return stock.ask("runState", settings.with("sequenceNumber", JsonValue.of(sequenceNumber)));
    }

    @Override
    public void hold() {
        stock.ask("runHold", settings);
    }

    /** Makes it keep all removed text, as it does while another client stays behind. */
    void keepRemoved() {
        stock.ask("runKeepRemoved", settings);
    }

    @Override
    public void disconnect() {
        stock.ask("runDisconnect", settings);
    }

    @Override
    public String resume() {
        return ((JsonString) stock.ask("runResume", settings)).value();
    }

    @Override
    public int sequenceNumber() {
        return (int) ((JsonNumber) stock.ask("runSequenceNumber", settings)).value();
    }

    @Override
    public void dispose() {
        try {
            stock.ask("runDispose", settings);
        } catch (AssertionError e) {
            if (!stock.ended()) {
                throw e;
            }
        }
    }
}
