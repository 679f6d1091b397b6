// The editors of the rich text panel, for RichEditors.java.
import { Editor } from "@tiptap/core";
import type { CollaborativeText, JsonValue } from "thalweg/local";
import { Collaboration, setInitialContent } from "thalweg/tiptap";
import { presenceOf } from "./presence.js";
import { addButtons, starterKit } from "./toolbar.js";

const CONTENT = `<h2>River survey</h2>
<p>Read the gauge at the ford. Note the depth in the log.</p>
<ul><li>Waders</li><li>Measuring staff</li></ul>`;

/** Creates editors A and B in two panes. They show each other's selection while they are linked. */
function open(
    panes: [Element, Element],
    texts: [CollaborativeText, CollaborativeText],
): { setLinked(linked: boolean): void } {
    setInitialContent({ collaborative: () => texts[0] }, CONTENT, [starterKit]);
    const selections: JsonValue[] = [null, null];
    let linked = true;
    const presences = panes.map((_, side) =>
        presenceOf({
            send(selection) {
                selections[side] = selection ?? null;
                presences[1 - side].changed();
            },
            others: (): Record<string, JsonValue> => (linked ? { other: selections[1 - side] } : {}),
        }),
    );
    panes.forEach((pane, side) => {
        const name = "AB"[side];
        addButtons(
            pane.querySelector(".tools")!,
            new Editor({
                element: pane.querySelector(".live"),
                extensions: [
                    starterKit,
                    Collaboration.configure({ text: texts[side], session: presences[side].session, user: { name } }),
                ],
                editorProps: {
                    attributes: {
                        role: "textbox",
                        "aria-label": `Rich text of editor ${name}`,
                        "aria-multiline": "true",
                        spellcheck: "false",
                    },
                },
            }),
        );
    });
    return {
        setLinked(value) {
            linked = value;
            presences.forEach(({ changed }) => changed());
        },
    };
}

Object.assign(globalThis, { thalwegTiptap: { open } });
