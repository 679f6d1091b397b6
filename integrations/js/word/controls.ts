// Buttons for the commands, and a picker for references.

import type { Editor } from "@tiptap/core";
import type { Command } from "prosemirror-state";
import { elementId } from "../internal/hash.js";
import { addStyle } from "../internal/styles.js";
import { changeLevel, goToTarget, insertNote, insertReference, toggleClause } from "./commands.js";
import { clauseOf, ID, noteOf, string } from "./format.js";
import { Outline } from "./outline.js";
import { CONTROL_STYLES } from "./styles.js";

const MAX_WORDS = 120;

/** A clause to which a reference can lead. */
export interface ListedClause {
    readonly id: string;
    /** What a reference to it shows, such as "4.1(a)". */
    readonly label: string;
    /** From 0 to 8. */
    readonly level: number;
    /** Its first 120 characters. */
    readonly text: string;
    /** Where it begins in the editor. */
    readonly position: number;
}

/** Returns the clauses of an editor with `WordKit`, in their order. Struck ones and bullets are left out. */
export function clausesOf({ state }: Editor): ListedClause[] {
    const outline = new Outline(state);
    const seen = new Set<string | undefined>([undefined]);
    return outline.entries.flatMap((entry) => {
        const { node, position, struck } = entry;
        const clause = clauseOf(entry);
        const id = string(entry.attrs[ID]);
        if (!clause || struck || seen.has(id)) {
            return [];
        }
        seen.add(id);
        const label = outline.accepted.reference({ target: id })!;
        const text = node.textBetween(
            0,
            Math.min(node.content.size, MAX_WORDS),
            "",
            (leaf) => outline.at(outline.indexOf(leaf) ?? -1) ?? " ",
        );
        return label === "" || noteOf(entry) !== undefined
            ? []
            : [{ id: id!, label, level: clause.level ?? 0, text: text.slice(0, MAX_WORDS), position }];
    });
}

const TEXTS = {
    controls: "Clauses and notes",
    clause: "Clause",
    promote: "Level up",
    demote: "Level down",
    reference: "Reference",
    note: "Footnote",
    goTo: "Go to",
    search: "Number or words of a clause",
    noClauses: "No clause found",
};

export type ControlTexts = { readonly [Name in keyof typeof TEXTS]?: string };

function element<Name extends keyof HTMLElementTagNameMap>(
    name: Name,
    attributes: Record<string, string>,
    ...children: (Node | string)[]
): HTMLElementTagNameMap[Name] {
    const made = document.createElement(name);
    Object.entries(attributes).forEach(([key, value]) => made.setAttribute(key, value));
    made.append(...children);
    return made;
}

/* Opens a list of the clauses after a button. It closes when it loses the focus. */
function openPicker(editor: Editor, button: HTMLElement, texts: typeof TEXTS): void {
    const id = elementId();
    const input = element("input", {
        "role": "combobox",
        "aria-expanded": "true",
        "aria-controls": id,
        "aria-label": texts.search,
        "placeholder": texts.search,
        "form": "",
    });
    const list = element("div", { "id": id, "role": "listbox", "aria-label": texts.reference, "tabindex": "-1" });
    const status = element("div", { role: "status" });
    const picker = element("div", { class: "thalweg-clause-picker" }, input, list, status);
    const all = clausesOf(editor).map((clause, i) => {
        const option = element(
            "div",
            { id: `${id}-${i}`, role: "option" },
            element("b", {}, clause.label),
            " ",
            clause.text,
        );
        option.style.paddingInlineStart = `${clause.level * 0.75 + 0.25}em`;
        option.onclick = () => editor.chain().focus().insertReference(clause.id).run();
        return { ...clause, option };
    });
    let shown = all;
    let active = 0;
    function activate(index: number): void {
        shown[active]?.option.removeAttribute("aria-selected");
        const option = shown[(active = Math.max(0, Math.min(index, shown.length - 1)))]?.option;
        option?.setAttribute("aria-selected", "true");
        input.setAttribute("aria-activedescendant", option?.id ?? "");
        list.scrollTop = (option?.offsetTop ?? 0) - list.clientHeight / 2;
    }
    function filter(): void {
        const query = input.value.trim().toLowerCase();
        const rank = ({ label, text }: ListedClause) =>
            [
                label.toLowerCase() === query,
                label.toLowerCase().includes(query),
                text.toLowerCase().includes(query),
            ].indexOf(true);
        shown[active]?.option.removeAttribute("aria-selected");
        shown = all.filter((clause) => rank(clause) >= 0).sort((one, other) => rank(one) - rank(other));
        list.replaceChildren(...shown.map(({ option }) => option));
        status.textContent = shown.length > 0 ? "" : texts.noClauses;
        activate(query === "" ? shown.findLastIndex(({ position }) => position < editor.state.selection.from) : 0);
    }
    const keys = new Map(
        Object.entries({
            ArrowDown: () => activate(active + 1),
            ArrowUp: () => activate(active - 1),
            Enter: () => shown[active]?.option.click(),
            Escape: () => editor.view.focus(),
        }),
    );
    input.oninput = filter;
    input.onkeydown = (event) => {
        if (keys.has(event.key) && !event.isComposing) {
            event.preventDefault();
            keys.get(event.key)!();
        }
    };
    list.onmousedown = (event) => event.preventDefault();
    input.onblur = () => {
        input.onblur = null;
        button.ariaExpanded = "false";
        picker.remove();
    };
    button.ariaExpanded = "true";
    button.after(picker);
    filter();
    input.focus();
}

/**
 * Returns buttons that number a paragraph, change its level, add a reference or a footnote, and go to the target of one.
 *
 * ```ts
 * toolbar.append(clauseControls(editor));
 * ```
 *
 * @param editor has `WordKit`
 * @param texts replace the English ones
 */
export function clauseControls(editor: Editor, texts: ControlTexts = {}): HTMLElement {
    const all = { ...TEXTS, ...texts };
    const group = element("div", { "class": "thalweg-clause-controls", "role": "group", "aria-label": all.controls });
    // Tiptap's `can` would wrap all commands of the editor for each button and keystroke.
    const commands: [keyof typeof TEXTS, Command][] = [
        ["clause", toggleClause],
        ["promote", changeLevel(-1)],
        ["demote", changeLevel(1)],
        ["reference", insertReference("", "full")],
        ["note", insertNote(false)],
        ["goTo", goToTarget()],
    ];
    const updates = commands.map(([name, command]) => {
        const button = group.appendChild(element("button", { "type": "button", "data-control": name }, all[name]));
        const applies = () => (editor.isEditable || name === "goTo") && command(editor.state);
        // The editor keeps the focus and its selection.
        button.onmousedown = (event) => event.preventDefault();
        button.onclick = () => {
            editor.view.focus();
            if (applies() && name === "reference") {
                openPicker(editor, button, all);
            } else if (applies()) {
                command(editor.state, editor.view.dispatch);
            }
        };
        return () => {
            button.setAttribute("aria-disabled", String(!applies()));
            if (name === "clause") {
                button.setAttribute(
                    "aria-pressed",
                    String(clauseOf(editor.state.selection.$from.parent) !== undefined),
                );
            }
        };
    });
    const update = () =>
        queueMicrotask(() => {
            if (!editor.isDestroyed) {
                addStyle(
                    { dom: group, root: group.isConnected ? (group.getRootNode() as Document) : document },
                    CONTROL_STYLES,
                );
                updates.forEach((each) => each());
            }
        });
    editor.on("transaction", update).on("update", update).on("create", update);
    update();
    return group;
}
