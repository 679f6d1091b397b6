package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.ByteSource;
import dev.thalweg.eventgraph.internal.OperationHead;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/**
 * The binary format of pending events, whose dependencies are missing. Files of a whole history have them in a chunk of
 * their own; each run is encoded separately, with its parents by id.
 */
final class WaitingEvents {
    private WaitingEvents() {}

    static boolean containMarks(List<Batch> waiting) {
        for (Batch batch : waiting) {
            if (!batch.inserted.marks.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Writes pending runs.
     *
     * @param marks whether the file has marks; then each run has a field for them
     */
    static ByteSink write(List<Batch> waiting, boolean marks) {
        ByteSink out = new ByteSink(64);
        out.number(waiting.size());
        for (Batch batch : waiting) {
            ByteSink run = write(batch, marks);
            out.number(run.size());
            out.addAll(run);
        }
        return out;
    }

    private static ByteSink write(Batch batch, boolean marks) {
        ByteSink out = new ByteSink(64);
        EventWriter.writeAgents(out, batch.agents);
        out.number(1);
        out.number(batch.agent(0) << 2);
        out.number(batch.length(0));
        out.number(batch.sequence(0));
        out.number(batch.parentsEnd(0) - batch.parentsFrom(0));
        for (int i = batch.parentsFrom(0); i < batch.parentsEnd(0); i++) {
            out.number(batch.parentAgent(i) << 1 | 1);
            out.number(batch.parentSequence(i));
        }
        ByteSink operations = new ByteSink(16);
        int cursor = 0;
        for (int i = 0; i < batch.operations(); i++) {
            int position = batch.kind(i) == OperationHead.MARK ? cursor : batch.position(i, 0, batch.units(i));
            cursor = OperationHead.write(operations, batch.kind(i), position, batch.units(i), cursor);
        }
        out.number(batch.operations());
        out.addAll(operations);
        batch.inserted.write(out);
        if (marks) {
            EventWriter.writeMarks(out, batch.inserted.marks);
        }
        return out;
    }

    /**
     * Reads pending runs.
     *
     * @param like a container for units of the document's kind
     * @param marks whether each run has a field for marks
     */
    static List<Batch> read(ByteSource in, Units like, boolean marks) throws ProtocolException {
        int count = in.number("the number of waiting runs", in.left());
        List<Batch> waiting = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int length = in.number("the length of a waiting run", in.left());
            ByteSource run = in.part(in.skip(length, "a waiting run"), length);
            waiting.add(EventFormat.readEvents(run, like, marks));
        }
        in.requireEnd("the waiting runs");
        return waiting;
    }
}
