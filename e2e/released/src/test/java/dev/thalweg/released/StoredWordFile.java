package dev.thalweg.released;

import static java.util.concurrent.TimeUnit.SECONDS;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.word.WordFiles;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** Reviews a Word file that a release has exported, and that a reviewer may have edited. */
final class StoredWordFile {
    record Contract(SharedString text, Comments comments) {}

    static final DocumentType<Contract> TYPE = DocumentType
            .of(parts -> new Contract(parts.object("text", SharedString.TYPE), Comments.in(parts, "comments")));
    static final WordFiles<Contract> WORD = WordFiles.of(TYPE, Contract::text).withComments(Contract::comments);
    static final Author SENDER = new Author("sam", "Sam");
    private static final long LIMIT_SECONDS = 60;

    private StoredWordFile() {}

    /** Returns all suggestions and threads of the document after the review, and what the review has reported. */
    static JsonValue review(Path file, JsonObject entry) throws Exception {
        String id = entry.string("id");
        try (EmbeddedService service = StoredTenants.builder().inMemory().start()) {
            ThalwegClient client = StoredTenants.importInto(service, file.resolveSibling("documents.zip"));
            WordFiles.Review review = WORD.review(client, id, Files.readAllBytes(file), SENDER).get(LIMIT_SECONDS,
                    SECONDS);
            return describe(client, id, review);
        }
    }

    static JsonObject describe(ThalwegClient client, String id, WordFiles.Review review) throws Exception {
        return client.read(id, TYPE, contract -> JsonObject.builder()
                .put("added", review.suggestions() + " suggestions, " + review.comments() + " comments")
                .put("conflicts",
                        each(review.conflicts(), conflict -> conflict.before() + " > " + conflict.after()))
                .put("omissions", each(review.omissions(), omission -> omission.kind() + ": " + omission.content()))
                .put("suggestions", each(Suggestions.list(contract.text()), suggestion -> suggestion.author().id()
                        + ": -" + suggestion.deleted() + " +" + suggestion.inserted() + " "
                        + suggestion.formatted()))
                .put("threads", each(contract.comments().threads(), thread -> thread.quote() + " " + thread
                        .comments().stream().map(comment -> comment.author().id() + ": " + comment.body())
                        .toList()))
                .build()).get(LIMIT_SECONDS, SECONDS);
    }

    static <T> JsonArray each(List<T> values, Function<T, String> description) {
        return JsonArray.ofStrings(values.stream().map(description).sorted().toList());
    }
}
