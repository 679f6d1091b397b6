package org.example.assistant;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.Codecs;
import dev.thalweg.spring.test.TestClients;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;

/** A user who has the notes open. */
final class Ada implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(1);
    static final String PASSWORD = "only-for-tests";
    static final String AUTHORIZATION = authorization(PASSWORD);

    private final ThalwegClient client;
    private final SharedDocument<SharedString> notes;
    private final PresenceValue<String> activity;

    /** Opens the notes, and replaces their content. */
    Ada(TestClients clients, String markdown) {
        client = clients.of("ada");
        notes = client.openExisting(Notes.ID, Notes.TYPE).join();
        activity = notes.presence(Activity.NAME, Codecs.STRING);
        notes.edit(text -> Suggestions.decline(text, ids(text)));
        edit(old -> markdown);
    }

    static String authorization(String password) {
        return "Basic " + Base64.getEncoder().encodeToString(("ada:" + password).getBytes(UTF_8));
    }

    /* One call reads and writes, so that no chunk of the assistant arrives in between. */
    private void edit(UnaryOperator<String> change) {
        notes.edit(text -> RichTexts.setMarkdown(text.collaborative(),
                change.apply(RichTexts.toMarkdown(text.collaborative()))));
        notes.synced().join();
    }

    void replace(String old, String replacement) {
        edit(markdown -> markdown.replace(old, replacement));
    }

    String markdown() {
        return notes.read(text -> RichTexts.toMarkdown(text.collaborative()));
    }

    /** Types before some words, which may be suggested. */
    void typeBefore(String words, String typed) {
        notes.edit(text -> {
            int position = 0;
            while (!text.getText(position, position + words.length()).equals(words)) {
                position++;
            }
            text.insertText(position, typed);
        });
        notes.synced().join();
    }

    /** Returns each pending suggestion as its deleted and its inserted text. */
    List<String> suggestions() {
        return notes.read(Suggestions::list).stream().map(each -> each.deleted() + ">" + each.inserted()).toList();
    }

    /** Waits for some suggestions, accepts them, and returns the notes. */
    String accept(String... expected) {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(suggestions()).containsExactly(expected));
        notes.edit(text -> Suggestions.accept(text, ids(text)));
        notes.synced().join();
        return markdown();
    }

    private static List<String> ids(SharedString text) {
        return Suggestions.list(text).stream().map(Suggestion::id).toList();
    }

    boolean sees(String presence) {
        return activity.others().stream().anyMatch(other -> presence.equals(other.name() + " is " + other.value()));
    }

    String lastAuthor() {
        return client.history(Notes.ID).join().periods().getFirst().users().getFirst().name();
    }

    @Override
    public void close() {
        client.close();
    }
}
