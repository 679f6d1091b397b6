import { standardKeymap } from "@codemirror/commands";
import { EditorView, keymap } from "@codemirror/view";
import { collaboration } from "thalweg/codemirror";
import { InsecureTokenProvider, openText } from "thalweg/local";

const status = document.querySelector("[role=status]")!;
const user = { name: "Guest" };
const { text, session } = await openText("minutes", {
    url: location.origin,
    tokenProvider: new InsecureTokenProvider("12345", user.name),
});

const editor = new EditorView({
    parent: document.querySelector("main")!,
    doc: text.text,
    extensions: [
        collaboration({ text, session, user }),
        keymap.of(standardKeymap),
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({ "aria-label": "Minutes" }),
    ],
});
editor.focus();

function showStatus(): void {
    status.textContent = `${session.state}, ${Object.keys(session.presence("visitors")).length} here`;
}

session.on("*", showStatus);
session.setPresence("visitors", text.agent, true);
showStatus();
