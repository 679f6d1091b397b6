// Computes where the cards of one stretch of the margin go, and which of them fold. All lengths are in pixels.

export const GAP = 6;

export interface Box {
    /** The top at which the card is level with its words. */
    readonly wanted: number;
    /** Its height when it is not folded. */
    readonly height: number;
    /** Its height when it is folded. A card that must not fold has its full height. */
    readonly least: number;
}

export interface Slot<Of> {
    readonly box: Of;
    readonly top: number;
    readonly height: number;
}

/** Returns the room that some cards need at least. */
export const roomFor = (boxes: readonly Box[]): number => boxes.reduce((sum, { least }) => sum + least + GAP, 0);

/* Each card is as near to its words as those above it permit, and moves up only to end before `bottom`. */
function pack<Of extends Box>(boxes: readonly Of[], heights: readonly number[], top: number, bottom: number): Slot<Of>[] {
    const slots = boxes.map((box, i) => {
        const slot = { box, top: Math.max(top, box.wanted), height: heights[i]! };
        top = slot.top + slot.height + GAP;
        return slot;
    });
    for (const slot of slots.toReversed()) {
        bottom = slot.top = Math.min(slot.top, bottom - GAP - slot.height);
    }
    return slots;
}

/**
 * Places cards between two heights. It folds none of them, those that are near others, or all, whichever is the first to fit.
 *
 * @param boxes in the order of their words
 * @param reach how far from its words a card may be before cards fold
 */
export function stack<Of extends Box>(boxes: readonly Of[], top: number, bottom: number, reach: number): Slot<Of>[] {
    const isAlone = ({ wanted, height }: Box, i: number) => wanted + height + GAP <= (boxes[i + 1]?.wanted ?? bottom)
        && wanted >= (boxes[i - 1] ? boxes[i - 1]!.wanted + boxes[i - 1]!.least : top);
    const attempts = [() => true, isAlone, () => false]
        .map((isOpen) => pack(boxes, boxes.map((box, i) => (isOpen(box, i) ? box.height : box.least)), top, bottom));
    return attempts.find((slots) => slots.every((slot) => slot.top > top - 1 && Math.abs(slot.top - slot.box.wanted) <= reach)) ?? attempts[2]!;
}
