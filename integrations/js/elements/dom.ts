// Builds elements without parsing markup, so that users' text stays text and a content security policy needs no exception.

import { acceptClick } from "../internal/clicks.js";
import { activeElement } from "../internal/focus.js";
import { inOrder } from "../internal/order.js";

export type Child = Node | string | false | undefined;
type Attributes = Readonly<Record<string, string | boolean | undefined>>;

/* In pixels, between a popover and what it belongs to. */
const GAP = 4;

/** Sets the attributes that differ. False and undefined remove one. */
export function setAttributes(element: Element, attributes: Attributes): void {
    for (const [name, given] of Object.entries(attributes)) {
        const value = given === true ? "" : given;
        if (value === false || value === undefined) {
            element.removeAttribute(name);
        } else if (element.getAttribute(name) !== value) {
            element.setAttribute(name, value);
        }
    }
}

export function setText(element: Element, text: string): void {
    if (element.textContent !== text) {
        element.textContent = text;
    }
}

/** Creates an element. Each of the `classes` gets the prefix `thalweg-`. */
export function h<Tag extends keyof HTMLElementTagNameMap>(
    tag: Tag,
    classes = "",
    attributes: Attributes = {},
    ...children: Child[]
): HTMLElementTagNameMap[Tag] {
    const element = document.createElement(tag);
    setAttributes(element, { class: classes.replaceAll(/\S+/g, "thalweg-$&") || undefined, ...attributes });
    element.append(...children.filter((child) => child !== false && child !== undefined));
    return element;
}

/**
 * Creates a button that submits no form. The stylesheet knows the classes `primary`, `quiet` and `danger`.
 *
 * @param repeatable whether a double click on it acts twice
 */
export function button(label: Child, action: () => void, classes = "", repeatable = true): HTMLButtonElement {
    const element = h("button", `button ${classes}`.trim(), { type: "button" }, label);
    element.addEventListener("click", (event) => acceptClick(event, element, repeatable) && action());
    return element;
}

/** Creates a decorative icon from the strokes of an SVG path in a square of 16 units. */
export function icon(strokes: string): Element {
    const [svg, path] = ["svg", "path"].map((tag) => document.createElementNS("http://www.w3.org/2000/svg", tag)) as [
        SVGElement,
        SVGElement,
    ];
    setAttributes(svg, {
        "class": "thalweg-icon",
        "viewBox": "0 0 16 16",
        "width": "16",
        "height": "16",
        "fill": "none",
        "stroke": "currentColor",
        "aria-hidden": "true",
    });
    path.setAttribute("d", strokes);
    svg.append(path);
    return svg;
}

export function iconButton(strokes: string, label: string, action: () => void): HTMLButtonElement {
    const element = button(icon(strokes), action, "quiet square");
    setAttributes(element, { "aria-label": label, "title": label });
    return element;
}

/** Gives an element these children. The one with the focus never moves, because that would end a composition. */
export function setChildren(parent: Element, given: readonly (Element | false | undefined)[]): void {
    const children = given.filter((child) => child !== false && child !== undefined);
    const present = [...parent.childNodes];
    if (present.length === children.length && present.every((child, i) => child === children[i])) {
        return;
    }
    const wanted = new Set<Node>(children);
    present.forEach((child) => wanted.has(child) || child.remove());
    const active = activeElement(parent.ownerDocument) ?? null;
    const staying = inOrder(
        children,
        parent,
        children.find((child) => child.parentNode === parent && child.contains(active)),
        true,
    );
    children.reduceRight<Element | null>(
        (next, child) => (staying.has(child) ? child : parent.insertBefore(child, next)),
        null,
    );
}

/** Safari ends a composition before the key that has ended it. */
export const isComposing = (event: KeyboardEvent): boolean => event.isComposing || event.keyCode === 229;

/** Shows a popover below a rectangle, or above it if the screen ends there. No dialog or scrolling element clips it. */
export function showBelow(popover: HTMLElement, { left, right, top, bottom }: DOMRect): void {
    popover.togglePopover?.(true);
    const { offsetWidth: width, offsetHeight: height, style } = popover;
    const end = visualViewport ? visualViewport.offsetTop + visualViewport.height : innerHeight;
    const start = getComputedStyle(popover).direction === "rtl" ? right - width : left;
    Object.assign(style, {
        margin: "0",
        right: "auto",
        // WebKit would stretch a grid down to the default of 0.
        bottom: "auto",
        left: `${Math.max(GAP, Math.min(start, document.documentElement.clientWidth - width - GAP))}px`,
        top: `${bottom + GAP + height > end && top > height ? top - height - GAP : bottom + GAP}px`,
    });
}
