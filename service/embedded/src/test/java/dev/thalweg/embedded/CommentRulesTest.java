package dev.thalweg.embedded;

import static dev.thalweg.embedded.Services.builder;
import static dev.thalweg.embedded.Services.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.embedded.DocumentAccess;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The authors of comments are protected without a call of {@code Comments.rule}. */
class CommentRulesTest {
    private static final DocumentType<Comments> REMARKS = DocumentType.of(parts -> Comments.in(parts, "remarks"));
    private static final DocumentType<Comments> NOTES = DocumentType.of(parts -> Comments.in(parts, "comments"));
    private static final EditRule<Comments> ANYTHING = EditRule.of(REMARKS, id -> true, edit -> {});

    @Test
    void onlyTheBackendRewritesTheCommentsThatTheTypeOfARuleDeclares() throws Exception {
        try (EmbeddedService service = builder().inMemory().rule(ANYTHING).start()) {
            assertThat(whoRewrites(service, client -> get(client.open("plan", REMARKS)))).containsExactly("backend");
        }
    }

    @Test
    void aClientWithTheAccessOfAWriterChangesOnlyItsOwnComments() throws Exception {
        try (EmbeddedService service = builder().inMemory().rule(ANYTHING).start()) {
            ThalwegClient ada = service.client(DocumentAccess.writer(service.tenant(), "ada"));
            ThalwegClient bob = service.client(DocumentAccess.writer(service.tenant(), "bob"));
            assertThat(isAccepted(get(ada.open("plan", REMARKS)),
                    comments -> comments.add(Target.DOCUMENT, "", new Author("ada", "ada"), "Too dear"))).isTrue();

            assertThat(isAccepted(get(ada.open("plan", REMARKS)), rewrite("Far too dear"))).isTrue();
            assertThat(isAccepted(get(bob.open("plan", REMARKS)), rewrite("I agree"))).isFalse();

            String stored = get(ada.read("plan", REMARKS,
                    comments -> comments.threads().getFirst().comments().getFirst().body()));
            assertThat(stored).isEqualTo("Far too dear");
        }
    }

    @Test
    void internalDocumentsNeedNoRuleAtAll() throws Exception {
        try (EmbeddedService service = builder().inMemory().start()) {
            get(service.client("backend").open("plan")).close();
            assertThat(whoRewrites(service, client -> get(Internal.open(client, "plan", NOTES))))
                    .containsExactly("backend");
        }
    }

    @Test
    void anOwnRuleReplacesTheModeratorsOfItsDocumentsOnly() throws Exception {
        var own = Comments.rule("remarks", "forum"::equals, edit -> edit.userId().equals("bob"));
        try (EmbeddedService service = builder().inMemory().rule(ANYTHING).rule(own).start()) {
            assertThat(whoRewrites(service, client -> get(client.open("forum", REMARKS)))).containsExactly("bob");
            assertThat(whoRewrites(service, client -> get(client.open("plan", REMARKS)))).containsExactly("backend");
        }
    }

    @Test
    void anOrdinaryMapMayBeNamedComments() throws Exception {
        var type = DocumentType.of(parts -> parts.object("comments", SharedMap.TYPE));
        try (EmbeddedService service = builder().inMemory().rule(EditRule.of(type, id -> true, edit -> {})).start()) {
            assertThat(isAccepted(get(user(service, "ada").open("plan", type)),
                    map -> map.set("a/b", JsonValue.of(1)))).isTrue();
        }
    }

    private static List<String> whoRewrites(EmbeddedService service,
            Function<ThalwegClient, SharedDocument<Comments>> open) {
        assertThat(isAccepted(open.apply(user(service, "ada")),
                comments -> comments.add(Target.DOCUMENT, "", new Author("ada", "ada"), "Too dear"))).isTrue();
        return List.of("bob", "backend").stream().filter(name -> isAccepted(
                open.apply(name.equals("backend") ? service.client(name) : user(service, name)),
                rewrite("Fine, says " + name))).toList();
    }

    private static Consumer<Comments> rewrite(String body) {
        return comments -> {
            var thread = comments.threads().getFirst();
            comments.edit(thread.id(), thread.comments().getFirst().id(), body);
        };
    }

    private static <T> boolean isAccepted(SharedDocument<T> document, Consumer<T> edit) {
        try (document) {
            document.edit(edit);
            return get(document.synced().handle((done, failure) -> failure == null));
        }
    }

    private static ThalwegClient user(EmbeddedService service, String id) {
        return service.client(new DocumentAccess(service.tenant(), JsonObject.of("id", JsonValue.of(id)),
                List.of(Scopes.READ, Scopes.WRITE, Scopes.INTERNAL)));
    }
}
