// What a field tells its state machine (entry.ts), and the effects that it gets back.

import type { Problem } from "../options.js";
import type { Unnoticed } from "./entry.js";
import type { Parsed } from "./values.js";

/** The stored value and the user's rights were read. `text` is that of the controls. */
export interface Read {
    readonly type: "read";
    readonly enabled: boolean;
    readonly value: unknown;
    readonly missing: boolean;
    readonly isList: boolean;
    readonly text: string;
}

/** The entered value was compared with the stored one. This is the result of the effect `compare`. */
export interface Compared {
    readonly type: "compared";
    readonly result: "equal" | "different" | "invalid";
    /** Whether `read` has found a new value. */
    readonly changed: boolean;
    /** Whether the text must stay in its control, because the user is there or the browser does not reveal it. */
    readonly pinned: boolean;
    readonly text: string;
}

/** Why a typed text may not be what the user means. */
export interface Doubt {
    readonly problem: Problem;
    /** The meanings of a number, first that of the page's language. */
    readonly readings: readonly { readonly label: string; readonly text: string }[];
}

/** What is known about the entered value when the user finishes it. */
export interface Findings {
    /** Whether writing it would change the stored value. */
    readonly replaces?: boolean;
    readonly doubt?: Doubt | undefined;
    /** The text with both the user's changes and those that have arrived, if these are at different places. */
    readonly merged?: string | undefined;
}

/** `submit` is an action of the whole form, and `save` that of a group. `enter` is also the button that confirms a value. */
export interface Finished extends Findings {
    readonly type: "leave" | "submit" | "save" | "enter";
}

/** The user has changed the text. */
export interface Typed {
    readonly type: "type";
    /** The outdated value that the control had, if they have begun before the binding. */
    readonly rendered?: string | undefined;
    /** They may have meant the previous value or row. */
    readonly unnoticed?: Unnoticed | undefined;
}

/** A control has reported a choice. The findings are those of a text that the user was typing before. */
export interface Choose extends Findings {
    readonly type: "choose";
    readonly parsed: Parsed;
    /** Whether a key is taking the user through the values of the control. */
    readonly browsing: boolean;
    readonly unnoticed?: Unnoticed | undefined;
}

/** An edit of a field. */
export interface Sent {
    /** It is missing if the user has typed into a string. */
    readonly text: string | undefined;
    readonly value: unknown;
    readonly chosen: boolean;
    /** The stored values that the user knew of. */
    readonly seen: readonly unknown[];
    /** Those of its operations. */
    readonly ids: readonly unknown[];
    /** For a string whose control has not seen the rejection: its text with the rejected words. */
    readonly words?: string | undefined;
}

/** The service has rejected an edit. `sent` is the field's latest value, if that was taken back. */
export interface Rejected {
    readonly type: "rejected";
    /** It is missing if the field's group shows it. */
    readonly problem: Problem | undefined;
    readonly sent: Sent | undefined;
}

/** What begins or ends one of the kinds of `Entry` that only the controls of `bindForm` have. */
type ControlEvent =
    /** A script has set a value without an event, or a select has lost its option. */
    | { readonly type: "script" | "optionLost" }
    /** A script has set a default, or has formatted the stored value. Without a text, something else has replaced that. */
    | { readonly type: "prefill"; readonly text?: string }
    /** The controls have got other choices. `reportsLoss` tells that a script has reported the loss of an option with them. */
    | { readonly type: "picked"; readonly reportsLoss: boolean }
    /** An invalid row has rejected words of a string. `words` is its text with them, if the control has not seen the rejection. */
    | { readonly type: "wordsRejected"; readonly problem: Problem; readonly words: string | undefined }
    /** The field no longer has the string that its control shows. */
    | { readonly type: "stringEnded" };

export type EntryEvent =
    | ControlEvent
    | Read
    | Compared
    | Finished
    | Choose
    | Rejected
    | Typed
    /** `blur` is the window's loss of the focus, or a hidden page. */
    | { readonly type: "escape" | "blur" }
    /** The user is back at the text that the controls showed before. */
    | { readonly type: "revert" }
    /** An edit has put the value into the document. It can be that of another field, which has created their object. */
    | { readonly type: "sent"; readonly value: unknown }
    /** The value could be written, but its field has a Save button. */
    | { readonly type: "staged" }
    /** The result of writing a typed value. */
    | { readonly type: "written"; readonly problem: Problem | undefined }
    /** The result of writing a choice. */
    | { readonly type: "chosen"; readonly problem: Problem | undefined }
    /** The binding ends. */
    | { readonly type: "close" }
    /** The controls have got a value from before this binding. */
    | { readonly type: "restore"; readonly problem: Problem | undefined; readonly seen: readonly unknown[] }
    /** `notice` is an error that returns no text, and `violation` one of the stored value. Without a problem, it is outdated. */
    | { readonly type: "notice" | "violation"; readonly problem: Problem | undefined };

export type WordsEffect =
    | { readonly type: "hold"; readonly words: string | undefined }
    /** `return` gives the words to the status. */
    | { readonly type: "release"; readonly how: "write" | "discard" | "return" };

/** The second half of reading. It comes after the effects of `read` that change the text; `text` is the one from before these. */
export interface Compare {
    readonly type: "compare";
    readonly changed: boolean;
    readonly text: string;
}

export type Effect =
    | WordsEffect
    | Compare
    | { readonly type: "writeChoice"; readonly parsed: Parsed }
    | { readonly type: "showStored"; readonly changed: boolean }
    | { readonly type: "showText" | "giveBack"; readonly text: string }
    | { readonly type: "write" | "finish" | "refocus" | "refresh" };
