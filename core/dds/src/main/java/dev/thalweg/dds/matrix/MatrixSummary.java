package dev.thalweg.dds.matrix;

import dev.thalweg.dds.sequence.internal.Chunks;
import dev.thalweg.dds.sequence.internal.History;
import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The summary format of Fluid's SharedMatrix. The folders {@code rows} and {@code cols} have the segments of a
 * sequence, each a count and the handle of its first line, and a table of the handles. The blob {@code cells} has the
 * values by handles (see {@link HandleGrid}), the sequence number since which the first writer wins, and who wrote
 * recently.
 */
final class MatrixSummary {
    private static final String WHAT = "a matrix's summary";
    private static final String SEGMENTS = "segments";
    private static final String HANDLES = "handleTable";
    private static final String CELLS = "cells";
    /* Values of other clients can be as deep as an operation allows, and the size is limited by the summary's. */
    private static final JsonLimits CELL_LIMITS = new JsonLimits(JsonLimits.DEFAULT.maxDepth() + 6, Integer.MAX_VALUE);

    private record Protection(Line row, Line column, String writer, int sequenceNumber) {}

    private MatrixSummary() {}

    static SummaryNode.Tree write(MatrixKernel kernel) {
        AxisWriter rows = new AxisWriter(kernel.rows);
        AxisWriter columns = new AxisWriter(kernel.columns);
        SummaryBuilder summary = new SummaryBuilder().put("rows", rows.write()).put("cols", columns.write());
        int[] handles = new int[kernel.cells.columnNumbers()];
        for (int i = 0; i < columns.lines.size(); i++) {
            handles[columns.lines.get(i).number] = i + 1;
        }
        HandleGrid values = new HandleGrid();
        HandleGrid writers = new HandleGrid();
        for (int i = 0; i < rows.lines.size(); i++) {
            int row = i + 1;
            kernel.cells.forEach(rows.lines.get(i), (column, content) -> {
                int handle = handles[column.number];
                JsonValue value = content instanceof Cell cell ? cell.value : (JsonValue) content;
                if (handle > 0 && value != null) {
                    values.put(row, handle, value);
                }
                if (handle > 0 && content instanceof Cell cell && cell.writer != null) {
                    writers.put(row, handle, JsonObject.of("seqNum", JsonValue.of(cell.writtenAt), "clientId",
                            JsonValue.of(cell.writer)));
                }
            });
        }
        List<JsonValue> cells = new ArrayList<>(
                List.of(values.toJson(), JsonArray.of(JsonNull.NULL), JsonValue.of(kernel.switchedAt)));
        if (kernel.switchedAt != MatrixKernel.NEVER) {
            cells.add(writers.toJson());
        }
        return summary.text(CELLS, new JsonArray(cells).toJson()).build();
    }

    /** Writes the sequenced lines, and gives the written ones the handles from 1 on. */
    private static final class AxisWriter {
        final List<Line> lines = new ArrayList<>();
        private final Axis axis;
        // Fluid's clients lose lines when they load several chunks while an insertion is in the window.
        private final Chunks chunks = new Chunks(true, Integer.MAX_VALUE);
        /* The segment that is being collected. */
        private int count;
        private int handle;
        private History.@Nullable Author insertion;
        private List<History.Author> removals = List.of();

        AxisWriter(Axis axis) {
            this.axis = axis;
        }

        SummaryNode.Tree write() {
            History history = new History(axis.sequence);
            history.forEachSequenced((run, properties, inserted, removed) -> {
                if (inserted != null || insertion != null || !removed.isEmpty() || !removals.isEmpty()) {
                    flush();
                }
                insertion = inserted;
                removals = removed;
                add(run);
            });
            flush();
            List<JsonValue> table = new ArrayList<>(Collections.nCopies(lines.size() + 1, JsonValue.of(0)));
            table.set(0, JsonValue.of(table.size()));
            int newest = Math.max(history.start(), axis.sequence.positions().sequenceNumber());
            return new SummaryBuilder().put(SEGMENTS, chunks.write(history.start(), newest).build())
                    .text(HANDLES, new JsonArray(table).toJson()).build();
        }

        private void add(Run run) {
            int next = run.start();
            for (Line line : ((Lines) run.content()).written(run.start(), run.start() + run.length())) {
                add(line.index - next, MatrixCodec.NO_HANDLE);
                lines.add(line);
                add(1, lines.size());
                next = line.index + 1;
            }
            add(run.start() + run.length() - next, MatrixCodec.NO_HANDLE);
        }

        private void add(int more, int firstHandle) {
            if (more > 0 && (firstHandle == MatrixCodec.NO_HANDLE) != (handle == MatrixCodec.NO_HANDLE)) {
                flush();
            }
            handle = count == 0 ? firstHandle : handle;
            count += more;
        }

        private void flush() {
            if (count > 0) {
                chunks.add(MatrixCodec.segment(count, handle), count, insertion, removals);
                count = 0;
            }
        }
    }

    /**
     * Loads a summary.
     *
     * @throws ProtocolException if it is invalid or incomplete
     */
    static MatrixKernel read(SummaryNode.Tree summary) throws ProtocolException {
        MatrixKernel kernel = new MatrixKernel();
        AxisReader rows = new AxisReader(kernel.rows, summary);
        AxisReader columns = new AxisReader(kernel.columns, summary);
        rows.read();
        columns.read();
        JsonReader cells = new JsonReader(summary.requireText(CELLS, WHAT), CELL_LIMITS);
        HandleGrid.beginArray(cells, CELLS);
        if (!cells.nextElement()) {
            throw new ProtocolException(WHAT + " has no values in its blob " + CELLS);
        }
        // Fluid's summaries can have cells of handles that are no longer used.
        HandleGrid.read(cells, (rowHandle, columnHandle, value) -> {
            Line row = rows.line(rowHandle);
            Line column = columns.line(columnHandle);
            if (row != null && column != null) {
                Cells.put(row, column, value);
            }
        });
        List<Protection> protections = new ArrayList<>();
        for (int i = 1; cells.nextElement(); i++) {
            if (i == 2 && !cells.atNull()) {
                kernel.switchedAt = JsonCasts.integer(cells.value(), "the switch of the policy", -1, Integer.MAX_VALUE);
            } else if (i == 3 && kernel.switchedAt != MatrixKernel.NEVER) {
                HandleGrid.read(cells, (rowHandle, columnHandle, value) -> {
                    Line row = rows.line(rowHandle);
                    Line column = columns.line(columnHandle);
                    JsonObject write = JsonCasts.object(value, "the last write to a cell");
                    if (row != null && column != null) {
                        protections.add(new Protection(row, column, write.string("clientId"),
                                write.integer("seqNum", 0, Integer.MAX_VALUE)));
                    }
                });
            } else {
                var _ = cells.value();
            }
        }
        cells.end();
        protections.sort((one, other) -> one.sequenceNumber - other.sequenceNumber);
        protections.forEach(last -> kernel.cells.protect(last.row, last.column, last.writer, last.sequenceNumber));
        return kernel;
    }

    /** Reads the lines. Adjacent segments that are older than the window become one insertion. */
    private static final class AxisReader {
        private final Axis axis;
        private final SummaryNode.Tree segments;
        private final History history;
        private final @Nullable Line[] byHandle;
        private Lines collected;
        private int count;

        AxisReader(Axis axis, SummaryNode.Tree summary) throws ProtocolException {
            this.axis = axis;
            SummaryNode.Tree folder = summary.tree(axis.target());
            SummaryNode.Tree found = folder == null ? null : folder.tree(SEGMENTS);
            if (folder == null || found == null) {
                throw new ProtocolException(WHAT + " has no folder " + axis.target() + "/" + SEGMENTS);
            }
            segments = found;
            history = new History(axis.sequence);
            byHandle = new Line[JsonCasts.array(JsonValue.parse(folder.requireText(HANDLES, WHAT)), HANDLES).size()];
            collected = new Lines(axis);
        }

        @Nullable
        Line line(int handle) {
            return handle >= 0 && handle < byHandle.length ? byHandle[handle] : null;
        }

        void read() throws ProtocolException {
            try {
                Chunks.read(segments, WHAT, history::startAt, this::segment);
                flush(null, List.of());
            } catch (IllegalArgumentException e) {
                throw new ProtocolException(WHAT + ": " + e.getMessage());
            }
            history.finish();
        }

        private void segment(JsonValue segment, History.@Nullable Author insertion, List<History.Author> removals)
                throws ProtocolException {
            int length = MatrixCodec.count(segment);
            if (removals.stream().anyMatch(removal -> removal.sequenceNumber() <= history.start())) {
                return;
            }
            boolean recent = insertion != null || !removals.isEmpty();
            if (recent) {
                flush(null, List.of());
            }
            axis.requireRoom(length);
            axis.stored += length;
            JsonArray array = (JsonArray) segment;
            if (array.size() > 1 && array.get(1) != JsonNull.NULL && JsonCasts.number(array.get(1), "a handle") > 0) {
                int first = JsonCasts.integer(array.get(1), "a handle", 1, byHandle.length - length);
                for (int i = 0; i < length; i++) {
                    byHandle[first + i] = collected.open(count + i);
                }
            }
            count += length;
            if (recent) {
                flush(insertion, removals);
            }
        }

        private void flush(History.@Nullable Author insertion, List<History.Author> removals) {
            if (count > 0) {
                history.append(new SequenceEdit.Insert(0, collected, count, JsonObject.EMPTY), insertion, removals);
                collected = new Lines(axis);
                count = 0;
            }
        }
    }
}
