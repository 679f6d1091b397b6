/** Tables in service documents. Programs import these names from `thalweg/full`. */
import { SharedObject, type JsonInput, type JsonValue } from "./thalweg.js";

/** The value of a cell: any JSON value except null. An empty cell is `undefined`. */
export type CellValue = Exclude<JsonValue, null>;

/** Positions refer to the state after the previous event. */
export interface MatrixEvents {
    /** One of the two counts is 0. Inserted rows are empty. If they return with values, `cellChanged` follows for each. */
    rowsChanged: { start: number; removed: number; inserted: number; local: boolean };
    colsChanged: { start: number; removed: number; inserted: number; local: boolean };
    cellChanged: { row: number; col: number; value?: CellValue; local: boolean };
    /** The first writer wins, and another client wrote first. `conflictingValue` is what this client showed before. */
    conflict: { row: number; col: number; currentValue?: CellValue; conflictingValue?: CellValue; local: boolean };
}

/**
 * A table whose rows and columns can be inserted and removed while others write to its cells. Compatible with Fluid's
 * SharedMatrix.
 *
 * A write stays with its row and column wherever these move. Positions start at 0. An edit outside the matrix throws, and
 * nothing is changed or sent.
 */
export class SharedMatrix extends SharedObject<MatrixEvents> {
    private constructor();
    static type(): string;
    readonly rowCount: number;
    readonly colCount: number;
    /** Whether the first of concurrent writes to a cell wins, or will after this client's next write. */
    readonly firstWriterWins: boolean;
    getCell(row: number, col: number): CellValue | undefined;
    /** @param value undefined clears the cell */
    setCell<V>(row: number, col: number, value: Exclude<JsonInput<V>, null> | undefined): void;
    /**
     * Sets a rectangle of `width` columns, row by row. Listeners are notified afterwards. Each cell is an operation of its own, and
     * outside of `edit` also an undo step.
     */
    setCells(rowStart: number, colStart: number, width: number, values: readonly (CellValue | undefined)[]): void;
    insertRows(start: number, count: number): void;
    /** Removes rows with their cells. Rows that others insert among them concurrently stay. */
    removeRows(start: number, count: number): void;
    insertCols(start: number, count: number): void;
    removeCols(start: number, count: number): void;
    /**
     * Lets the first writer win, for all clients and for good, when this client's next write is sequenced. A write is then accepted only
     * if its author had seen the cell's latest write, or made it. Writes from before the change protect no cell.
     */
    switchSetCellPolicy(): void;
}

declare module "./thalweg.js" {
    interface UndoRedoStackManager {
        /** Starts recording the edits that this client makes to a matrix. */
        track(structure: SharedMatrix): () => void;
    }
}
