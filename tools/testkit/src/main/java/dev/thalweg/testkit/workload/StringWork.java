package dev.thalweg.testkit.workload;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Workloads of a SharedString. {@code tools/bench/peers/fluid/bench.mjs} performs the same with Fluid's. */
final class StringWork {
    /** An edit of a recorded history. */
    record Patch(int position, int removed, String text) {}

    private static final String STYLE = "style";
    private static final int WRITERS = 4;
    private static final int CONCURRENT_EDITS = 20;
    private static final int SUMMARY_SEGMENTS = 20_000;

    private StringWork() {}

    /** One client types, and another receives each edit before the next is made. */
    static Workload.Round typing(List<Patch> history) {
        return editing(2, clients -> {
            SharedString string = clients.channel(0);
            for (Patch patch : history) {
                if (patch.removed() > 0) {
                    string.removeText(patch.position(), patch.position() + patch.removed());
                }
                if (!patch.text().isEmpty()) {
                    string.insertText(patch.position(), patch.text());
                }
                clients.deliver();
            }
        });
    }

    /** Four clients type, delete and annotate at their cursors. Each makes five edits before it sees the others'. */
    static Workload.Round writers(int operations) {
        return editing(WRITERS, clients -> {
            Xorshift chance = new Xorshift(17);
            int[] cursors = new int[WRITERS];
            for (int i = 0; i < operations; i++) {
                int writer = i % WRITERS;
                SharedString string = clients.channel(writer);
                int length = string.getLength();
                int what = chance.below(100);
                int at = what < 5 ? chance.below(length + 1) : Math.min(cursors[writer], length);
                if (what < 80 || at < 5) {
                    string.insertText(at, String.valueOf((char) ('a' + i % 26)));
                    cursors[writer] = at + 1;
                } else if (what < 95) {
                    string.removeText(at - 1, at);
                    cursors[writer] = at - 1;
                } else {
                    string.annotateRange(at - 5, at, style(1 + chance.below(3)));
                }
                if (i % CONCURRENT_EDITS == CONCURRENT_EDITS - 1) {
                    clients.deliver();
                }
            }
            clients.deliver();
        });
    }

    /** Loads a summary with a million characters in segments of 50, and reads the text. */
    static Workload.Round loading() {
        return new Workload.Round() {
            // Released after loading, so that only what the string keeps of it counts as its memory.
            private SummaryNode.Tree summary = largeSummary();
            private @Nullable SharedString loaded;

            @Override
            public void play() {
                try {
                    SharedString string = SharedString.TYPE.load("channel", "reader", summary);
                    if (string.getText().length() != string.getLength()) {
                        throw new IllegalStateException("the text is incomplete");
                    }
                    loaded = string;
                    summary = SummaryNode.Tree.EMPTY;
                } catch (ProtocolException e) {
                    throw new IllegalStateException("cannot load the summary", e);
                }
            }

            @Override
            public String end() {
                return digest(Objects.requireNonNull(loaded));
            }
        };
    }

    private static SummaryNode.Tree largeSummary() {
        SharedString string = SharedString.TYPE.create("channel", "writer");
        for (int i = 0; i < SUMMARY_SEGMENTS; i++) {
            string.insertText(string.getLength(), (100_000 + i) + " lines of a long text, each with its style.\n",
                    i % 2 == 0 ? JsonObject.EMPTY : style(i % 10));
        }
        return ChannelDriver.of(string).summarize();
    }

    private static Workload.Round editing(int count, Consumer<Clients<SharedString>> edits) {
        Clients<SharedString> clients = new Clients<>(SharedString.TYPE, count);
        return new Workload.Round() {
            @Override
            public void play() {
                edits.accept(clients);
            }

            @Override
            public String end() {
                String first = digest(clients.channel(0));
                for (int i = 1; i < count; i++) {
                    String other = digest(clients.channel(i));
                    if (!other.equals(first)) {
                        throw new IllegalStateException("the channels differ: " + first + " and " + other);
                    }
                }
                return first;
            }
        };
    }

    private static JsonObject style(int style) {
        return JsonObject.of(STYLE, JsonValue.of(style));
    }

    /** Returns the length, and a hash of the characters and their styles. */
    private static String digest(SharedString string) {
        int hash = 0;
        for (Segment segment : string.getSegments(0, string.getLength())) {
            int style = segment.properties().get(STYLE) instanceof JsonNumber number ? (int) number.value() : 0;
            String text = ((Segment.Text) segment).text();
            for (int i = 0; i < text.length(); i++) {
                hash = hash * 31 + text.charAt(i) + style;
            }
        }
        return string.getLength() + " " + hash;
    }
}
