/** Creates an element. Strings among the children become text. */
export function element<Tag extends keyof HTMLElementTagNameMap>(
    tag: Tag,
    attributes: Record<string, string> = {},
    ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
    const created = document.createElement(tag);
    for (const [name, value] of Object.entries(attributes)) {
        created.setAttribute(name, value);
    }
    created.append(...children);
    return created;
}

/** Creates a button, which does nothing while it is `aria-disabled`. `control` is its test hook. */
export function button(label: string, control: string, action: () => void): HTMLButtonElement {
    const created = element("button", { type: "button", "data-control": control }, label);
    created.onclick = () => created.ariaDisabled || action();
    return created;
}

/** Enables or disables a button. Unlike with `disabled`, it keeps the focus. */
export function enable(target: HTMLElement, enabled: boolean): void {
    target.ariaDisabled = enabled ? null : "true";
}

/** Sets a text only if it differs, because screen readers announce each change of a live region. */
export function setText(target: HTMLElement, text: string): void {
    if (target.textContent !== text) {
        target.textContent = text;
    }
}

/** Makes elements the children of a parent. The one with the focus keeps it, also if it comes from another parent. */
export function arrange(parent: HTMLElement, children: readonly HTMLElement[]): void {
    const focused = document.activeElement;
    children.forEach((child, index) => {
        if (parent.children[index] !== child) {
            parent.insertBefore(child, parent.children[index] ?? null);
        }
    });
    [...parent.children].slice(children.length).forEach((child) => child.remove());
    if (focused instanceof HTMLElement && focused !== document.activeElement && parent.contains(focused)) {
        focused.focus({ preventScroll: true });
    }
}

/** Returns the message of something that was thrown. */
export function messageOf(error: unknown): string {
    return error instanceof Error ? error.message : String(error);
}
