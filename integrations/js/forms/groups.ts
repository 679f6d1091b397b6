import { onDismissal } from "./dismissal.js";
import type { Group } from "./group.js";
import type { Control } from "./values.js";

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
        group.form.page.unsaved.typed.filter((field) => field.group === group).forEach((field) => queueMicrotask(() => {
            const dialog = field.findDialog();
            if (dialog) {
                onDismissal(dialog, () => field.group === group && field.discard());
            }
        }));
        if (this.#groups.get(group.element) === group) {
            this.#groups.delete(group.element);
        }
    }

    /** Returns the innermost group around an element, or that of the form which its attribute `form` names. */
    of(element: Element | undefined): Group | undefined {
        for (let at = this.#groups.size > 0 ? element : undefined; at; at = at.parentElement ?? undefined) {
            const group = this.#groups.get(at) ?? (at === element && at.hasAttribute("form") ? this.#groups.get((at as Control).form!) : undefined);
            if (group) {
                return group;
            }
        }
        return undefined;
    }

    /** Returns the group in which a user is making a choice. The options of a combobox can be anywhere in the page. */
    ofEvent(event: Event | undefined): Group | undefined {
        const target = this.#groups.size > 0 ? event?.target as Element | undefined : undefined;
        return target?.nodeType === 1 ? this.of(target) ?? this.of(target.ownerDocument.querySelector("[role=combobox][aria-expanded=true]") ?? undefined) : undefined;
    }

    /** Returns a group that the user can see, and whose form edits a node. */
    ofNode(node: unknown): Group | undefined {
        return this.all.find((group) => group.form.source.value === node && !group.isHidden);
    }

    /** Returns whether a group inside or around a form has changes that an action of this form must not overtake. That group says so. */
    objectTo(root: Element): boolean {
        return this.all.some((group) => (root.contains(group.element) || group.element.contains(root)) && group.objects());
    }
}
