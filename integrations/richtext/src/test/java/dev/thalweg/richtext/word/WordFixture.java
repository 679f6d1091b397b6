package dev.thalweg.richtext.word;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;

/** A service with documents that have a text and comments. */
abstract class WordFixture {
    record Page(SharedString text, Comments comments) {}

    static final DocumentType<Page> TYPE = DocumentType
            .of(parts -> new Page(parts.object("text", SharedString.TYPE), Comments.in(parts, "comments")));
    static final WordFiles<Page> PLAIN = WordFiles.of(TYPE, Page::text);
    static final WordFiles<Page> WORD = PLAIN.withComments(Page::comments);
    static final WordFiles.Review NOTHING = new WordFiles.Review(0, 0, List.of(), List.of());
    static final Author ADA = new Author("ada", "Ada");
    static final Author SENDER = new Author("sam", "Sam");

    final InMemoryService service = ThalwegClient.inMemory();
    final ThalwegClient client = service.client("backend");
    /** The document to which the methods refer. */
    String id = "lease";

    @AfterEach
    void stop() {
        service.close();
    }

    void edit(Consumer<Page> edit) {
        try (var document = client.open(id, TYPE).join()) {
            document.edit(edit);
            document.synced().join();
        }
    }

    <R> R read(Function<Page, R> reader) {
        return client.read(id, TYPE, reader).join();
    }

    void write(String markdown) {
        edit(page -> RichTexts.setMarkdown(page.text().collaborative(), markdown));
    }

    void suggest(String markdown) {
        edit(page -> RichTexts.setMarkdown(Suggestions.by(ADA, page.text()), markdown));
    }

    /** Continues with a new document, and returns the omissions. */
    List<String> create(byte[] file) {
        id += "-imported";
        return describe(WORD.create(client, id, file).join());
    }

    static List<String> describe(List<Omission> omissions) {
        return omissions.stream().map(each -> each.kind() + ": " + each.content()).toList();
    }

    byte[] export() {
        return WORD.export(client, id).join().bytes();
    }

    byte[] sent(String markdown) {
        write(markdown);
        return export();
    }

    /** Also checks that the base stays. */
    WordFiles.Review review(byte[] file) {
        Function<Page, List<TextEdit>> base = page -> SuggestionKeys.base(page.text().collaborative().contents());
        List<TextEdit> before = read(base);
        WordFiles.Review review = WORD.review(client, id, file, SENDER).join();
        assertThat(read(base)).as("the base of %s", id).isEqualTo(before);
        return review;
    }

    void accept(String author) {
        edit(page -> Suggestions.accept(page.text(), idsOf(page, author)));
    }

    void decline(String author) {
        edit(page -> Suggestions.decline(page.text(), idsOf(page, author)));
    }

    static List<String> idsOf(Page page, String author) {
        return Suggestions.list(page.text()).stream().filter(each -> each.author().name().equals(author))
                .map(Suggestion::id).toList();
    }

    String html() {
        return read(page -> RichTexts.toHtml(page.text().collaborative()));
    }

    String declined() {
        return read(page -> RichTexts.toMarkdown(page.text().collaborative())).strip();
    }

    String accepted() {
        return read(page -> RichTexts.toMarkdown(Suggestions.accepted(page.text()))).strip();
    }

    List<String> suggestions() {
        return read(page -> Suggestions.list(page.text())).stream()
                .map(each -> each.author().id() + " -" + each.deleted() + " +" + each.inserted()
                        + String.join("", each.formatted()))
                .toList();
    }

    List<String> threads() {
        return read(page -> page.comments().threads()).stream().map(thread -> thread.quote()
                + thread.comments().stream().map(each -> each.author().id() + " " + each.body()).toList()
                + (thread.resolved() == null ? "" : " resolved")).toList();
    }
}
