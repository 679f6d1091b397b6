// The value that a thread proposes for its field. The bound control checks and writes it, with the rules of its form.

import { internalsOf } from "../../comments/shared.js";
import type { Targets } from "../../comments/targets.js";
import { editedBy, type Offer } from "../../internal/adapters.js";
import { same } from "../../stores/store.js";
import type { Messages } from "../messages/index.js";
import type { Item } from "./items.js";
import { labelOf, type Places } from "./places.js";

export interface ShownProposal extends Partial<Pick<Offer, "obstacle" | "apply">> {
    readonly from: string;
    readonly to: string;
    /** The label of the control. The quotation of the thread could name another field. */
    readonly label?: string | undefined;
}

/** @param changed is called when the result may differ */
export function proposalOf(
    item: Item,
    places: Places,
    texts: Messages,
    changed: () => void,
): ShownProposal | undefined {
    const { thread, comments } = item;
    if (!thread?.proposal) {
        return undefined;
    }
    // An internal thread could not be resolved in the same edit, which a rule accepts or rejects as a whole.
    const control = comments!.internal ? undefined : places.elementOf(item);
    const edited = editedBy.get(control!);
    // A control also has the threads on the fields below its own.
    const offer =
        edited &&
        (internalsOf.get(comments!)!.anchors as Targets).resolve(edited).some((each) => same(each, thread.target))
            ? edited.offer?.(thread.proposal, changed)
            : undefined;
    const { from, to } = offer ?? thread.proposal;
    const words = (value: unknown) =>
        typeof value === "boolean"
            ? value
                ? texts.valueYes
                : texts.valueNo
            : typeof value === "string"
              ? value
              : value === null
                ? ""
                : JSON.stringify(value);
    return { ...offer, from: words(from), to: words(to), label: offer && labelOf(control!, comments!, texts) };
}
