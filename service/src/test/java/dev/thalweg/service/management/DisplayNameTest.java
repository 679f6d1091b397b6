package dev.thalweg.service.management;

import static dev.thalweg.service.management.Setting.get;
import static dev.thalweg.service.management.Setting.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pending suggestions and comments of a user whose next token has another name. */
class DisplayNameTest {
    private static final List<String> REVIEWER = List.of(Scopes.READ, "part:suggest:body", "part:write:comments",
            "part:write:files");
    private static final Author BEFORE = new Author("rex", "Rex Miler");
    private static final Author AFTER = new Author("rex", "Rex Miller");
    /* It has the members of a resolution. */
    private static final JsonValue FILE = JsonObject.builder().put("author", "rex").put("name", "notes.txt")
            .put("time", 5).build();

    record Page(SharedString body, Comments comments, SharedMap files) {
        static final DocumentType<Page> TYPE = DocumentType.of(parts -> new Page(
                parts.object("body", SharedString.TYPE), Comments.in(parts, "comments"),
                parts.object("files", SharedMap.TYPE))).undoAll();

        void suggest(Author author, String markdown) {
            RichTexts.setMarkdown(Suggestions.by(author, body), markdown);
        }

        List<Author> authors() {
            List<Author> all = new ArrayList<>(Suggestions.list(body).stream().map(Suggestion::author).toList());
            for (CommentThread thread : comments.threads()) {
                thread.comments().forEach(comment -> all.add(comment.author()));
                if (thread.resolved() != null) {
                    all.add(thread.resolved().author());
                }
            }
            return all;
        }
    }

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<RejectedEdit> rejected = new CopyOnWriteArrayList<>();
    @TempDir
    private Path folder;
    private EmbeddedService service;
    private SharedDocument<Page> editor;
    private volatile Author present = BEFORE;

    @BeforeEach
    void start() throws Exception {
        service = Setting.MEMORY_EMBEDDED.builders(folder).get().rule(Comments.rule("comments", id -> true)).start();
        resources.add(service);
        ThalwegClient client = Setting.remote(service.address(), "ed", Setting.MANAGER);
        resources.add(client);
        editor = get(client.open("page", Page.TYPE,
                page -> RichTexts.setMarkdown(page.body().collaborative(), "an oak by the lake")));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : resources.reversed()) {
            resource.close();
        }
    }

    private ThalwegClient reviewer() {
        // A client does not use a token again that expires within 30 seconds.
        TokenIssuer issuer = present.equals(BEFORE) ? Setting.ISSUER.withLifetime(Duration.ofSeconds(29))
                : Setting.ISSUER;
        ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(service.address(), "acme"),
                (request, outcome) -> issuer
                        .provider(Setting.user("rex").with("name", JsonValue.of(present.name())), REVIEWER)
                        .token(request, outcome));
        resources.add(client);
        return client;
    }

    private static void review(SharedDocument<Page> rex) {
        rex.edit(page -> {
            String thread = page.comments().add(page.body(), "lake", BEFORE, "Which?");
            page.comments().resolve(thread, BEFORE);
            page.files().set("first", FILE);
        });
        rex.edit(page -> page.suggest(BEFORE, "an elm by the **lake**"));
    }

    private void assertAuthors(SharedDocument<Page> rex, Author... expected) {
        get(rex.synced());
        until(() -> editor.sequenceNumber() >= rex.sequenceNumber());
        assertThat(rejected).isEmpty();
        assertThat(List.of(rex.read(Page::authors), editor.read(Page::authors))).containsOnly(List.of(expected));
        assertThat(rex.<Object>read(page -> page.body().collaborative().contents()))
                .isEqualTo(editor.read(page -> page.body().collaborative().contents()));
    }

    @Test
    void storedEditsArriveWithTheNewName() throws Exception {
        Path store = folder.resolve("store");
        try (ThalwegClient client = reviewer()) {
            SharedDocument<Page> rex = get(client.open("page", Page.TYPE, store));
            rex.disconnect();
            review(rex);
            get(rex.stored());
        }
        present = AFTER;
        SharedDocument<Page> rex = get(reviewer().open("page", Page.TYPE, store));
        rex.onRejectedEdit(rejected::add);
        assertAuthors(rex, AFTER, AFTER, AFTER, AFTER);
        assertThat(editor.<JsonValue>read(page -> page.files().get("first"))).isEqualTo(FILE);
    }

    @Test
    void offlineEditsArriveAndCanBeUndoneAndRedone() {
        SharedDocument<Page> rex = get(reviewer().open("page", Page.TYPE));
        rex.onRejectedEdit(rejected::add);
        rex.edit(page -> page.suggest(BEFORE, "one oak by the lake"));
        get(rex.synced());
        rex.disconnect();
        review(rex);
        present = AFTER;
        rex.connect();
        assertAuthors(rex, BEFORE, AFTER, AFTER, AFTER, AFTER);
        assertThat(rex.undo()).isTrue();
        assertAuthors(rex, BEFORE, AFTER, AFTER);
        assertThat(rex.redo()).isTrue();
        assertAuthors(rex, BEFORE, AFTER, AFTER, AFTER, AFTER);
    }

    @Test
    void theServiceStillChecksNames() {
        present = AFTER;
        SharedDocument<Page> rex = get(reviewer().open("page", Page.TYPE));
        rex.onRejectedEdit(rejected::add);
        rex.edit(page -> page.files().set("first", FILE));
        get(rex.synced());
        rex.edit(page -> page.suggest(new Author("rex", "Ed"), "an elm by the lake"));
        until(() -> !rejected.isEmpty());
        assertThat(rejected.getFirst().reason()).contains("the name 'Rex Miller'");
    }
}
