import { Editor } from "@tiptap/core";
import { TaskItem, TaskList } from "@tiptap/extension-list";
import { TableKit } from "@tiptap/extension-table";
import StarterKit from "@tiptap/starter-kit";
import { backendOptions } from "thalweg/backend";
import { SharedString, ThalwegClient } from "thalweg/app";
import { type Suggestion, Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration } from "thalweg/tiptap";

const HISTORY_DELAY_MILLIS = 1000;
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

function describe({ inserted, deleted }: Suggestion): string {
    const [added, removed] = [inserted.trim(), deleted.trim()];
    if (added && removed) {
        return `Replace “${removed}” with “${added}”`;
    }
    return added ? `Add “${added}”` : removed ? `Delete “${removed}”` : "Change the formatting";
}
function button(label: string, action: () => unknown): HTMLButtonElement {
    return Object.assign(document.createElement("button"), { textContent: label, onclick: action });
}
function showSuggestions(): void {
    document.getElementById("no-suggestions")!.hidden = suggestions.list().length > 0;
    document.getElementById("suggestions")!.replaceChildren(...suggestions.list().map((suggestion) => {
        const item = document.createElement("li");
        item.append(
            Object.assign(document.createElement("span"), { textContent: describe(suggestion) }),
            button("Accept", () => suggestions.accept(suggestion.id)),
            button("Decline", () => suggestions.decline(suggestion.id)),
        );
        return item;
    }));
}
suggestions.on("changed", showSuggestions);
showSuggestions();

const activity = notes.presence.latest("activity");
function showPresence(): void {
    document.getElementById("presence")!.textContent = activity.others()
        .map(({ name, value }) => `${name} is ${String(value)}`).join(", ");
}
notes.presence.on("*", showPresence);
notes.audience.on("*", showPresence);
activity.set("here");

async function showHistory(): Promise<void> {
    const { periods } = await client.history("notes");
    document.getElementById("history")!.replaceChildren(...periods.map(({ time, users }) => {
        const item = document.createElement("li");
        item.textContent = `${new Date(time).toLocaleString()}: ${users.map(({ name }) => name).join(", ")}`;
        return item;
    }));
}
let historyTimer: number | undefined;
function refreshHistory(): void {
    clearTimeout(historyTimer);
    historyTimer = setTimeout(() => void notes.synced().then(showHistory).catch(report), HISTORY_DELAY_MILLIS);
}
editor.on("update", refreshHistory);
suggestions.on("changed", refreshHistory);
refreshHistory();

function report(error: Error): void {
    answer.textContent = error.message;
}
notes.on("closed", () => report(new Error("The notes were closed. Reload the page to log in again.")));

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
