package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.OperationHead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decoded events, ready to be {@linkplain EventDocument#merge(Batch) merged} into a document of their kind. */
/*
 * Runs and operations are stored as columns of numbers in few arrays: most batches have one event, and in JavaScript
 * allocating an array costs more than filling it. Agents are indexes into the batch's own list.
 */
public final class Batch {
    final List<String> agents = new ArrayList<>(2);
    /* Four numbers for each run: agent, first sequence number, number of events, index of its first parent. */
    private final IntList runs = new IntList(4);
    /* Pairs of agent and sequence number. */
    private final IntList parents = new IntList(2);
    /* Three numbers for each operation: kind, position, number of units. An operation may extend over several runs. */
    private final IntList operations = new IntList(3);
    /** The units that the operations insert. */
    final Units inserted;
    /** The runs that were pending in the document that wrote the file. They are merged after the others. */
    List<Batch> waiting = List.of();

    /**
     * Creates an empty batch.
     *
     * @param inserted an empty container for units of the document's kind
     */
    Batch(Units inserted) {
        this.inserted = inserted;
    }

    int runs() {
        return runs.size() / 4;
    }

    /** Returns the agent of a run. */
    int agent(int run) {
        return runs.get(4 * run);
    }

    /** Returns the sequence number of the first event of a run. */
    int sequence(int run) {
        return runs.get(4 * run + 1);
    }

    /** Returns the number of events of a run. */
    int length(int run) {
        return runs.get(4 * run + 2);
    }

    int parentsFrom(int run) {
        return runs.get(4 * run + 3);
    }

    int parentsEnd(int run) {
        return run + 1 == runs() ? parents.size() / 2 : parentsFrom(run + 1);
    }

    int parentAgent(int parent) {
        return parents.get(2 * parent);
    }

    int parentSequence(int parent) {
        return parents.get(2 * parent + 1);
    }

    /** Returns the number of operations in all runs. */
    int operations() {
        return operations.size() / 3;
    }

    int kind(int operation) {
        return operations.get(3 * operation);
    }

    int units(int operation) {
        return operations.get(3 * operation + 2);
    }

    /** Returns the approximate size, in units, for the limit on pending events. */
    int size() {
        return operations() + parents.size() + inserted.length() + inserted.marks.size();
    }

    /** Returns the estimated memory of the events in a document, in bytes. */
    public double memory() {
        double bytes = 64.0 * runs() + 24.0 * operations() + 200.0 * inserted.marks.size() + inserted.memory();
        for (Batch run : waiting) {
            bytes += run.memory();
        }
        return bytes;
    }

    /**
     * Returns the index of an agent and adds the agent if it is new.
     *
     * @param numbers the indexes of the agents added so far
     */
    private int agent(String name, Map<String, Integer> numbers) {
        Integer existing = numbers.putIfAbsent(name, agents.size());
        if (existing != null) {
            return existing;
        }
        agents.add(name);
        return agents.size() - 1;
    }

    /** Starts a run. Its parents and operations are added next. */
    void run(int who, int first, int events) {
        runs.add(who);
        runs.add(first);
        runs.add(events);
        runs.add(parents.size() / 2);
    }

    /**
     * Starts a run with its parents. Its operations are added next.
     *
     * @param numbers the indexes of the agents added so far
     */
    void run(EventId first, int events, List<EventId> parentsOfFirst, Map<String, Integer> numbers) {
        run(agent(first.agent(), numbers), first.sequence(), events);
        for (EventId parent : parentsOfFirst) {
            parent(agent(parent.agent(), numbers), parent.sequence());
        }
    }

    void parent(int who, int number) {
        parents.add(who);
        parents.add(number);
    }

    /** Reserves capacity for more operations. */
    void reserve(int more) {
        operations.reserve(3 * more);
    }

    void operation(int how, int at, int count) {
        operations.add(how);
        operations.add(at);
        operations.add(count);
    }

    /** Adds the operations of another batch that shares the inserted units. */
    void addOperations(Batch other) {
        operations.addAll(other.operations);
    }

    static Batch of(List<TextRun> runs) {
        Chars chars = new Chars(16);
        Batch batch = new Batch(chars);
        Map<String, Integer> numbers = new HashMap<>();
        for (TextRun run : runs) {
            batch.run(run.first(), run.length(), run.parents(), numbers);
            for (TextOperation operation : run.operations()) {
                switch (operation) {
                    case TextOperation.Insert insert -> {
                        batch.operation(OperationHead.INSERT, insert.position(), insert.length());
                        chars.append(insert.text());
                    }
                    case TextOperation.Delete delete ->
                            batch.operation(OperationHead.DELETE, delete.position(), delete.length());
                    case TextOperation.Mark mark -> {
                        batch.operation(OperationHead.MARK, chars.marks.size(), 1);
                        chars.marks.add(mark.mark());
                    }
                }
            }
        }
        return batch;
    }

    /** A position in the operations: {@code done} events of operation {@code at} precede it. */
    static final class Cursor {
        int at;
        int done;
        int text;
    }

    /** Receives the operations of some events, split where the events begin and end. */
    interface OperationVisitor {
        /**
         * Accepts a part of an operation.
         *
         * @param done the number of events of the operation before this part
         * @param textFrom the index of the first inserted unit
         */
        void accept(int operation, int done, int count, int textFrom);
    }

    void visit(Cursor cursor, int events, OperationVisitor visitor) {
        int left = events;
        while (left > 0) {
            int count = Math.min(left, units(cursor.at) - cursor.done);
            visitor.accept(cursor.at, cursor.done, count, cursor.text);
            advance(cursor, count);
            left -= count;
        }
    }

    private void advance(Cursor cursor, int count) {
        cursor.done += count;
        if (kind(cursor.at) == OperationHead.INSERT) {
            cursor.text += count;
        }
        if (cursor.done == units(cursor.at)) {
            cursor.at++;
            cursor.done = 0;
        }
    }

    /** Returns the leftmost position of {@code count} events of an operation. */
    int position(int operation, int done, int count) {
        int first = operations.get(3 * operation + 1);
        return switch (kind(operation)) {
            case OperationHead.INSERT, OperationHead.MARK -> first + done;
            case OperationHead.DELETE -> first;
            default -> first + units(operation) - done - count;
        };
    }

    /** Returns a batch that has only one of the runs. */
    Batch single(int run, Cursor cursor) {
        Batch single = new Batch(inserted.none());
        Map<String, Integer> numbers = new HashMap<>();
        single.run(single.agent(agents.get(agent(run)), numbers), sequence(run), length(run));
        for (int i = parentsFrom(run); i < parentsEnd(run); i++) {
            single.parent(single.agent(agents.get(parentAgent(i)), numbers), parentSequence(i));
        }
        visit(cursor, length(run), (operation, done, count, textFrom) -> {
            int at = position(operation, done, count);
            if (kind(operation) == OperationHead.MARK) {
                single.operation(OperationHead.MARK, single.inserted.marks.size(), count);
                single.inserted.marks.addAll(inserted.marks.subList(at, at + count));
                return;
            }
            single.operation(kind(operation), at, count);
            if (kind(operation) == OperationHead.INSERT) {
                single.inserted.append(inserted, textFrom, count);
            }
        });
        return single;
    }
}
