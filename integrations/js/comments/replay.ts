// Finds out where the words of threads are after the edits that a page has not seen.

import { MARKER } from "../internal/blocks.js";
import type { Edit } from "../thalweg-local.js";
import type { JsonValue, StoredEdit } from "../thalweg.js";
import { Characters, replacementsOf, type TextRange } from "./characters.js";
import { Follower } from "./follower.js";
import { Anchor } from "./following.js";
import { firstOf, type Store } from "./store.js";

/** Where the words of a thread were at a point of the shared document. */
export interface Place extends TextRange {
    readonly point: number;
}

/* After this many changes, the page gets to handle its input. */
const CHANGES_PER_TASK = 500;

/** One change of a text in the form that an open page gets, and the change that takes it back. */
interface Step {
    readonly point: number;
    readonly forward: Edit[];
    readonly backward: Edit[];
}

function insertionOf(segment: JsonValue | undefined): Edit & { readonly insert: string } {
    const { text = MARKER, properties = {} } = segment as { text?: string; properties?: Record<string, JsonValue> };
    return { insert: text, attributes: properties };
}

function stepsOf({ sequenceNumber: point, changes }: StoredEdit, url: string): Step[] {
    const steps: Step[] = [];
    let passed = Infinity;
    for (const { structure, listsContent, kind, position = 0, before, after } of changes) {
        if (structure === url && !listsContent && (kind === "insert" || kind === "remove")) {
            // The positions of one step ascend.
            if (position < passed) {
                steps.push({ point, forward: [], backward: [] });
                passed = 0;
            }
            const insertion = insertionOf(after ?? before);
            const retained = { retain: position - passed };
            const deletion = { delete: insertion.insert.length };
            steps.at(-1)!.forward.push(retained, kind === "insert" ? insertion : deletion);
            steps.at(-1)!.backward.push(retained, kind === "insert" ? deletion : insertion);
            passed = position + (kind === "insert" ? deletion.delete : 0);
        }
    }
    return steps;
}

/**
 * Returns the ranges of some threads after all edits. A place that is not in the text has none.
 *
 * @param edits those of the shared document since the earliest place
 * @param present the characters of the text after them
 */
export async function replay(
    store: Pick<Store, "thread">,
    url: string,
    places: ReadonlyMap<string, Place>,
    edits: readonly StoredEdit[],
    present: string,
): Promise<Map<string, TextRange>> {
    const steps = edits.flatMap((edit) => stepsOf(edit, url));
    const earlier = new Characters([{ insert: present }]);
    steps.toReversed().forEach(({ backward }) => earlier.apply(replacementsOf(backward)));
    const follower = new Follower([{ insert: earlier.slice(0, earlier.length) }]);
    const { characters } = follower;
    const anchors: Anchor[] = [];
    const waiting = [...places].sort(([, one], [, other]) => other.point - one.point);
    const startBefore = (point: number) => {
        while (waiting.length > 0 && waiting.at(-1)![1].point < point) {
            const [id, { from, to }] = waiting.pop()!;
            const thread = store.thread(url, id);
            if (thread && to <= characters.length) {
                const anchor = Object.assign(new Anchor(id, firstOf(thread)), { from, to });
                anchors.push(anchor);
                anchor.gone = !anchor.words(characters);
            }
        }
    };
    for (const [index, { point, forward }] of steps.entries()) {
        startBefore(point);
        follower.follow(anchors, forward);
        if (index % CHANGES_PER_TASK === CHANGES_PER_TASK - 1) {
            await new Promise((resolve) => setTimeout(resolve));
        }
    }
    startBefore(Infinity);
    return new Map(anchors.map(({ id, from, to }) => [id, { from, to }]));
}
