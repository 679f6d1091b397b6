package dev.thalweg.stub;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the suggestions of the tab "Document" with a real service. */
class DemoProofreaderTest {
    private static final String ID = DemoProofreader.PREFIX + "1";

    private final DemoTokens tokens = new DemoTokens("tinylicious", "12345");
    private ThalwegServer server;
    private ThalwegClient visitor;
    private DemoProofreader proofreader;

    @BeforeEach
    void start() throws Exception {
        server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), new MemoryStore());
        visitor = ThalwegClient.at(server.address(), tokens.provider("A"));
        proofreader = new DemoProofreader(tokens, server::address);
    }

    @AfterEach
    void stop() throws Exception {
        visitor.close();
        server.close();
    }

    @Test
    void eachPhraseIsSuggestedOnceAndTheTextChangesWhenAVisitorAccepts() throws Exception {
        String original = "Prior to dusk, read [the plan](https://example.org/asap) and move the boats ASAP.\n";
        get(visitor.open(ID, DemoProofreader.TYPE, text -> RichTexts.setMarkdown(text.collaborative(), original)))
                .close();
        assertThat(proofread(ID)).isTrue();
        assertThat(proofread(ID)).isTrue();

        var document = get(visitor.openExisting(ID, DemoProofreader.TYPE));
        List<Suggestion> suggestions = get(visitor.read(ID, DemoProofreader.TYPE, Suggestions::list));
        assertThat(suggestions).extracting(Suggestion::inserted).containsExactly("Before", "at once");
        assertThat(suggestions).extracting(Suggestion::author).containsOnly(DemoProofreader.AUTHOR);
        assertThat(markdown()).isEqualTo(original);

        document.edit(text -> Suggestions.accept(text, suggestions.stream().map(Suggestion::id).toList()));
        get(document.synced());
        assertThat(markdown())
                .isEqualTo("Before dusk, read [the plan](https://example.org/asap) and move the boats at once.\n");
        assertThat(proofread(ID)).isFalse();
    }

    @Test
    void otherAndMissingDocumentsAreRefused() {
        assertThatThrownBy(() -> proofread("contract")).hasMessageContaining("must begin with thalweg-demo-report-");
        assertThatThrownBy(() -> proofread(ID)).hasMessageContaining("no document " + ID);
    }

    private boolean proofread(String id) throws Exception {
        return get(proofreader.answerLater(JsonObject.of("document", JsonValue.of(id))).toCompletableFuture())
                .optionalBool("found", false);
    }

    private String markdown() throws Exception {
        return get(visitor.read(ID, DemoProofreader.TYPE, text -> RichTexts.toMarkdown(text.collaborative())));
    }
}
