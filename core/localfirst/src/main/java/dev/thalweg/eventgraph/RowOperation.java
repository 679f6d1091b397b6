package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.Nesting;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.Objects;

/** The operation of an event on a row of a table. */
public sealed interface RowOperation {
    /** Returns the name of the table. */
    String table();

    /** Returns the id of the row. */
    String row();

    /**
     * Inserts a row, or adds columns to an existing one.
     *
     * @param values the values by column
     */
    record Insert(String table, String row, JsonObject values) implements RowOperation {
        /**
         * Checks the values.
         *
         * @throws IllegalArgumentException if a value is nested too deep
         */
        public Insert {
            require(table, row);
            Objects.requireNonNull(values);
            for (int i = 0; i < values.size(); i++) {
                Nesting.require(values.value(i));
            }
        }
    }

    /** Sets one column of a row. */
    record Update(String table, String row, String column, JsonValue value) implements RowOperation {
        /**
         * Checks the value.
         *
         * @throws IllegalArgumentException if the value is nested too deep
         */
        public Update {
            require(table, row);
            Objects.requireNonNull(column);
            Objects.requireNonNull(value);
            Nesting.require(value);
        }
    }

    /** Deletes a row. */
    record Delete(String table, String row) implements RowOperation {
        public Delete {
            require(table, row);
        }
    }

    /**
     * Undoes or redoes the agent's own earlier events on the row.
     *
     * @param from the sequence number of the first event
     * @param to the sequence number after the last event
     * @param redo whether the events take effect again
     */
    record Undo(String table, String row, int from, int to, boolean redo) implements RowOperation {
        public Undo {
            require(table, row);
            if (from < 0 || to <= from) {
                throw new IllegalArgumentException("invalid range to undo: events " + from + " to " + to);
            }
        }
    }

    private static void require(String table, String row) {
        Objects.requireNonNull(table);
        Objects.requireNonNull(row);
    }
}
