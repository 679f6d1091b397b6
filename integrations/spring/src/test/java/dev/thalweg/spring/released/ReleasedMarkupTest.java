package dev.thalweg.spring.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.spring.released.Library.Sheet;
import dev.thalweg.testkit.CorpusFiles;
import dev.thalweg.text.TextEdit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The {@link Library} finds the same texts in its HTML columns as release 7fbaaf8b, and can still edit them. A row's title
 * begins with the prefix of its document.
 */
@Tag("slow")
@Tag("gate")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedMarkupTest {
    private static final String RELEASE = "7fbaaf8b";
    /* What Ada has typed into each column with the release. */
    private static final String TYPED = "Zq";
    private static final int CHANGED = 101;
    private static final int ONCE_EMPTY = 102;
    private static final int FIRST_OF_CORPUS = 1000;
    private static final long LIMIT_SECONDS = 60;

    private ReleasedApplication application;
    private JdbcTemplate sql;
    private ThalwegClient client;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        application = ReleasedApplication.start(RELEASE, folder, Library::start);
        sql = application.sql();
        client = application.client();
    }

    @AfterAll
    void stop() {
        application.close();
    }

    private SharedDocument<Sheet> open(String id) throws Exception {
        return client.openExisting(id, Library.TYPE).get(LIMIT_SECONDS, SECONDS);
    }

    private String lastAuthor(SharedDocument<Sheet> sheet) throws Exception {
        return client.changes(sheet.id(), 0, sheet.sequenceNumber()).get(LIMIT_SECONDS, SECONDS).getLast().user().id();
    }

    private static void save(SharedDocument<Sheet> sheet, Consumer<SharedString> edit) throws Exception {
        sheet.edit(parts -> edit.accept(parts.body()));
        sheet.synced().get(LIMIT_SECONDS, SECONDS);
    }

    private String column(int key) {
        return sql.queryForObject("select body from leaflet where id = ?", String.class, key);
    }

    /** Returns the characters with one for each marker, so that an index is a position. */
    static String characters(SharedString text) {
        return text.collaborative().contents().stream().map(each -> ((TextEdit.Insert) each).text())
                .collect(Collectors.joining());
    }

    static void typeAfter(SharedString text, int position, String keys) {
        var before = (TextEdit.Insert) text.collaborative().contents(position, position + 1).getFirst();
        text.collaborative()
                .apply(List.of(new TextEdit.Retain(position + 1), new TextEdit.Insert(keys, before.attributes())));
    }

    static String digest(SharedDocument<Sheet> sheet) throws Exception {
        String json = sheet.read(parts -> CanonicalJson.of(RichTexts.read(parts.body().collaborative()).toJson()));
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(json.getBytes(UTF_8)), 0, 8);
    }

    @TestFactory
    List<DynamicTest> aDocumentStillStandsForItsColumn() {
        List<DynamicTest> tests = sql.query("select id, title from leaflet where id < " + CHANGED, (row, index) -> {
            int key = row.getInt("id");
            String title = row.getString("title");
            return DynamicTest.dynamicTest(title,
                    () -> continueTyping(title.substring(0, title.indexOf('-') + 1), key));
        });
        assertThat(tests).hasSize(41);
        return tests;
    }

    private void continueTyping(String prefix, int key) throws Exception {
        String stored = column(key);
        try (var sheet = open(prefix + key)) {
            assertThat(lastAuthor(sheet)).as("the last author; a refresh means that the text differs").isEqualTo("ada");
            assertThat(sheet.canEdit("body")).as("the text is editable").isTrue();
            save(sheet, text -> typeAfter(text, characters(text).indexOf(TYPED), "x"));
        }
        assertThat(column(key)).isNotEqualTo(stored).isEqualTo(stored.replace(TYPED, "Zxq"));
    }

    /* This also shows that the other tests would notice a difference. */
    @Test
    void aColumnThatHasChangedSinceIsRefreshed() throws Exception {
        sql.update("update leaflet set body = replace(body, 'strong', 'em') where id = ?", CHANGED);
        try (var sheet = open("kept-" + CHANGED)) {
            assertThat(lastAuthor(sheet)).isEqualTo("thalweg#database");
        }
    }

    @Test
    void aRestoreEmptiesATextOnlyIfNoRefreshHasEditedItSince() throws Exception {
        String stored = column(ONCE_EMPTY) + "<p>Imported</p>";
        try (var sheet = open("kept-" + ONCE_EMPTY)) {
            var preview = client.restoreRequest(sheet.id(), 0).preview().get(LIMIT_SECONDS, SECONDS);
            assertThat(preview.omitted()).isEmpty();
            assertThat(preview.changes()).anyMatch(change -> change.part().equals("body"));

            sql.update("update leaflet set body = ? where id = ?", stored, ONCE_EMPTY);
            assertThat(client.restore(sheet.id(), 0).get(LIMIT_SECONDS, SECONDS).omitted()).singleElement().asString()
                    .contains("body");
        }
        assertThat(sql.queryForObject("select concat(title, '|', body) from leaflet where id = ?", String.class,
                ONCE_EMPTY)).isEqualTo("kept-empty|" + stored);
    }

    /* Other people own these columns, so the repository has only the digests of their texts. */
    @TestFactory
    Stream<DynamicTest> aColumnOfTheCorpusHasTheSameText() throws IOException {
        Path corpus = CorpusFiles.folder().resolve("html");
        if (!Files.isDirectory(corpus)) {
            System.out.println("Skipped: there is no " + corpus + "; LARGE_CORPORA says where the large corpora are.");
        }
        assumeTrue(Files.isDirectory(corpus));
        List<String> lines = Files.readAllLines(ReleasedApplication.dataOf(RELEASE).resolve("corpus.txt"));
        return lines.stream().map(line -> DynamicTest.dynamicTest(line, () -> {
            int key = FIRST_OF_CORPUS + lines.indexOf(line);
            String[] nameAndDigest = line.split(" ", 2);
            sql.update("insert into leaflet (id, version, title, body) values (?, 0, '', ?)", key,
                    Files.readString(corpus.resolve(nameAndDigest[0])));
            try (var sheet = open("kept-" + key)) {
                assertThat(digest(sheet)).isEqualTo(nameAndDigest[1]);
                assertThat(sheet.canEdit("body")).as("the text is editable").isTrue();
            }
        }));
    }
}
