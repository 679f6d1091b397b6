package dev.thalweg.richtext.word;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Reviews exports that were edited and saved in LibreOffice 7.4. The folder "libreoffice" has their texts as NAME.md, and
 * each file as NAME.docx with the expected result as NAME.txt.
 */
class SavedByLibreOfficeTest extends WordFixture {
    private static byte[] resource(String name) throws IOException {
        try (InputStream in = Objects
                .requireNonNull(SavedByLibreOfficeTest.class.getResourceAsStream("/libreoffice/" + name), name)) {
            return in.readAllBytes();
        }
    }

    private static String text(String name) throws IOException {
        return new String(resource(name), StandardCharsets.UTF_8).replace("\r", "");
    }

    private void reviews(String name) throws IOException {
        // The point of an export depends on how the text was stored, so the file gets the properties of a new one.
        Map<String, String> parts = TestFiles.parts(resource(name + ".docx"));
        parts.put("docProps/custom.xml", TestFiles.parts(export()).get("docProps/custom.xml"));
        byte[] file = TestFiles.zip(parts);
        WordFiles.Review review = review(file);
        String result = Stream.of(suggestions(), threads(), describe(review.omissions())).flatMap(List::stream)
                .map(line -> line.replace("\n", "¶").strip() + "\n").collect(Collectors.joining()) + "\n"
                + accepted().replaceAll("\\((data:|/_blobs/)[^)]*", "($1") + "\n";
        assertThat(result).isEqualTo(text(name + ".txt"));
        assertThat(review.conflicts()).isEmpty();
        assertThat(review(file)).isEqualTo(new WordFiles.Review(0, 0, List.of(), review.omissions()));
    }

    @ParameterizedTest
    @CsvSource({"lease,words", "lease,untracked", "lease,formats", "lease,paragraphs", "lists,lists", "table,table",
        "pictures,pictures"})
    void editsBecomeSuggestions(String text, String file) throws IOException {
        write(text(text + ".md"));
        reviews(file);
    }

    @Test
    void commentsAndRepliesArrive() throws IOException {
        write(text("lease.md"));
        edit(page -> page.comments().add(page.text(), "Monday", ADA, "Is that early enough?"));
        reviews("comments");
    }

    @Test
    void aSecondRoundAnswersTheFirst() throws IOException {
        write(text("lease.md"));
        reviews("first-round");
        reviews("second-round");
        accept("Bo");
        assertThat(declined()).contains("within 60 working days of");
    }
}
