import { button, element } from "./dom.js";

/** Returns a button that shows further controls, until one is used, Escape is pressed, or the user goes elsewhere. */
export function menu(label: string, ...controls: Element[]): HTMLElement {
    const items = element("div", { class: "menu-items" }, ...controls);
    const toggle = button(label, "more", () => show(toggle.ariaExpanded !== "true"));
    const whole = element("div", { class: "menu" }, toggle, items);
    let listening: AbortController | undefined;

    function show(open: boolean): void {
        items.hidden = !open;
        toggle.ariaExpanded = String(open);
        listening?.abort();
        if (open) {
            const { signal } = (listening = new AbortController());
            for (const type of ["pointerdown", "keydown", "keyup"]) {
                document.addEventListener(type, ({ target }) => whole.contains(target as Node) || show(false), {
                    signal,
                    capture: true,
                });
            }
        }
    }

    // The editor keeps the focus and its selection.
    toggle.onmousedown = (event) => event.preventDefault();
    // "Reference" opens its picker inside the menu.
    items.onclick = ({ target }) => show((target as Element).matches("[aria-expanded=true], [aria-disabled=true]"));
    whole.onkeydown = ({ key, defaultPrevented }) => {
        if (key === "Escape" && !defaultPrevented) {
            toggle.focus();
            show(false);
        }
    };
    show(false);
    return whole;
}
