package dev.thalweg.bench.breadth;

import static dev.thalweg.bench.breadth.Feature.expect;
import static dev.thalweg.bench.breadth.Users.times;
import static dev.thalweg.testkit.async.Futures.join;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.richtext.RichTextChanges;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.word.WordFiles;
import dev.thalweg.schema.DocumentType;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** HTML, Markdown, comments, suggestions and Word files, for a text with n paragraphs. */
final class RichTextFeatures {
    private static final DocumentType<Rules> TYPE = DocumentType
            .of(parts -> new Rules(parts.object("text", SharedString.TYPE), Comments.in(parts, "comments")));
    private static final WordFiles<Rules> WORD = WordFiles.of(TYPE, Rules::text).withComments(Rules::comments)
            .withOriginals();
    private static final Author ADA = new Author("ada", "Ada");

    private record Rules(SharedString text, Comments comments) {}

    private RichTextFeatures() {}

    static List<Feature<?>> all() {
        return List.of(html(), comments(), suggestions(), word());
    }

    private static String paragraphs(int count, String who) {
        return new Random(1).ints(count, 100_000, 1_000_000)
                .mapToObj(
                        room -> "<p>Each " + who + " returns the key of room <strong>" + room
                                + "</strong> before noon.</p>\n")
                .collect(Collectors.joining());
    }

    private static void setHtml(Rules rules, int count, String who) {
        RichTexts.setHtml(rules.text().collaborative(), paragraphs(count, who));
    }

    private static Feature<Users<Rules>> onText(String name, int size) {
        return new Feature<>("Java", name, size,
                run -> Users.embedded(run, TYPE, rules -> setHtml(rules, run.size, "guest")));
    }

    private static Feature<?> html() {
        return new Feature<>("Java", "rich text", 200, run -> Users.embedded(run, TYPE, rules -> {}))
                .timed("import n paragraphs of HTML", (users, n) -> users.edit(rules -> setHtml(rules, n, "guest")))
                .timed("export HTML", (users, n) -> expect(
                        users.editor.read(rules -> RichTexts.toHtml(rules.text().collaborative())),
                        paragraphs(n, "guest")))
                .timed("revise each paragraph as Markdown", (users, n) -> users.edit(rules -> {
                    String markdown = RichTexts.toMarkdown(rules.text().collaborative());
                    RichTexts.setMarkdown(rules.text().collaborative(), markdown.replace("guest", "diner"));
                }))
                .timed("show the changes as HTML", (users, n) -> join(RichTextChanges.toHtml(users.client, users.id, 0,
                        users.editor.sequenceNumber(), TYPE, Rules::text)));
    }

    private static Feature.Action<Users<Rules>> eachThread(BiConsumer<Comments, String> action) {
        return (users, n) -> users.edit(rules -> {
            List<CommentThread> threads = rules.comments().threads();
            expect(threads.size(), n);
            threads.forEach(thread -> action.accept(rules.comments(), thread.id()));
        });
    }

    private static Feature<?> comments() {
        return onText("comments", 400)
                .timed("add n threads", (users, n) -> users.edit(rules -> {
                    int length = rules.text().getLength() / n;
                    times(n, i -> rules.comments().add(rules.text(), i * length + 6, i * length + 27, ADA, "Who?"));
                }))
                .timed("reply to each", eachThread((comments, id) -> comments.reply(id, ADA, "Anybody")))
                .timed("resolve each", eachThread((comments, id) -> comments.resolve(id, ADA)))
                .timed("delete each", eachThread(Comments::delete));
    }

    private static Feature<?> suggestions() {
        return onText("suggested HTML", 100)
                .timed("suggest n replacements", (users, n) -> users
                        .edit(rules -> RichTexts.setHtml(Suggestions.by(ADA, rules.text()), paragraphs(n, "diner"))))
                .timed("accept all", (users, n) -> users.edit(rules -> expect(Suggestions.accept(rules.text(),
                        Suggestions.list(rules.text()).stream().map(Suggestion::id).toList()), n)))
                .timed("undo the decision", (users, n) -> users.undo());
    }

    /** A text, the Word file that was last made of it, and the id of its imported copy. */
    private static final class Exchange {
        private final Users<Rules> users;
        private final String copy = Services.newId();
        private byte[] file = {};

        Exchange(Run run) throws Exception {
            users = Users.embedded(run, TYPE, rules -> setHtml(rules, run.size, "guest"));
        }
    }

    private static Feature<?> word() {
        return new Feature<>("Java", "Word file", 100, Exchange::new)
                .timed("export n paragraphs",
                        (word, n) -> word.file = join(WORD.export(word.users.client, word.users.id)).bytes())
                .timed("import", (word, n) -> join(WORD.create(word.users.client, word.copy, word.file)))
                .untimed((word, n) -> {
                    try (var copy = join(word.users.client.open(word.copy, TYPE))) {
                        copy.edit(rules -> setHtml(rules, n, "diner"));
                    }
                })
                .timed("redline n changes",
                        (word, n) -> word.file = join(WORD.redline(word.users.client, word.copy, ADA)).bytes())
                .timed("receive the response", (word, n) -> join(
                        WORD.receive(word.users.client, word.copy, word.file, new Author("bob", "Bob"))));
    }
}
