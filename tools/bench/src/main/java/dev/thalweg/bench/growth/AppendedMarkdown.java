package dev.thalweg.bench.growth;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.loopback.internal.LoopbackService;
import dev.thalweg.loopback.internal.LoopbackTimers;
import dev.thalweg.richtext.MarkdownAppender;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.List;

/** A program that appends an answer in chunks to a rich text, and deletes it when it is complete. */
final class AppendedMarkdown implements Grown {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("text", SharedString.TYPE).build();
    private static final int CHUNK = 8;
    private static final String ANSWER = """
            ## Next steps

            The survey of the **lower reach** is complete, and the [readings](/gauges) agree with last year's.

            - Replace the gauge at the weir
            - Order *two* spare floats

            | site | depth |
            |---|--:|
            | weir | 2.4 |

            ```sql
            select max(depth) from readings;
            ```

            """;
    private static final int CHUNKS = Math.ceilDiv(ANSWER.length(), CHUNK);

    private final LoopbackTimers timers = new LoopbackTimers();
    private final LoopbackIds ids = new LoopbackIds(7);
    private final LoopbackService service = new LoopbackService(timers, ids);
    private final CollaborativeText here;
    private final CollaborativeText there;
    private final int length;
    private MarkdownAppender appender;
    private int chunk;

    /** @param size the length of the Markdown that the text has before the answer */
    AppendedMarkdown(int size) {
        RecordedOutcome<String> id = new RecordedOutcome<>("the creation");
        Container container = Container.create(services(), SCHEMA);
        here = container.object("text", SharedString.TYPE).collaborative();
        RichTexts.setMarkdown(here, ANSWER.repeat(Math.ceilDiv(size, ANSWER.length())));
        container.attach(id);
        service.settle();
        RecordedOutcome<Container> other = new RecordedOutcome<>("the other client");
        Container.load(services(), id.get(), SCHEMA, other);
        service.settle();
        there = other.get().object("text", SharedString.TYPE).collaborative();
        length = here.length();
        appender = RichTexts.append(here);
    }

    @Override
    public int perRound(int operations) {
        // A chunk takes as long as many of the other operations.
        return Math.ceilDiv(operations, 10 * CHUNKS) * CHUNKS;
    }

    @Override
    public void once(int i) {
        if (chunk == CHUNKS) {
            var _ = appender.finish();
            here.apply(List.of(new TextEdit.Retain(length), new TextEdit.Delete(here.length() - length)));
            appender = RichTexts.append(here);
            chunk = 0;
        }
        appender.write(ANSWER.substring(chunk * CHUNK, Math.min(ANSWER.length(), ++chunk * CHUNK)));
        service.settle();
    }

    @Override
    public void check(int last) {
        if (there.length() <= length || !there.contents().equals(here.contents())) {
            throw new IllegalStateException("the other client lacks the answer");
        }
    }

    private ContainerServices services() {
        return new ContainerServices(service.link(), timers, ids, ChannelTypes.of(SharedString.TYPE));
    }
}
