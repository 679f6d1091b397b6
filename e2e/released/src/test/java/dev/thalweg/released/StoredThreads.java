package dev.thalweg.released;

import static dev.thalweg.released.StoredWordFile.each;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.InternalThreads;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.richtext.RichTexts;
import java.nio.file.Path;
import java.util.List;

/** Reads the shared and the internal threads of a contract of the sample "assistant". */
final class StoredThreads {
    private static final long LIMIT_SECONDS = 60;

    private StoredThreads() {}

    static JsonValue read(Path folder, JsonObject entry) throws Exception {
        String id = entry.string("id");
        try (EmbeddedService service = EmbeddedService.builder().port(0).tenant("contracts", StoredTenants.KEY)
                .multiTenant().folder(folder).start()) {
            ThalwegClient client = service.tenants().get("contracts").client();
            JsonArray listed = each(client.documents().get(LIMIT_SECONDS, SECONDS).documents(), found -> found.id());
            List<CommentThread> internal = InternalThreads.read(client, id).get(LIMIT_SECONDS, SECONDS);
            return client.read(id, StoredWordFile.TYPE, contract -> JsonObject.builder().put("listed", listed)
                    .put("text", RichTexts.toPlainText(contract.text().collaborative()))
                    .put("shared", each(contract.comments().threads(),
                            thread -> describe(thread) + proposal(contract.comments(), thread)))
                    .put("internal", each(internal, StoredThreads::describe)).build()).get(LIMIT_SECONDS, SECONDS);
        }
    }

    private static String describe(CommentThread thread) {
        Target target = thread.target();
        String place = target == null ? thread.from() + "-" + thread.to() : target.part() + "/" + target.field();
        return thread.quote() + " at " + place + " "
                + thread.comments().stream().map(comment -> comment.author().id() + ": " + comment.body()).toList();
    }

    private static String proposal(Comments comments, CommentThread thread) {
        return comments.proposal(thread.id()).map(found -> " proposes " + found.from() + " > " + found.to()).orElse("");
    }
}
