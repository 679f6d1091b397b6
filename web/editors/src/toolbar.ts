// What all Tiptap editors of the demo have in common.
import type { ChainedCommands, Editor } from "@tiptap/core";
import { StarterKit } from "@tiptap/starter-kit";

/** The label of each button, its command, and the mark or block that makes it pressed. */
const BUTTONS: [label: string, command: (chain: ChainedCommands) => ChainedCommands, active?: string][] = [
    ["Bold", (chain) => chain.toggleBold(), "bold"],
    ["Heading", (chain) => chain.toggleHeading({ level: 2 }), "heading"],
    ["List", (chain) => chain.toggleBulletList(), "bulletList"],
    ["Quote", (chain) => chain.toggleBlockquote(), "blockquote"],
    ["Undo", (chain) => chain.undo()],
    ["Redo", (chain) => chain.redo()],
];

export const starterKit = StarterKit.configure({ undoRedo: false, link: { openOnClick: false } });

/** Adds the first `count` buttons of an editor to an element. */
export function addButtons(tools: Element, editor: Editor, count = BUTTONS.length): void {
    for (const [label, command, active] of BUTTONS.slice(0, count)) {
        const button = tools.appendChild(document.createElement("button"));
        button.type = "button";
        button.textContent = label;
        button.dataset.control = label.toLowerCase();
        // The editor keeps the focus and its selection.
        button.onmousedown = (event) => event.preventDefault();
        button.onclick = () => command(editor.chain().focus()).run();
        const update = () =>
            active
                ? (button.ariaPressed = String(editor.isActive(active)))
                : (button.ariaDisabled = String(!command(editor.can().chain()).run()));
        editor.on("transaction", () => queueMicrotask(update));
        update();
    }
}
