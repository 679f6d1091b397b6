package dev.thalweg.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.List;

/** Fluid's client in a {@link StringRun}; see {@code e2e/stock/strings.mjs}. */
final class StockStringMember implements StringMember {
    private final StockClient stock;
    private final JsonObject settings;

    /** @param name unique in the stock client */
    StockStringMember(StockClient stock, String name, List<WriteOption> options, boolean writes) {
        this.stock = stock;
        settings = JsonObject.builder().put("doc", name).put("writes", writes)
                .put("options", JsonArray.ofStrings(options.stream().map(WriteOption::name).toList())).build();
    }

    @Override
    public String create(String text) {
        return ((JsonString) stock.ask("stringCreate", settings.with("text", JsonValue.of(text)))).value();
    }

    @Override
    public void open(String id, int summarized) {
        assertThat(((JsonNumber) stock.ask("stringOpen", settings.with("id", JsonValue.of(id)))).value())
                .as("the sequence number of the loaded summary").isGreaterThanOrEqualTo(summarized);
    }

    @Override
    public void summarize(String id) {
        stock.ask("stringSummarize", settings.with("id", JsonValue.of(id)).with("writes", JsonValue.of(true)));
    }

    @Override
    public void edit(List<StringTurns.Edit> turn) {
        stock.ask("stringEdit", settings.with("turn", StringTurns.toJson(turn)));
    }

    @Override
    public JsonObject state(int sequenceNumber) {
        return (JsonObject) stock.ask("stringState", settings.with("sequenceNumber", JsonValue.of(sequenceNumber)));
    }

    @Override
    public void hold() {
        stock.ask("stringHold", settings);
    }

    /** Makes it keep all removed text, as it does while another client stays behind. */
    void keepRemoved() {
        stock.ask("stringKeepRemoved", settings);
    }

    @Override
    public void disconnect() {
        stock.ask("stringDisconnect", settings);
    }

    @Override
    public String resume() {
        return ((JsonString) stock.ask("stringResume", settings)).value();
    }

    @Override
    public int sequenceNumber() {
        return (int) ((JsonNumber) stock.ask("stringSequenceNumber", settings)).value();
    }

    @Override
    public void dispose() {
        stock.ask("stringDispose", settings);
    }
}
