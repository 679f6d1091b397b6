// The editors of the rich text panel, for RichEditors.java.
import { Editor, type ChainedCommands } from "@tiptap/core";
import { StarterKit } from "@tiptap/starter-kit";
import type { CollaborativeText, JsonValue } from "thalweg/local";
import { Collaboration, setInitialContent } from "thalweg/tiptap";
import { presenceOf } from "./presence.js";

const CONTENT = `<h2>River survey</h2>
<p>Read the gauge at the ford. Note the depth in the log.</p>
<ul><li>Waders</li><li>Measuring staff</li></ul>`;

/** The label of each button, its command, and the mark or block that makes it pressed. */
const BUTTONS: [label: string, command: (chain: ChainedCommands) => ChainedCommands, active?: string][] = [
    ["Bold", (chain) => chain.toggleBold(), "bold"],
    ["Heading", (chain) => chain.toggleHeading({ level: 2 }), "heading"],
    ["List", (chain) => chain.toggleBulletList(), "bulletList"],
    ["Quote", (chain) => chain.toggleBlockquote(), "blockquote"],
    ["Undo", (chain) => chain.undo()],
    ["Redo", (chain) => chain.redo()],
];

const starterKit = StarterKit.configure({ undoRedo: false, link: { openOnClick: false } });

function addButtons(tools: Element, editor: Editor): void {
    for (const [label, command, active] of BUTTONS) {
        const button = tools.appendChild(document.createElement("button"));
        button.type = "button";
        button.textContent = label;
        button.dataset.control = label.toLowerCase();
        // The editor keeps the focus and its selection.
        button.onmousedown = (event) => event.preventDefault();
        button.onclick = () => command(editor.chain().focus()).run();
        const update = () => (active ? (button.ariaPressed = String(editor.isActive(active)))
            : (button.ariaDisabled = String(!command(editor.can().chain()).run())));
        editor.on("transaction", () => queueMicrotask(update));
        update();
    }
}

/** Creates editors A and B in two panes. They show each other's selection while they are linked. */
function open(panes: [Element, Element], texts: [CollaborativeText, CollaborativeText]): { setLinked(linked: boolean): void } {
    setInitialContent({ collaborative: () => texts[0] }, CONTENT, [starterKit]);
    const selections: JsonValue[] = [null, null];
    let linked = true;
    const presences = panes.map((_, side) => presenceOf({
        send(selection) {
            selections[side] = selection ?? null;
            presences[1 - side].changed();
        },
        others: (): Record<string, JsonValue> => (linked ? { other: selections[1 - side] } : {}),
    }));
    panes.forEach((pane, side) => {
        const name = "AB"[side];
        addButtons(pane.querySelector(".tools")!, new Editor({
            element: pane.querySelector(".live"),
            extensions: [starterKit, Collaboration.configure({ text: texts[side], session: presences[side].session, user: { name } })],
            editorProps: { attributes: { role: "textbox", "aria-label": `Rich text of editor ${name}`, "aria-multiline": "true", spellcheck: "false" } },
        }));
    });
    return {
        setLinked(value) {
            linked = value;
            presences.forEach(({ changed }) => changed());
        },
    };
}

Object.assign(globalThis, { thalwegTiptap: { open } });
