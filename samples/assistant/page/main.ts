import { Editor } from "@tiptap/core";
import { TaskItem, TaskList } from "@tiptap/extension-list";
import { TableKit } from "@tiptap/extension-table";
import StarterKit from "@tiptap/starter-kit";
import { backendOptions } from "thalweg/backend";
import { SharedString, ThalwegClient } from "thalweg/app";
import "thalweg/elements";
import "thalweg/elements.css";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration } from "thalweg/tiptap";

const answer = document.getElementById("answer")!;
const form = document.querySelector("form")!;

const user = await (await fetch("api/user")).json() as { name: string };
const client = new ThalwegClient(await backendOptions());
const notes = await client.open("notes", { initialObjects: { text: SharedString } });
const { text } = notes.initialObjects;
const suggestions = new Suggestions({ container: notes, text });

const editor = new Editor({
    element: document.getElementById("editor"),
    extensions: [
        StarterKit.configure({ undoRedo: false }),
        TableKit,
        TaskList,
        TaskItem.configure({ nested: true }),
        Collaboration.configure({ text, container: notes, user, suggestions }),
        SuggestionHighlights.configure({ suggestions }),
    ],
    editorProps: { attributes: { role: "textbox", "aria-label": "Notes", "aria-multiline": "true" } },
});

document.querySelector("thalweg-status")!.container = notes;
document.querySelector("thalweg-people")!.container = notes;
Object.assign(document.querySelector("thalweg-threads")!, { suggestions, editor });
Object.assign(document.querySelector("thalweg-history")!, { client, container: notes, text: "text" });

// The assistant says whether it is reading or revising.
const activity = notes.presence.latest("activity");
function showPresence(): void {
    document.getElementById("presence")!.textContent = activity.others()
        .map(({ name, value }) => `${name} is ${String(value)}`).join(", ");
}
notes.presence.on("*", showPresence);
notes.audience.on("*", showPresence);
showPresence();

function report(error: Error): void {
    answer.textContent = error.message;
}

async function ask(task: string, instruction: string): Promise<void> {
    // The assistant reads what the service has stored.
    await notes.synced();
    const response = await fetch(`api/${task}`, {
        method: "POST",
        headers: { "Content-Type": "application/json", "X-XSRF-TOKEN": /XSRF-TOKEN=([^;]*)/.exec(document.cookie)?.[1] ?? "" },
        body: JSON.stringify({ instruction }),
    });
    const body = await response.json().catch(() => ({})) as { message?: string; detail?: string };
    answer.textContent = body.message ?? body.detail ?? `The request has failed with the status ${response.status}.`;
}
form.addEventListener("submit", (event) => {
    event.preventDefault();
    const buttons = form.querySelectorAll("button");
    buttons.forEach((button) => (button.disabled = true));
    answer.textContent = "";
    void ask((event.submitter as HTMLButtonElement).value, form.querySelector("input")!.value).catch(report)
        .finally(() => buttons.forEach((button) => (button.disabled = false)));
});
