package dev.thalweg.service.access;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.TextEdit;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The production service, which knows no type of the document, limits a token to suggestions. */
class ReviewerTokenTest {
    private static final DocumentType<SharedString> TERMS = DocumentType
            .of(parts -> parts.object("terms", SharedString.TYPE));

    @Test
    void acceptsASuggestionAndRejectsADirectEdit(@TempDir Path folder) throws Exception {
        try (Node node = Node.inFolder(folder);
                ThalwegClient owner = client(node, "ed", Scopes.ALL);
                ThalwegClient reviewer = client(node, "rita", List.of(Scopes.READ, "part:suggest:terms"))) {
            get(owner.open("lease", TERMS, text -> text.insertText(0, "No pets"))).close();
            SharedDocument<SharedString> lease = get(reviewer.open("lease", TERMS));
            lease.edit(text -> Suggestions.by(new Author("rita", "rita"), text)
                    .apply(List.of(new TextEdit.Retain(3), new TextEdit.Insert("loud ", JsonObject.EMPTY))));
            get(lease.synced());
            CompletableFuture<RejectedEdit> rejected = new CompletableFuture<>();
            Subscription unused = lease.onRejectedEdit(rejected::complete);
            lease.edit(text -> text.removeText(1, 3));
            assertThat(get(rejected).code()).isEqualTo("suggestion-required");
            assertThat(get(owner.<SharedString, List<Suggestion>>read("lease", TERMS, Suggestions::list)))
                    .extracting(suggestion -> suggestion.inserted().strip()).containsExactly("loud");
        }
    }

    private static ThalwegClient client(Node node, String user, List<String> scopes) {
        return ThalwegClient.at(ServiceEndpoint.at("http://127.0.0.1:" + node.server.port(), Node.FIXED),
                new TokenIssuer(Node.FIXED, Node.FIXED_KEY).provider(JsonObject.of("id", JsonValue.of(user)), scopes));
    }
}
