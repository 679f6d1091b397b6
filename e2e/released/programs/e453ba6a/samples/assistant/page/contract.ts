// The same page for staff and customers. Their tokens decide what it shows and permits.

import { Editor } from "@tiptap/core";
import { ThalwegClient } from "thalweg/app";
import { backendOptions } from "thalweg/backend";
import { Comments } from "thalweg/comments";
import { openInternal } from "thalweg/comments/internal";
import { CommentHighlights } from "thalweg/comments/tiptap";
import "thalweg/elements";
import "thalweg/elements.css";
import { bindForm } from "thalweg/forms";
import { AttachedImages } from "thalweg/images/tiptap";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration } from "thalweg/tiptap";
import { clauseControls, WordKit } from "thalweg/word/tiptap";
import { byId, report, titleOf, user } from "./common";
import { configurations, schema } from "./schema";
import { offerStaffActions } from "./staff";

const id = new URLSearchParams(location.search).get("id") ?? "";
document.title = document.querySelector("h1")!.textContent = titleOf(id);
byId("id").textContent = id;

const client = new ThalwegClient(await backendOptions());
const container = await client.openExisting(id, schema).catch((error: unknown) => {
    report("This contract does not exist, or you may not open it.");
    throw error;
});
const { terms, text } = container.initialObjects;
const suggestions = new Suggestions({ container, text });
const [onWords, onFields] = [new Comments({ container, text }), new Comments({ container })];
const beside = openInternal(client, container); // resolves with undefined for a customer
const internal = beside.then((opened) => opened?.comments({ text }));

const editor = new Editor({
    element: byId("editor"),
    extensions: [
        WordKit,
        Collaboration.configure({ text, container, user, suggestions }),
        AttachedImages.configure({ container, onError: ({ message }) => report(message) }),
        CommentHighlights.configure({ comments: onWords, internal }),
        SuggestionHighlights.configure({ suggestions }),
    ],
    editorProps: { attributes: { "role": "textbox", "aria-label": "Text", "aria-multiline": "true" } },
});
byId("editor").prepend(clauseControls(editor));
const form = bindForm(byId("terms"), { container, value: terms.viewWith(configurations.terms).root, comments: onFields });

document.querySelector("thalweg-status")!.container = container;
document.querySelector("thalweg-people")!.container = container;
Object.assign(document.querySelector("thalweg-history")!, { client, container });
offerStaffActions(id, container, suggestions);

// With only the shared threads, staff would write to the customer without being told.
const comments = [onWords, onFields, await internal, await (await beside)?.comments()].filter((each) => each !== undefined);
Object.assign(document.querySelector("thalweg-threads")!, { comments, suggestions, editor, form });
