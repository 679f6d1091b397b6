// Finds what a user has entered in edits that the document lacks.

import { MARKER } from "../../internal/blocks.js";
import { placeOf, placesOf } from "../../internal/hooks.js";
import { rememberedFile } from "../../stores/files.js";
import { isElement, isInText } from "../../stores/places.js";
import { affectedBy } from "../../stores/returned.js";
import type { Container, EditPlace, UnsentEdit } from "../../thalweg.js";
import { bodyOf, isHandle, isResolution, memberOf, titleOf } from "../values.js";

export interface Work {
    readonly document: Container;
    readonly edits: readonly UnsentEdit[];
}

/** Something to copy, with the name of its field or row. */
export interface Words {
    readonly label?: string | undefined;
    readonly text: string;
    /** Something to download instead. */
    readonly file?: Blob;
}

const found = new WeakMap<Work, readonly Words[]>();

/* The root of a tree is no row whose title would tell where the work was. */
const isInside = (node: object) => placeOf(node).parent !== undefined;
const valueOf = ({ operation }: UnsentEdit) => memberOf(memberOf(operation, "value"), "value");

const isRearranged = (place: EditPlace) => isElement(place) && place.action !== "insert";

/** Returns work without some places, and without the edits that have no others. */
export function without({ document, edits }: Work, test: (place: EditPlace) => boolean): Work {
    return {
        document,
        edits: edits.flatMap((edit) => {
            const all = placesOf(document, edit);
            const places = all.filter((place) => !test(place));
            return places.length === all.length ? edit : places.length > 0 ? { ...edit, places } : [];
        }),
    };
}

/* The content of a new string is in no operation. */
function newTextAt(document: Container, url: string): string | undefined {
    const resolved = document.resolve({ type: "__fluid_handle__", url });
    return resolved.kind === "structure" && "getText" in resolved.object
        ? (resolved.object as { getText(): string }).getText().trim()
        : undefined;
}

/* Returns the paths of the data structures that an edit has created, or whose handles it has stored. */
function addedBy({ path, operation }: UnsentEdit): string[] {
    // The refreshers of a tree's operation are content that others have removed.
    const handlesIn = (value: unknown): string[] =>
        isHandle(value)
            ? [String(memberOf(value, "url"))]
            : Object.entries(typeof value === "object" ? (value ?? {}) : {}).flatMap(([key, member]) =>
                  key === "refreshers" ? [] : handlesIn(member),
              );
    return operation === null && path !== "/" ? [path] : handlesIn(operation);
}

/* Returns the attachments that edits add or refer to, as far as this page or the edits have their bytes. */
function filesIn(edits: readonly UnsentEdit[]): Words[] {
    const files = new Map<string, Blob | undefined>();
    for (const { path, operation } of edits) {
        const bytes = path.startsWith("/_blobs/") ? memberOf(operation, "bytes") : undefined;
        if (typeof bytes === "string") {
            files.set(
                path,
                rememberedFile(path) ?? new Blob([Uint8Array.from(atob(bytes), (each) => each.charCodeAt(0))]),
            );
        } else {
            JSON.stringify(operation)
                .match(/\/_blobs\/[\w-]+/g)
                ?.forEach((each) => files.set(each, files.get(each) ?? rememberedFile(each)));
        }
    }
    return [...files.values()].flatMap((file) => (file ? { text: "", file } : []));
}

function find({ document, edits }: Work): Words[] {
    const added = new Map(edits.flatMap(addedBy).map((path) => [path, newTextAt(document, path)]));
    // Of a comment, only the body is the user's. An operation of the type "act" moves its anchor.
    const others = edits.filter(
        (edit) =>
            added.get(edit.path) === undefined &&
            bodyOf(valueOf(edit)) === undefined &&
            !isResolution(valueOf(edit)) &&
            memberOf(edit.operation, "type") !== "act",
    );
    return [
        ...[...new Set(others.map(({ path }) => path))].map((path) => {
            const own = others.filter((edit) => edit.path === path);
            // The user knows such an edit by its element, and not by the node that has the array.
            const elements = own
                .flatMap((edit) => placesOf(document, edit))
                .filter(isRearranged)
                .map(({ value }) => value);
            const { words, nodes } = affectedBy(without({ document, edits: own }, isRearranged));
            const titles = new Set(
                [...nodes.filter(isInside), ...elements]
                    .map(titleOf)
                    .filter((title) => title !== undefined && !words.includes(title)),
            );
            return { label: [...titles].join(", "), text: words.join("\n") };
        }),
        ...[...added.values(), ...edits.map((edit) => bodyOf(valueOf(edit)))].flatMap((text) =>
            text ? [{ text }] : [],
        ),
        ...filesIn(edits),
    ];
}

/* Returns the characters of work that consists only of typing at one place. */
function typingIn({ document, edits }: Work): { path: string; start: number; text: string } | undefined {
    const start = edits[0] && placesOf(document, edits[0])[0]?.path[0];
    let text = "";
    for (const edit of edits) {
        const [place, more] = placesOf(document, edit);
        // A marker has the place of a line break.
        if (
            !place ||
            more ||
            !isInText(place) ||
            typeof place.value !== "string" ||
            place.value === "\n" ||
            edit.path !== edits[0]!.path ||
            place.path[0] !== Number(start) + text.length
        ) {
            return undefined;
        }
        text += place.value;
    }
    return typeof start === "number" ? { path: edits[0]!.path, start, text } : undefined;
}

/** Returns the words of some work. Typing that has returned key by key is joined again. */
export function wordsOf(all: readonly Work[]): Words[] {
    const result: { label?: string | undefined; text: string; file?: Blob }[] = [];
    let previous: ReturnType<typeof typingIn>;
    for (const work of all) {
        const typing = typingIn(work);
        if (
            typing &&
            !typing.text.includes(MARKER) &&
            typing.path === previous?.path &&
            Math.abs(typing.start - previous.start) <= result.at(-1)!.text.length
        ) {
            result.at(-1)!.text += typing.text;
        } else {
            const words = found.get(work) ?? find(work);
            found.set(work, words);
            result.push(
                ...(typing
                    ? [...words.filter(({ file }) => file), { label: words[0]?.label, text: typing.text }]
                    : words),
            );
        }
        previous = typing;
    }
    // A move has only the name of its row, which is shown once.
    return result
        .map((each) => ({ ...each, text: each.text.replaceAll(MARKER, "").trim() }))
        .filter(
            ({ label, text, file }, i, list) =>
                text || file || (label && !list.some((other, k) => other.label === label && (other.text || k < i))),
        );
}
