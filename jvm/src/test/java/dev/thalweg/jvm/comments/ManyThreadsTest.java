package dev.thalweg.jvm.comments;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A call for one thread reads neither the other comments nor the whole text. */
class ManyThreadsTest {
    private static final Author ADA = new Author("Ada", "Ada");
    private static final String LINE = "Shelf %05d holds the spare parts.\n";

    /* Returns the bytes that the calls allocate for each thread. */
    private static long bytesPerThread(int count) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int length = LINE.formatted(0).length();
        long[] bytes = new long[1];
        try (InMemoryService service = ThalwegClient.inMemory()) {
            SharedDocument<Page> ada = service.client("Ada").open("stock", Page.TYPE, page -> page.body().insertText(0,
                    String.join("", IntStream.range(0, count).mapToObj(LINE::formatted).toList()))).join();
            ada.edit(page -> {
                bytes[0] -= threads.getCurrentThreadAllocatedBytes();
                List<String> ids = IntStream.range(0, count)
                        .mapToObj(i -> page.comments().add(page.body(), i * length + 12, i * length + 17, ADA, "Full?"))
                        .toList();
                ids.forEach(id -> page.comments().reply(id, ADA, "Yes"));
                ids.forEach(id -> page.comments().resolve(id, ADA));
                ids.forEach(id -> assertThat(page.comments().thread(id).orElseThrow().comments()).hasSize(2));
                ids.forEach(page.comments()::delete);
                bytes[0] += threads.getCurrentThreadAllocatedBytes();
                assertThat(page.comments().threads()).isEmpty();
            });
        }
        return bytes[0] / count;
    }

    @Test
    void theIndexFindsWhatASearchFinds() {
        Random random = new Random(1);
        String characters = random.ints(2_000, 'a', 'd').mapToObj(Character::toString).collect(Collectors.joining());
        SearchedText text = new SearchedText(characters);
        for (int from = 0; from + 12 <= characters.length(); from++) {
            String part = characters.substring(from, from + 5 + random.nextInt(8));
            assertThat(text.repeats(part)).as(part).isEqualTo(characters.indexOf(part) != characters.lastIndexOf(part));
        }
    }

    @Test
    void tenTimesAsManyThreadsCostAboutTheSameEach() {
        // The first round also loads classes.
        long unused = bytesPerThread(10);
        long few = bytesPerThread(100);
        assertThat(bytesPerThread(1_000)).isLessThan(few * 3 / 2);
    }
}
