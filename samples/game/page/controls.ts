import type { Point } from "../room.js";

const KEYS = {
    left: ["ArrowLeft", "KeyA"],
    right: ["ArrowRight", "KeyD"],
    up: ["ArrowUp", "KeyW"],
    down: ["ArrowDown", "KeyS"],
};
/** The length of a drag for full speed, in pixels. */
const FULL_DRAG = 30;

/** Listens to the keyboard and to drags, and returns a function that gives the direction, with a length of at most 1. */
export function controls(surface: HTMLElement): () => Point {
    const pressed = new Set<string>();
    let drag: { from: PointerEvent; to: PointerEvent } | undefined;

    addEventListener("keydown", (event) => {
        const shortcut = event.ctrlKey || event.metaKey || event.altKey;
        if (
            !shortcut &&
            !(event.target instanceof HTMLInputElement) &&
            Object.values(KEYS).flat().includes(event.code)
        ) {
            pressed.add(event.code);
            event.preventDefault();
        }
    });
    addEventListener("keyup", (event) => pressed.delete(event.code));
    addEventListener("blur", () => pressed.clear());
    surface.addEventListener("pointerdown", (event) => {
        surface.setPointerCapture(event.pointerId);
        drag = { from: event, to: event };
    });
    surface.addEventListener("pointermove", (event) => {
        if (drag?.from.pointerId === event.pointerId) drag.to = event;
    });
    surface.addEventListener("lostpointercapture", (event) => {
        if (drag?.from.pointerId === event.pointerId) drag = undefined;
    });

    const held = (codes: string[]): number => Number(codes.some((code) => pressed.has(code)));
    return () => {
        const x = drag ? (drag.to.clientX - drag.from.clientX) / FULL_DRAG : held(KEYS.right) - held(KEYS.left);
        const y = drag ? (drag.to.clientY - drag.from.clientY) / FULL_DRAG : held(KEYS.down) - held(KEYS.up);
        const length = Math.max(Math.hypot(x, y), 1);
        return { x: x / length, y: y / length };
    };
}
