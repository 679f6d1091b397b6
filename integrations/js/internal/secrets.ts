// Recognizes the controls for passwords, card data and one-time codes.

/* A button that reveals a password changes the type of its input, and a page that ends loses its hints for autofill. */
const passwords = new WeakSet<Element>();
const secrets = new WeakSet<Element>();

/** The keys of the fields that have had such a control. No title of a row comes from them. */
export const secretKeys = new Set<string>();

const hasHint = (control: Element, hint: RegExp) => hint.test(control.getAttribute("autocomplete") ?? "");

export function markPassword(control: Element): void {
    passwords.add(control);
}

/** Whether a control is for a password, or was at an earlier call. */
export function isPassword(control: Element): boolean {
    if ((control as HTMLInputElement).type === "password" || hasHint(control, /\b(current|new)-password\b/i)) {
        markPassword(control);
    }
    return passwords.has(control);
}

/** Whether the unwritten text of a control must not leave it. That stays so once it is known. */
export function isSecret(control: Element): boolean {
    if (isPassword(control) || hasHint(control, /(^|\s)(cc-|one-time-code)/i)) {
        secrets.add(control);
    }
    return secrets.has(control);
}

/** Whether a control has card data or a one-time code, which its page has not chosen to share. */
export const isUnshared = (control: Element): boolean =>
    isSecret(control) && !isPassword(control) && !control.hasAttribute("data-thalweg-bound");
