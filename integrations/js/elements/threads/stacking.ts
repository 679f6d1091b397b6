// Computes where the cards of the margin go, and which of them fold. All lengths are in pixels.

export const GAP = 6;
/* At the beginning of the page, the selected card leaves room for this many folded ones above it. */
const MAX_ABOVE = 3;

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

/** Where the margin is in the window. */
export interface Frame {
    /** The top of the list. */
    readonly origin: number;
    /** The visible part of the page. */
    readonly top: number;
    readonly bottom: number;
    /** Where the room below the toolbar begins. */
    readonly start: number;
    /** The height of a folded card, and of a button for cards without room. */
    readonly folded: number;
}

/** A button in place of the cards for which the window has no room. */
export interface Overflow<Of> extends Slot<Of> {
    /** The nearest of them. */
    readonly box: Of;
    readonly count: number;
    readonly isAbove: boolean;
}

type Placed<Of> = Slot<Of> | Overflow<Of>;

interface Stretch {
    readonly top: number;
    readonly bottom: number;
    /** Only the window has buttons for cards without room. */
    readonly isVisible?: boolean;
}

/** Returns where the room after some cards begins, which is not before `least`. */
export const endOf = (slots: readonly Slot<unknown>[], least: number): number =>
    Math.max(least, ...slots.map(({ top, height }) => top + height + GAP));

/* Returns the room that some cards need at least. */
const roomFor = (boxes: readonly Box[]): number => boxes.reduce((sum, { least }) => sum + least + GAP, 0);

/* Each card is as near to its words as those above it permit, and moves up only to end before `bottom`. */
function pack<Of extends Box>(
    boxes: readonly Of[],
    heights: readonly number[],
    top: number,
    bottom: number,
): Slot<Of>[] {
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
function stack<Of extends Box>(boxes: readonly Of[], top: number, bottom: number, reach: number): Slot<Of>[] {
    const isAlone = ({ wanted, height }: Box, i: number) =>
        wanted + height + GAP <= (boxes[i + 1]?.wanted ?? bottom) &&
        wanted >= (boxes[i - 1] ? boxes[i - 1]!.wanted + boxes[i - 1]!.least : top);
    const attempts = [() => true, isAlone, () => false].map((isOpen) =>
        pack(
            boxes,
            boxes.map((box, i) => (isOpen(box, i) ? box.height : box.least)),
            top,
            bottom,
        ),
    );
    return (
        attempts.find((slots) =>
            slots.every((slot) => slot.top > top - 1 && Math.abs(slot.top - slot.box.wanted) <= reach),
        ) ?? attempts[2]!
    );
}

/* Places the first cards that fit, or above the selected card the last ones. */
function fill<Of extends Box>(
    boxes: readonly Of[],
    { top, bottom, isVisible }: Stretch,
    isAbove: boolean,
    frame: Frame,
): Placed<Of>[] {
    const kept = [...boxes];
    let nearest = undefined as Of | undefined;
    let room = 0;
    while (kept.length > 0 && roomFor(kept) + room > bottom - top + 1) {
        nearest = isAbove ? kept.shift() : kept.pop();
        room = isVisible ? frame.folded + GAP : 0;
    }
    const slots = stack(
        kept,
        isAbove ? top + room : top,
        isAbove ? bottom : bottom - room,
        (frame.bottom - frame.top) / 2,
    );
    const at = isAbove ? (slots[0]?.top ?? bottom) - room : endOf(slots, top);
    return room > 0
        ? [...slots, { box: nearest!, top: at, height: frame.folded, count: boxes.length - kept.length, isAbove }]
        : slots;
}

/* The selected card is level with its words, and the others make room. */
function fillAround<Of extends Box>(
    boxes: readonly Of[],
    selected: Of | undefined,
    stretch: Stretch,
    frame: Frame,
): Placed<Of>[] {
    const index = boxes.indexOf(selected!);
    if (!selected || index < 0) {
        return fill(boxes, stretch, false, frame);
    }
    const above = Math.min(index, stretch.top <= frame.origin + 1 ? MAX_ABOVE : 1) * (frame.folded + GAP);
    const slot = {
        box: selected,
        top: stretch.isVisible ? Math.max(selected.wanted, stretch.top + above) : selected.wanted,
        height: selected.height,
    };
    return [
        ...fill(boxes.slice(0, index), { ...stretch, bottom: slot.top }, true, frame),
        slot,
        ...fill(boxes.slice(index + 1), { ...stretch, top: endOf([slot], stretch.top) }, false, frame),
    ];
}

/**
 * Places the cards of the window, and those of the screens before and after it. Cards without room are left out.
 *
 * @param boxes in the order of their words
 */
export function arrange<Of extends Box>(boxes: readonly Of[], selected: Of | undefined, frame: Frame): Placed<Of>[] {
    const { origin, top, bottom, start } = frame;
    const size = Math.max(0, bottom - top);
    const before = boxes.filter(({ wanted }) => wanted < top);
    const after = boxes.filter(({ wanted }) => wanted >= top && wanted + GAP >= bottom);
    const placed = fillAround(before, selected, { top: Math.max(origin, top - size), bottom: top }, frame);
    placed.push(
        ...fillAround(
            boxes.slice(before.length, boxes.length - after.length),
            selected,
            { top: endOf(placed, start), bottom, isVisible: true },
            frame,
        ),
    );
    return [
        ...placed,
        ...fillAround(
            after,
            selected,
            { top: endOf(placed, Math.max(origin, bottom)), bottom: bottom + size * 2 },
            frame,
        ),
    ];
}
