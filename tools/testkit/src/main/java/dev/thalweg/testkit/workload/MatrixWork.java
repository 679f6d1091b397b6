package dev.thalweg.testkit.workload;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonValue;
import dev.thalweg.storage.SummaryNode;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Workloads of a SharedMatrix. {@code tools/bench/peers/fluid/bench.mjs} performs the same with Fluid's. */
final class MatrixWork {
    private static final int SIDE = 1000;
    private static final int SPARSE_SIDE = 10_000;

    /* It has only numbers, so the loaded matrices share nothing with it. */
    private SummaryNode.@Nullable Tree full;

    /** Sets 1,000 × 1,000 cells one by one, before the matrix is attached. */
    static Workload.Round filling() {
        return detached(MatrixWork::fill);
    }

    /** Sets 1,000 cells on the diagonal of 10,000 × 10,000. */
    static Workload.Round sparse() {
        return detached(matrix -> {
            matrix.insertRows(0, SPARSE_SIDE);
            matrix.insertCols(0, SPARSE_SIDE);
            for (int i = 0; i < SIDE; i++) {
                matrix.setCell(i * 10, i * 10, JsonValue.of(i));
            }
        });
    }

    /** Loads the filled matrix and reads a cell. */
    Workload.Round loading() {
        return LoadedRound.loading(summary(), loader(), matrix -> matrix.getCell(3, 7), MatrixWork::digest);
    }

    /** One client inserts rows into the filled matrix or sets its cells, and another receives each edit. */
    Workload.Round editing(boolean inserts, int operations) {
        return LoadedRound.editing(summary(), loader(), 2, clients -> {
            Xorshift chance = new Xorshift(17);
            SharedMatrix matrix = clients.channel(0);
            for (int i = 0; i < operations; i++) {
                if (inserts) {
                    matrix.insertRows(chance.below(matrix.rowCount() + 1), 1);
                } else {
                    matrix.setCell(chance.below(SIDE), chance.below(SIDE), JsonValue.of(-1 - i));
                }
                clients.deliver();
            }
        }, MatrixWork::digest);
    }

    private static LoadedRound.Loader<SharedMatrix> loader() {
        return (client, summary) -> SharedMatrix.TYPE.load("channel", client, summary);
    }

    private SummaryNode.Tree summary() {
        if (full == null) {
            SharedMatrix matrix = SharedMatrix.TYPE.create("channel", "author");
            fill(matrix);
            full = ChannelDriver.of(matrix).summarize();
        }
        return full;
    }

    private static void fill(SharedMatrix matrix) {
        matrix.insertRows(0, SIDE);
        matrix.insertCols(0, SIDE);
        for (int row = 0; row < SIDE; row++) {
            for (int col = 0; col < SIDE; col++) {
                matrix.setCell(row, col, JsonValue.of(row * SIDE + col));
            }
        }
    }

    private static Workload.Round detached(Consumer<SharedMatrix> edits) {
        SharedMatrix matrix = SharedMatrix.TYPE.create("channel", "author");
        return new Workload.Round() {
            @Override
            public void play() {
                edits.accept(matrix);
            }

            @Override
            public String end() {
                return digest(matrix);
            }
        };
    }

    /** Returns the size, and a hash of 10,000 cells in a grid. */
    private static String digest(SharedMatrix matrix) {
        int hash = 0;
        for (int row = 0; row < matrix.rowCount(); row += matrix.rowCount() / 100) {
            for (int col = 0; col < matrix.colCount(); col += matrix.colCount() / 100) {
                hash = hash * 31 + (matrix.getCell(row, col) instanceof JsonNumber number ? (int) number.value() : 0);
            }
        }
        return matrix.rowCount() + " " + hash;
    }
}
