package dev.thalweg.dds.string;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.thalweg.dds.string.StringNetwork.Client;
import dev.thalweg.json.JsonObject;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A text that was inserted at once, and has an interval in each line. */
class ManyIntervalsTest {
    private static final String LINE = "An old 🍐🍐 tree\n";

    private static List<String> fill(SharedString text, int lines) {
        text.insertText(0, LINE.repeat(lines));
        return IntStream.range(0, lines).mapToObj(i -> text.getIntervalCollection("c").add(i * LINE.length() + 1,
                i * LINE.length() + 13, JsonObject.EMPTY)).toList();
    }

    private static long bytesPerReplacement(int lines) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        SharedString text = SharedString.TYPE.create("text", "ada");
        List<String> ids = fill(text, lines);
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int at = 3; at < text.getLength(); at += LINE.length()) {
            text.replaceText(at, at + 3, "odd");
        }
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(text.getIntervalCollection("c").getIntervalById(ids.getLast()).start())
                .isEqualTo((lines - 1) * LINE.length() + 1);
        return bytes / lines;
    }

    @Test
    void anEditDoesNotVisitAllIntervals() {
        // The first round also loads classes.
        long unused = bytesPerReplacement(10);
        long few = bytesPerReplacement(300);
        assertThat(bytesPerReplacement(3_000)).isLessThan(few * 3 / 2);
    }

    @Test
    void theTextAndItsIntervalsAreResubmittedWhole() {
        StringNetwork network = new StringNetwork();
        Client ada = network.join();
        Client ben = network.join();
        List<String> ids = fill(ada.string, 200);
        ada.reconnect();
        network.settle();
        assertThat(ben.string.getText()).isEqualTo(LINE.repeat(200));
        assertThat(ids.stream().map(id -> ben.string.getIntervalCollection("c").getIntervalById(id).start()))
                .isEqualTo(IntStream.range(0, 200).mapToObj(i -> i * LINE.length() + 1).toList());
    }
}
