package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import java.lang.management.ManagementFactory;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The service checks the undo of a decision on many suggestions without comparing all pairs of them. */
class ManySuggestionsTest {
    private static final DocumentType<SharedString> TEXT = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE));

    private static String html(int count, String word) {
        return IntStream.range(0, count).mapToObj(i -> "<p>Shelf " + i + " is " + word + " today.</p>")
                .collect(Collectors.joining());
    }

    private static long bytesPerSuggestion(int count) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (InMemoryService service = ThalwegClient.inMemory()) {
            SharedDocument<SharedString> stock = service.client("ada")
                    .open("stock", TEXT, text -> RichTexts.setHtml(text.collaborative(), html(count, "full"))).join();
            stock.edit(text -> RichTexts.setHtml(Suggestions.by(new Author("ada", "ada"), text), html(count, "bare")));
            stock.edit(text -> Suggestions.accept(text, Suggestions.list(text).stream().map(Suggestion::id).toList()));
            stock.synced().join();
            long before = threads.getTotalThreadAllocatedBytes();
            stock.undo();
            stock.synced().join();
            long bytes = threads.getTotalThreadAllocatedBytes() - before;
            int restored = stock.read(text -> Suggestions.list(text).size());
            assertThat(restored).isEqualTo(count);
            return bytes / count;
        }
    }

    @Test
    void tenTimesAsManyCostAboutTheSameEach() {
        // The first round also loads classes.
        long unused = bytesPerSuggestion(10);
        long few = bytesPerSuggestion(100);
        assertThat(bytesPerSuggestion(1_000)).isLessThan(few * 3 / 2);
    }
}
