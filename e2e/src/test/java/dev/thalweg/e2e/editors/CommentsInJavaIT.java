package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.testkit.process.ProcessCommand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Java and {@code thalweg/comments} read each other's threads, and the rule accepts what both write. */
@Tag("interop")
class CommentsInJavaIT {
    private static final String KEY = "0123456789abcdef0123456789abcdef";
    private static final Author ADA = new Author("ada", "ada");

    record Page(SharedString body, SharedMap cards, Comments comments, DocumentObjects objects) {
        static final DocumentType<Page> TYPE = DocumentType.of(parts -> new Page(
                parts.object("body", SharedString.TYPE), parts.object("cards", SharedMap.TYPE),
                Comments.in(parts, "comments"), parts.objects()));
    }

    @Test
    void bothLanguagesReadTheSameThreads() throws Exception {
        try (EmbeddedService service = EmbeddedService.builder().inMemory().tenant("tinylicious", KEY).port(0)
                .rule(Comments.rule("comments", id -> true)).start()) {
            ThalwegClient client = service.client("ada");
            SharedDocument<Page> ada = client.open("page", Page.TYPE).join();
            ada.edit(CommentsInJavaIT::write);
            ada.synced().join();
            List<String> written = ada.read(CommentsInJavaIT::lines);
            assertThat(written).hasSize(5);

            String token = new TokenIssuer("tinylicious", KEY).sign("page",
                    JsonObject.of("id", JsonValue.of("bob"), "name", JsonValue.of("Bob")),
                    List.of(Scopes.READ, "part:write:comments"));
            List<String> output = ProcessCommand
                    .of("node", "--preserve-symlinks", "comments-java.mjs", service.address(), "page", token)
                    .folder(Samples.install("e2e/react")).run().lines().toList();

            int middle = output.indexOf("---");
            assertThat(output.subList(0, middle)).containsExactlyInAnyOrderElementsOf(written);
            assertThat(output.subList(middle + 1, output.size())).hasSize(7).containsExactlyInAnyOrderElementsOf(
                    client.<Page, List<String>>read("page", Page.TYPE, CommentsInJavaIT::lines).join());
        }
    }

    private static void write(Page page) {
        Comments comments = page.comments();
        SharedString body = page.body();
        RichTexts.setMarkdown(body.collaborative(), "Pack the **tent**.\n\nBuy 🍎 and pegs.\n\nLeave early.\n\nSing.");
        String tent = comments.add(body, "the tent", ADA, "Which?");
        comments.edit(tent, comments.reply(tent, ADA, "Or none"), "Or both");
        comments.resolve(tent, ADA);
        comments.add(body, ".\nBuy 🍎", ADA, "Across blocks");
        comments.add(body, "early", ADA, "Found by its quotation");
        comments.add(body, "Sing", ADA, "Gone");
        RichTexts.setMarkdown(body.collaborative(), "Pack the **tent**.\n\nBuy 🍎 and pegs.");
        RichTexts.setMarkdown(body.collaborative(), "Pack the **tent**.\n\nBuy 🍎 and pegs.\n\nLeave early.");

        SharedString card = page.objects().create(SharedString.TYPE);
        card.insertText(0, "Pegs");
        page.cards().set("first", page.objects().handle(card).toJson());
        comments.add(card, "Pegs", ADA, "Behind a handle");
        assertThat(comments.threads()).filteredOn(CommentThread::orphaned).extracting(CommentThread::quote)
                .containsExactly("Sing");
    }

    private static List<String> lines(Page page) {
        return page.comments().threads().stream().map(thread -> {
            CommentThread.Resolution resolved = thread.resolved();
            List<JsonValue> line = new ArrayList<>(List.of(JsonValue.of(thread.id()), JsonValue.of(thread.quote()),
                    JsonValue.of(thread.from()), JsonValue.of(thread.to()),
                    JsonValue.of(resolved == null ? "" : resolved.author().name()),
                    millis(resolved == null ? null : resolved.time())));
            for (Comment comment : thread.comments()) {
                line.add(JsonArray.of(JsonValue.of(comment.id()), JsonValue.of(comment.author().id()),
                        JsonValue.of(comment.author().name()), JsonValue.of(comment.body()),
                        millis(comment.created()), millis(comment.edited())));
            }
            return new JsonArray(line).toJson();
        }).toList();
    }

    private static JsonValue millis(@Nullable Instant time) {
        return JsonValue.of(time == null ? 0.0 : (double) time.toEpochMilli());
    }
}
