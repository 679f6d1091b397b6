import type { Comments } from "../comments/index.js";
import type { Container, Directory, SharedDirectory, SharedMap, TypedMap } from "../thalweg.js";
import type { SharedString } from "../thalweg-string.js";
import type { TreeNode } from "../thalweg-tree.js";

/** What a form edits: an object or map node of a tree, or a map. */
export type FormValue = TreeNode | SharedMap | SharedDirectory | Directory | TypedMap<unknown>;

/**
 * What a field contains beyond its type. Dates and times are strings as in ISO 8601, and an `instant` has an offset or `Z`. A
 * `decimal` is a string with a point. An array lists the possible values.
 */
export type Format = "integer" | "decimal" | "date" | "time" | "datetime" | "instant" | "month" | readonly string[];

/** Why a value is not in the document, or another text of a form. */
export interface Problem {
    /** In English, unless it comes from a rule or from the browser. */
    readonly reason: string;
    /**
     * That of a rejection, or one of the form's: `required`, `number`, `integer`, `date`, `invalid` for the constraints of the
     * control, `not-saved` if the edit is impossible, `unfinished` for a value that the user has yet to confirm, and `incomplete`
     * while its object lacks other values. `returned` introduces a value that has lost its control, and `dismiss` is its button.
     * `year`, `ambiguous`, `changed` and `confirm` are questions, and `save`, `discard` and `both` their answers. `removed` says that
     * the row in which the user was is gone.
     */
    readonly code?: string | undefined;
}

/** What the user can reply if a field asks about a value. */
export interface Answer {
    readonly label: string;
    readonly choose: () => void;
}

/** The options of both kinds of binding. */
export interface CommonOptions {
    /** The document, or a draft. */
    readonly container: Container;
    /** For a data structure behind a handle, the initial object that leads to it. Its rights then apply. */
    readonly part?: string | undefined;
    /** Returns the text for a problem, for example a translation. By default, that is its reason. */
    readonly describe?: ((problem: Problem) => string | undefined) | undefined;
}

export interface FormOptions extends CommonOptions {
    readonly value: FormValue;
    /**
     * Writes only values that the user has finished. Asks before a typed value replaces one that has arrived during the typing,
     * and if a number has two meanings. It is recommended, but false by default.
     */
    readonly careful?: boolean | undefined;
    /**
     * Returns false for a field or a list of rows that a rule does not let the user edit. Locks and tokens apply anyway.
     *
     * @param owner the option `value`, or the node of a row
     */
    readonly editable?: ((name: string, owner: FormValue) => boolean) | undefined;
    /** Returns the content of the row that a button with `data-add` appends to the array with this name. With `data-new-row`, only the fields without a control. */
    readonly newRow?: ((name: string) => unknown) | undefined;
    /** By the names of controls. They count before the static member `formats` of a node's class, which generated schemas have. */
    readonly formats?: { readonly [name: string]: Format } | undefined;
    /** An instance of `Comments` without a text. A control or row with open threads gets their number as `data-thalweg-threads`. */
    readonly comments?: Pick<Comments, "threads" | "on"> | undefined;
}

export interface FieldOptions extends Omit<FormOptions, "newRow"> {
    /** The field or key of `value`, like the name of a control. */
    readonly name: string;
}

/** One field, for a control of a component library. */
export interface BoundField<T = unknown> {
    /** The stored value, or the one that the user has entered until it is written. */
    readonly value: T;
    /** The same for a text input: never undefined, with the decimal separator of the page, and an instant in the user's time zone. */
    readonly text: string;
    /** A value that the user is typing is written when they leave the input or press Enter, and any other at once. */
    readonly setValue: (value: unknown) => void;
    /** Why the value is not in the document. */
    readonly error: string | undefined;
    /** If the error is a question, show a button for each of these. Enter in an input chooses the first one. */
    readonly answers?: readonly Answer[];
    /** The names of the other users who are in this field. */
    readonly editors: readonly string[];
    readonly disabled: boolean;
    /** Call it when the control gets the focus, so that others see the user in this field before they type. */
    readonly onFocus: () => void;
    /** The `ref` of the control or of an element around it. With it, users can start threads on the field, and the option `comments` marks it. */
    readonly controlRef?: (control: unknown) => void;
}

export interface InputOptions extends CommonOptions {
    readonly text: SharedString;
    /** Returns false while a rule does not let the user edit. Locks and tokens apply anyway. */
    readonly editable?: (() => boolean) | undefined;
}
