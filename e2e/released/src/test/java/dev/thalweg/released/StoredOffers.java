package dev.thalweg.released;

import static dev.thalweg.released.StoredNegotiation.ADA;
import static dev.thalweg.released.StoredNegotiation.WORD;
import static dev.thalweg.released.StoredWordFile.SENDER;
import static dev.thalweg.released.StoredWordFile.TYPE;
import static dev.thalweg.released.StoredWordFile.each;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.released.StoredWordFile.Contract;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Continues with the offers and counter-offers that a release has stored. */
final class StoredOffers {
    private static final long LIMIT_SECONDS = 60;

    private StoredOffers() {}

    /** Returns the authors of the open changes, and the suggestions after a program has countered those of Word files. */
    static JsonValue ofWord(Path documents, JsonObject entry) throws Exception {
        String id = entry.string("id");
        try (EmbeddedService service = StoredTenants.builder().inMemory().start()) {
            ThalwegClient client = StoredTenants.importInto(service, documents);
            JsonArray changes = JsonArray.ofStrings(WORD.preview(client, id, ADA).get(LIMIT_SECONDS, SECONDS).changes()
                    .stream().map(change -> change.author() + ": " + change.after().strip()).distinct().sorted()
                    .toList());
            try (SharedDocument<Contract> document = client.openExisting(id, TYPE).get(LIMIT_SECONDS, SECONDS)) {
                document.edit(contract -> RichTexts.setMarkdown(Suggestions.by(ADA, contract.text()), RichTexts
                        .toMarkdown(contract.text().collaborative()).replace("30", "45").replace("two", "four")));
                document.synced().get(LIMIT_SECONDS, SECONDS);
                return JsonObject.of("changes", changes, "countered",
                        document.<JsonValue>read(contract -> each(Suggestions.list(contract.text()),
                                offer -> offer.author().id() + ": -" + offer.deleted() + " +" + offer.inserted())));
            }
        }
    }

    /** Returns what a revised copy of an answer adds, whose first copy the release has received. */
    static JsonValue ofRevisedAnswer(Path answer, JsonObject entry) throws Exception {
        String id = entry.string("id");
        try (EmbeddedService service = StoredTenants.builder().inMemory().start()) {
            ThalwegClient client = StoredTenants.importInto(service, answer.resolveSibling(entry.string("documents")));
            return StoredWordFile.describe(client, id,
                    WORD.receive(client, id, Files.readAllBytes(answer), SENDER).get(LIMIT_SECONDS, SECONDS).review());
        }
    }

    /** Returns for each stored text what accepting Ada's suggestions gives, and what it gives after declining the others. */
    static JsonValue ofEditor(Path file) throws Exception {
        JsonObject.Builder read = JsonObject.builder();
        for (JsonValue value : ((JsonArray) JsonValue.parse(Files.readString(file))).values()) {
            JsonObject each = (JsonObject) value;
            read.put(each.string("about"), JsonArray.ofStrings(List.of(accepted(each, text -> {}),
                    accepted(each, text -> Suggestions.decline(text, ids(text, "reviewer"))))));
        }
        return read.build();
    }

    private static String accepted(JsonObject stored, Consumer<SharedString> before) throws ProtocolException {
        SharedString text = SharedString.TYPE.create("text", "test");
        text.collaborative().apply(StoredDataTest.insertions(stored.array("stored")));
        before.accept(text);
        Suggestions.accept(text, ids(text, "ada"));
        return RichTexts.toPlainText(text.collaborative()).strip();
    }

    private static List<String> ids(SharedString text, String author) {
        return Suggestions.list(text).stream().filter(each -> each.author().id().equals(author)).map(Suggestion::id)
                .toList();
    }
}
