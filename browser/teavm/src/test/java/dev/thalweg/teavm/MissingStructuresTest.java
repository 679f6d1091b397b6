package dev.thalweg.teavm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.BrowserContext;
import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Client;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.example.pages.Users;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A page that knows only maps works on a document in which a JVM client edits a string, a matrix and a tree. */
@Tag("slow")
class MissingStructuresTest {
    record Row(String name) {}

    record Rows(List<Row> rows) {}

    record Parts(SharedMap root, SharedString text, SharedMatrix grid, TypedTree<Rows> tree, DocumentObjects objects) {}

    private static final String CAUSE = "a Java page has those whose TYPE its code names";
    private static final DocumentType<Parts> TYPE = DocumentType.of(parts -> new Parts(
            parts.object("root", SharedMap.TYPE), parts.object("text", SharedString.TYPE),
            parts.object("grid", SharedMatrix.TYPE), parts.tree("tree", TreeTypes.of("rows", Rows.class)),
            parts.objects()));

    @AutoClose
    private static Site site;
    private static TestBackend backend;

    @AutoClose
    private final ThalwegClient bob = site.service.client("Bob");
    @AutoClose
    private final BrowserContext device = site.device();
    private final CommandedPage page = CommandedPage.open(site, device, backend.path);

    @BeforeAll
    static void start() throws Exception {
        site = new Site();
        backend = new TestBackend(site, "/thalweg");
    }

    private SharedDocument<Parts> create(String id) {
        return bob.open(id, TYPE, parts -> {
            parts.tree().initialize(new Rows(List.of()));
            parts.grid().insertCols(0, 2);
        }).join();
    }

    /* Only the matrix refers to the new string and the attachment. */
    private static void write(SharedDocument<Parts> document, String word) {
        Handle attachment = document.uploadBlob(new byte[] {(byte) word.charAt(0)}).join();
        document.edit(parts -> {
            parts.text().insertText(0, word);
            parts.tree().root().array("rows", Row.class).add(new Row(word));
            SharedString note = parts.objects().create(SharedString.TYPE);
            note.insertText(0, word);
            parts.grid().insertRows(0, 1);
            parts.grid().setCells(0, 0, 2, List.of(parts.objects().handle(note).toJson(), attachment.toJson()));
            parts.root().set(word, JsonValue.of(true));
        });
        document.synced().join();
    }

    private static ThalwegClient client(Client kind, ChannelType<?>... types) {
        return ThalwegClient.at(ServiceEndpoint.at(site.service.address(), "tinylicious"), Users.tokens("Bob"),
                ChannelTypes.of(types), kind);
    }

    private static void summarize(String id) {
        try (ThalwegClient client = client(ContainerServices.SUMMARIZER, SharedString.TYPE)) {
            var document = client.openExisting(id, DocumentType.of(TYPE.schema())).join();
            await().until(() -> document.connectionState() == ConnectionState.CONNECTED);
            RecordedOutcome<SummaryReport> written = new RecordedOutcome<>();
            document.edit(container -> container.summarize(written));
            await().untilAsserted(() -> assertThat(document.<SummaryReport>read(_ -> written.get())).isNotNull());
        }
    }

    private void receive(String word) {
        page.tab().page().waitForCondition(() -> {
            try {
                return page.ask("get", "key", word) != null;
            } catch (ProtocolException e) {
                throw new AssertionError(e);
            }
        });
    }

    /* A new client loads the latest summary. */
    private static void assertIntact(String id, List<String> words, String... keys) {
        try (ThalwegClient late = site.service.client("Eve")) {
            late.cleanup().removeUnusedAttachments(id, Duration.ZERO).join();
            SharedDocument<Parts> document = late.openExisting(id, TYPE).join();
            document.synced().join();
            document.edit(parts -> {
                assertThat(parts.root().keys()).containsAll(words).containsAll(List.of(keys));
                assertThat(parts.text().getText()).isEqualTo(String.join("", words.reversed()));
                assertThat(parts.tree().root().value().rows()).extracting(Row::name).isEqualTo(words);
            });
            for (int row = 0; row < words.size(); row++) {
                int at = row;
                String word = words.reversed().get(row);
                assertThat(document.<String>read(all -> all.objects().find(handle(all, at, 0), SharedString.TYPE)
                        .orElseThrow().getText())).isEqualTo(word);
                assertThat(document.readBlob(document.read(all -> handle(all, at, 1))).join())
                        .containsExactly(word.charAt(0));
            }
        }
    }

    private static Handle handle(Parts parts, int row, int column) {
        return Objects.requireNonNull(Handle.read(parts.grid().getCell(row, column)));
    }

    @Test
    void liveEditsAStoreAndADraft() throws Exception {
        SharedDocument<Parts> document = create("live");
        write(document, "one");
        page.ask("open", "document", "live", "store", "");
        assertThat(page.ask("parts")).isEqualTo(JsonArray.ofStrings(List.of("root")));
        write(document, "two");
        receive("two");
        page.ask("disconnect");
        page.ask("set", "key", "stored");
        page.ask("stored");
        write(document, "three");

        page.reload();
        page.ask("open", "document", "live", "store", "");
        page.ask("synced");
        page.ask("draft", "document", "live", "key", "drafted");
        write(document, "four");
        receive("four");
        assertIntact("live", List.of("one", "two", "three", "four"), "stored", "drafted");
    }

    @Test
    void theElectedPageWritesOnlySummariesThatHaveEverything() throws Exception {
        SharedDocument<Parts> document = create("elected");
        write(document, "one");
        summarize("elected");
        page.ask("elect", "document", "elected");
        page.ask("set", "key", "first");
        page.tab().line("summarized");
        assertIntact("elected", List.of("one"), "first");

        write(document, "two");
        receive("two");
        page.ask("set", "key", "second");
        page.ask("synced");
        assertIntact("elected", List.of("one", "two"), "first", "second");
    }

    @Test
    void copiesAreRefusedWithTheCause() throws Exception {
        write(create("template"), "one");
        page.ask("open", "document", "template");
        assertThat(page.failure("copy", "document", "template").toJson()).contains("422", CAUSE);
        // A page that calls duplicate gets the code of strings with it.
        try (ThalwegClient small = client(ContainerServices.WRITER, SharedMap.TYPE)) {
            assertThatThrownBy(small.duplicate("template", "copy",
                    DocumentType.of(parts -> parts.object("root", SharedMap.TYPE)), _ -> {})::join)
                    .hasMessageContaining(CAUSE);
        }
        assertThat(bob.openExisting("copy", TYPE)).failsWithin(Duration.ofSeconds(30));
    }
}
