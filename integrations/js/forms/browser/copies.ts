// Recognizes the copies of bound controls that Turbo makes for Back. A copy has the value of its original, which is no input of the user.

const SHOWN = "data-thalweg-shown";
const KEY = Symbol.for("thalweg.copies");
/* A user cannot change a control before one of these. */
const APPROACHES = ["pointerdown", "focusin", "drop"];

/** Has each copy as it was before the user could change it, and undefined for the marked controls that are no copies. */
type Known = WeakMap<Element, Element | undefined>;

function snapshotOf(control: Element): Element {
    const copy = control.cloneNode(true) as Element;
    // Unlike values and ticks, the chosen options are not cloned.
    const chosen = Array.from(control.querySelectorAll("option"), ({ selected }) => selected);
    copy.querySelectorAll("option").forEach((option, index) => (option.selected = chosen[index]!));
    return copy;
}

/* It is a member of the page, because Turbo runs the scripts of a restored body again. */
function knownIn(page: Document): Known {
    if (!(KEY in page)) {
        // htmx restores HTML also after a reload. Nothing has watched these controls, but they have only the values of that HTML.
        const known: Known = new WeakMap(
            Array.from(page.querySelectorAll(`[${SHOWN}]`), (control) => [control, undefined]),
        );
        const record = (event: Event) => {
            const target = event.composedPath()[0] as Element;
            if (!known.has(target)) {
                (target.getRootNode?.() as ParentNode | undefined)
                    ?.querySelectorAll(`[${SHOWN}]`)
                    .forEach((control) => known.has(control) || known.set(control, snapshotOf(control)));
            }
        };
        Reflect.set(page, KEY, known);
        APPROACHES.forEach((type) => page.addEventListener(type, record, true));
    }
    return Reflect.get(page, KEY) as Known;
}

/** Call it when a binding has shown a state in a control. Morphing a page removes the mark. */
export function markOriginal(control: Element): void {
    knownIn(control.ownerDocument).set(control, undefined);
    if (!control.hasAttribute(SHOWN)) {
        control.setAttribute(SHOWN, "");
    }
}

/** Returns a control as it was restored, or undefined unless it is a copy that has never been bound. */
export function asRestored<E extends Element>(control: E): E | undefined {
    const known = knownIn(control.ownerDocument);
    return (known.has(control) ? known.get(control) : control.hasAttribute(SHOWN) ? snapshotOf(control) : undefined) as
        | E
        | undefined;
}
