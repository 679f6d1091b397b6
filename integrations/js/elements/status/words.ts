// Finds what a user has entered in edits that the document lacks.

import { affectedBy } from "../../stores/returned.js";
import type { Container, UnsentEdit } from "../../thalweg.js";
import { bodyOf, isResolution, memberOf, titleOf } from "../values.js";

export interface Work {
    readonly document: Container;
    readonly edits: readonly UnsentEdit[];
}

/** Something to copy, with the name of its field or row. */
export interface Words {
    readonly label?: string | undefined;
    readonly text: string;
}

const found = new WeakMap<Work, Words>();

const valueOf = ({ operation }: UnsentEdit) => memberOf(memberOf(operation, "value"), "value");

/* The content of a new string is in no operation. */
function newTextAt(document: Container, url: string): string | undefined {
    const resolved = document.resolve({ type: "__fluid_handle__", url });
    return resolved.kind === "structure" && "getText" in resolved.object ? (resolved.object as { getText(): string }).getText().trim() : undefined;
}

function find({ document, edits }: Work): Words {
    const created = new Map(edits.filter(({ operation, path }) => operation === null && path !== "/").map(({ path }) => [path, newTextAt(document, path)]));
    // Of a comment, only the body is the user's. An operation of the type "act" moves its anchor.
    const others = edits.filter((edit) => created.get(edit.path) === undefined && bodyOf(valueOf(edit)) === undefined
        && !isResolution(valueOf(edit)) && memberOf(edit.operation, "type") !== "act");
    const { words, nodes } = affectedBy({ document, edits: others });
    const titles = new Set(nodes.map(titleOf).filter((title) => title !== undefined && !words.includes(title)));
    return { label: [...titles].join(", "), text: [...words, ...created.values(), ...edits.map((edit) => bodyOf(valueOf(edit)))].filter(Boolean).join("\n") };
}

/* Returns the characters of work that consists only of typing at one place. */
function typingIn({ edits }: Work): { path: string; start: number; text: string } | undefined {
    const start = memberOf(edits[0]?.operation, "pos1");
    let text = "";
    for (const { path, operation } of edits) {
        const segment = memberOf(operation, "seg");
        const typed = memberOf(segment, "text") ?? segment;
        if (typeof typed !== "string" || path !== edits[0]!.path || memberOf(operation, "pos1") !== Number(start) + text.length) {
            return undefined;
        }
        text += typed;
    }
    return typeof start === "number" ? { path: edits[0]!.path, start, text } : undefined;
}

/** Returns the words of some work. Typing that has returned key by key is joined again. */
export function wordsOf(all: readonly Work[]): Words[] {
    const result: { label?: string | undefined; text: string }[] = [];
    let previous: ReturnType<typeof typingIn>;
    for (const work of all) {
        const typing = typingIn(work);
        if (typing && typing.path === previous?.path && Math.abs(typing.start - previous.start) <= result.at(-1)!.text.length) {
            result.at(-1)!.text += typing.text;
        } else {
            const words = found.get(work) ?? find(work);
            found.set(work, words);
            result.push({ ...words, text: typing?.text ?? words.text });
        }
        previous = typing;
    }
    return result.map(({ label, text }) => ({ label, text: text.trim() })).filter(({ label, text }) => label || text);
}
