import { onDismissal } from "../browser/dismissal.js";
import type { Control } from "../model/values.js";
import type { Group } from "./group.js";

/** The groups in the forms of one container, by their elements. */
export class Groups {
    readonly #groups = new Map<Element, Group>();

    get all(): Group[] {
        return [...this.#groups.values()];
    }

    add(group: Group): void {
        this.#groups.set(group.element, group);
    }

    delete(group: Group): void {
        // The component that renders a dialog can have its fields, whose bindings then go on.
        group.form.page.unsaved.typed
            .filter((field) => field.group === group)
            .forEach((field) =>
                queueMicrotask(() => {
                    const dialog = field.findDialog();
                    if (dialog) {
                        onDismissal(dialog, () => field.group === group && field.discard());
                    }
                }),
            );
        if (this.#groups.get(group.element) === group) {
            this.#groups.delete(group.element);
        }
    }

    /** Returns the innermost group around an element, or that of the form which its attribute `form` names. */
    of(element: Element | undefined): Group | undefined {
        for (let at = this.#groups.size > 0 ? element : undefined; at; at = at.parentElement ?? undefined) {
            const group =
                this.#groups.get(at) ??
                (at === element && at.hasAttribute("form") ? this.#groups.get((at as Control).form!) : undefined);
            if (group) {
                return group;
            }
        }
        return undefined;
    }

    /** Returns whether a group inside or around a form has changes that an action of this form must not overtake. That group says so. */
    objectTo(root: Element): boolean {
        return this.all.some(
            (group) => (root.contains(group.element) || group.element.contains(root)) && group.objects(),
        );
    }
}
