package dev.thalweg.richtext;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Texts that JVM clients have opened, and that several threads use. */
class ClientTest {
    private static final DocumentType<SharedString> TYPE = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE));

    private static <T> void reviseWhileTyping(InMemoryService service, SharedDocument<T> backend,
            SharedDocument<T> user,
            Function<T, CollaborativeText> text) throws Exception {
        backend.edit(root -> RichTexts.setMarkdown(text.apply(root), "Version 0\n\nNotes:"));
        backend.synced().get(1, MINUTES);
        service.settled().get(1, MINUTES);
        CompletableFuture<Void> typing = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 20; i++) {
                user.edit(root -> text.apply(root).apply(
                        List.of(new TextEdit.Retain(text.apply(root).length() - 1), new TextEdit.Insert(" x"))));
            }
        });
        for (int i = 0; i < 10; i++) {
            String original = backend.read(root -> RichTexts.toMarkdown(text.apply(root)));
            String revised = original.replace("Version " + i, "Version " + (i + 1));
            backend.edit(root -> RichTexts.setMarkdown(text.apply(root), original, revised));
        }
        typing.get(1, MINUTES);
        CompletableFuture.allOf(backend.synced(), user.synced()).get(1, MINUTES);
        service.settled().get(1, MINUTES);
        for (SharedDocument<T> document : List.of(backend, user)) {
            String plain = document.read(root -> RichTexts.toPlainText(text.apply(root)));
            assertThat(plain).isEqualTo("Version 10\nNotes:" + " x".repeat(20));
        }
    }

    @Test
    void aSharedString() throws Exception {
        try (InMemoryService service = ThalwegClient.inMemory()) {
            reviseWhileTyping(service, service.client("backend").open("plan", TYPE).get(1, MINUTES),
                    service.client("ada").open("plan", TYPE).get(1, MINUTES), SharedString::collaborative);
        }
    }

    @Test
    void aLocalFirstText() throws Exception {
        try (InMemoryService service = ThalwegClient.inMemory()) {
            reviseWhileTyping(service, service.client("backend").openText("plan").get(1, MINUTES),
                    service.client("ada").openText("plan").get(1, MINUTES), text -> text.collaborative());
        }
    }

    @Test
    void aViewerCanOnlyRead() throws Exception {
        try (InMemoryService service = ThalwegClient.inMemory()) {
            service.client("backend").open("plan", TYPE).get(1, MINUTES)
                    .edit(string -> RichTexts.setMarkdown(string.collaborative(), "# Plan"));
            service.settled().get(1, MINUTES);
            SharedDocument<SharedString> plan = service
                    .client(JsonObject.of("id", JsonValue.of("eve")), List.of("doc:read"))
                    .open("plan", TYPE).get(1, MINUTES);
            service.settled().get(1, MINUTES);
            assertThatIllegalStateException()
                    .isThrownBy(() -> plan.edit(string -> RichTexts.setMarkdown(string.collaborative(), "mine")));
            String html = plan.read(string -> RichTexts.toHtml(string.collaborative()));
            assertThat(html).isEqualTo("<h1>Plan</h1>\n");
        }
    }
}
