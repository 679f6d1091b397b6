// Keeps unsent comments on the device like the typed values of forms, and reports them as unsaved work of the page.
// docs/specifications/storage.md has the stored form.

import type { Comments, ThreadTarget } from "../../comments/index.js";
import { mentionsOf } from "../../comments/mentions.js";
import { internalsOf } from "../../comments/shared.js";
import { surroundingsOf } from "../../comments/surroundings.js";
import { getOrAdd } from "../../internal/maps.js";
import { hasStore, KeptValues, type Kept } from "../../stores/kept.js";
import { workOf } from "../../stores/work.js";
import type { Draft } from "./drafts.js";
import { containerOf, findWords, holdTarget, type Subject } from "./subjects.js";

/* The records of this page that have comments. */
const inUse = new Set<KeptValues>();
const keepers = new WeakMap<object, Keeper>();

function toKept({
    key,
    body,
    subject: { quote, target, from, around, range },
    choices,
    commentId,
    mentions,
    needsAudience,
}: Draft): Kept {
    const context = JSON.stringify({
        target,
        from: range?.()?.from ?? from,
        around,
        isNew: choices && true,
        commentId,
        mentions,
        needsAudience: needsAudience || undefined,
    });
    return { name: key, text: body, label: quote, context };
}

/* The words of a damaged record return without their place. */
function toDraft({ name: key, text: body, label: quote = "", context }: Kept, comments: Comments): Draft {
    let stored: Record<string, unknown> = {};
    try {
        stored = Object(JSON.parse(context!)) as typeof stored;
    } catch (error) {
        console.warn("Thalweg could not read where an unsent comment belongs:", error);
    }
    const { target, from, around, isNew, commentId, mentions, needsAudience } = stored;
    const subject: Subject = (target
        ? holdTarget(comments, target as ThreadTarget, quote)
        : typeof from === "number"
          ? findWords(comments, { quote, from, around: surroundingsOf({ text: "", quote, around: around as never }) })
          : undefined) ?? { comments, quote };
    return {
        key,
        body,
        subject,
        mentions: mentionsOf({ body, mentions }),
        ...(isNew === true && { choices: [subject], needsAudience: needsAudience === true }),
        ...(typeof commentId === "string" && { commentId }),
    };
}

/** The unsent comments on one text of a container, or on its targets. */
export class Keeper {
    readonly #drafts = new Map<Draft, Kept>();
    /* A draft of a document exists only in memory. */
    readonly #device: KeptValues | undefined;
    #loaded = false;

    static of(comments: Comments): Keeper {
        const { anchors } = internalsOf.get(comments)!;
        return getOrAdd(keepers, anchors, () => new Keeper(comments));
    }

    private constructor(private readonly comments: Comments) {
        const container = containerOf(comments);
        const { part, url } = internalsOf.get(comments)!.anchors;
        this.#device = workOf(container).isDraft
            ? undefined
            : new KeptValues(container, `comments/${encodeURIComponent(part + url)}/`);
    }

    /** Whether a logout has deleted its comments. Ask only while it has one. */
    get isCleared(): boolean {
        return !workOf(containerOf(this.comments)).unsaved;
    }

    /** Passes on the comments that earlier pages have left, once the user is known. */
    load(receive: (draft: Draft) => void): void {
        const container = containerOf(this.comments);
        if (!this.#loaded && !container.disposed && this.#device) {
            this.#loaded = this.#device.take(
                () => (container.disposed ? undefined : [...inUse]),
                (value) => receive(toDraft(value, this.comments)),
            );
        }
    }

    /** Adds or updates a comment that has words. */
    put(draft: Draft, discard: () => void): void {
        const container = containerOf(this.comments);
        const kept = toKept(draft);
        const known = this.#drafts.get(draft);
        if (kept.text !== known?.text || kept.context !== known.context) {
            this.#drafts.set(draft, kept);
            // The storage of a tab ends with it.
            workOf(container).set(draft, {
                kind: "comment",
                text: draft.body,
                stored: this.#write() && hasStore(container),
                discard,
            });
        }
    }

    remove(draft: Draft): void {
        if (this.#drafts.delete(draft)) {
            this.#write();
            workOf(containerOf(this.comments)).set(draft, undefined);
        }
    }

    #write(): boolean {
        const device = this.#device;
        const hasDrafts = this.#drafts.size > 0;
        if (!device) {
            return false;
        }
        inUse[hasDrafts ? "add" : "delete"](device);
        device.setShown(hasDrafts);
        return device.write([...this.#drafts.values()]);
    }
}
