package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.clause;
import static dev.thalweg.richtext.word.TestFiles.contract;
import static dev.thalweg.richtext.word.TestFiles.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.internal.FileDocuments;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.word.internal.store.LayoutDifferences;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.TextEdit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A word processor adds and drops empty paragraphs. */
class EmptyParagraphsTest extends RedlineFixture {
    private static byte[] form(int before, int after) {
        return contract(line(run("The stalls of the market are listed in annex ") + field("REF _Ref1 \\r", "1.1"))
                + "<w:p/>".repeat(before) + clause("", bookmarked("")) + "<w:p/>".repeat(after)
                + line("List of stalls"));
    }

    @ParameterizedTest
    @CsvSource({"2,0,1,0", "1,0,0,0", "0,0,2,0", "0,2,0,1", "1,1,0,2", "1,1,2,0", "2,2,0,0"})
    void theyAreNoChangeOfEitherSide(int before, int after, int savedBefore, int savedAfter) {
        open(form(before, after));
        byte[] saved = form(savedBefore, savedAfter);
        assertThat(answerWith(saved).review()).isEqualTo(NOTHING);
        assertThat(answerWith(redline()).review()).isEqualTo(NOTHING);
        assertThat(shown("main")).isEqualTo(TrackedFiles.shown(saved, "main"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void theyComeAndGoInSeveralRounds(int seed) throws IOException {
        Random random = new Random(seed);
        byte[] charter = Files.readAllBytes(Path.of("../../e2e/released/data/e453ba6a/word/charter.docx"));
        open(withOtherEmptyParagraphs(charter, random));
        for (String word : List.of("sixty", "Winter", "crew")) {
            assertThat(answerWith(withOtherEmptyParagraphs(redline(), random)).review()).as("%s", suggestions())
                    .isEqualTo(NOTHING);
            assertThat(shown("document")).isEqualTo(TrackedFiles.shown(original, "document"));
            replace(word, "other");
        }
    }

    /* The end of a table has a known fault. */
    private static byte[] withOtherEmptyParagraphs(byte[] file, Random random) {
        Map<String, String> parts = TestFiles.parts(file);
        parts.computeIfPresent("word/document.xml",
                (name, xml) -> Pattern.compile("(</w:p>|</w:tbl>|<w:body>)(<w:p/>)*+(?!</w:tc></w:tr></w:tbl>)")
                        .matcher(xml)
                        .replaceAll(end -> random.nextBoolean() ? "$0" : "$1" + "<w:p/>".repeat(random.nextInt(3))));
        return TestFiles.zip(parts);
    }

    @Test
    void aRecordThatTakesTheNumberForAnEmptyParagraphStillGivesARedline() {
        open(form(2, 0));
        answerWith(form(1, 0));
        int number = find("List") - 5;
        LayoutDifferences wrong = new LayoutDifferences();
        wrong.missing.put(number + 1, 1);
        wrong.formats.put(number, JsonObject.of(Clause.NUMBER, JsonNull.NULL));
        try (var files = FileDocuments.opener().open(client, id,
                DocumentType.of(parts -> parts.object("files", SharedMap.TYPE)), FileDocuments.Mode.EDIT).join()) {
            files.edit(map -> List.copyOf(map.keys()).forEach(key -> {
                if (map.get(key) instanceof JsonObject entry && entry.has("layout")) {
                    map.set(key, Attributes.changed(entry, wrong.write()));
                }
            }));
            files.synced().join();
        }
        assertThat(checked()).endsWith("{REF _Ref1 \\r|1.1}¶¶[+Ada]¶¶List of stalls¶");
    }

    @Test
    void weNumberAParagraphThatTheirFileLacksAndReferToIt() {
        open(form(0, 1));
        answerWith(form(0, 0));
        int empty = find("List") - 3;
        change(empty, new TextEdit.Retain(1, stored().attributes(empty - 2).with(Clause.ID, JsonValue.of("new"))));
        change(find("List"), embed(ComputedLabels.REFERENCE, "target", JsonValue.of("new")));
        assertThat(checked()).contains("|1.2}");
    }
}
