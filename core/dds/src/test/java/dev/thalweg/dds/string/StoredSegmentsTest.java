package dev.thalweg.dds.string;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.sequence.internal.Chunks;
import dev.thalweg.dds.sequence.internal.History;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the shortcut for plain texts with the reader of all summaries. */
class StoredSegmentsTest {
    @ParameterizedTest
    @ValueSource(strings = {"plain", "\"a\"\n\\ \uD83C\uDF0A", ",\"segmentTexts\":[\"x\"],\"headerMetadata\":{"})
    void theShortcutReadsWhatIsWrittenAndNoDamagedHeaderDifferently(String text) throws ProtocolException {
        Chunks chunks = new Chunks(false, 10_000);
        chunks.add(JsonValue.of(text), text.length(), null, List.of());
        String header = Objects.requireNonNull(chunks.write(47, 47).build().text("header"));

        assertThat(Objects.requireNonNull(StoredSegments.readPlain(header)).text()).isEqualTo(text);
        for (int i = 0; i < header.length(); i++) {
            compare(header.substring(0, i));
            for (String replacement : List.of("", "7", "\"", ",", "\\", header.substring(i, i + 1))) {
                compare(header.substring(0, i) + replacement + header.substring(i + 1));
            }
        }
    }

    private static void compare(String header) throws ProtocolException {
        StoredSegments plain = StoredSegments.readPlain(header);
        if (plain != null) {
            List<Object> read = new ArrayList<>();
            Chunks.read(new SummaryBuilder().text("header", header).build(), "summary", read::add,
                    (segment, insertion, removals) -> read.add(JsonCasts.string(segment, "segment")));
            assertThat(read).containsExactly(new History(new StringKernel(plain).sequence()).start(), plain.text());
        }
    }
}
