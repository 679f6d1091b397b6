// The same page for staff and customers. Their tokens decide what it shows and permits.

import { Editor } from "@tiptap/core";
import { ThalwegClient } from "thalweg/app";
import { backendOptions } from "thalweg/backend";
import { Comments } from "thalweg/comments";
import { openInternal } from "thalweg/comments/internal";
import { CommentHighlights } from "thalweg/comments/tiptap";
import "thalweg/elements";
import type { FindUsers } from "thalweg/elements";
import "thalweg/elements.css";
import { bindForm } from "thalweg/forms";
import { AttachedImages } from "thalweg/images/tiptap";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration } from "thalweg/tiptap";
import { WordKit } from "thalweg/word/tiptap";
import { api, byId, report, titleOf, user } from "./common";
import { configurations, schema } from "./schema";
import { offerStaffActions } from "./staff";
import { toolbarOf } from "./toolbar";

const id = new URLSearchParams(location.search).get("id") ?? "";
document.title = document.querySelector("h1")!.textContent = titleOf(id);
byId("id").textContent = id;

const client = new ThalwegClient(await backendOptions());
const container = await client.openExisting(id, schema).catch((error: unknown) => {
    report("This contract does not exist, or you may not open it.");
    throw error;
});
const { terms, text } = container.initialObjects;
const suggestions = new Suggestions({ container, text, counterOffers: true });
const onWords = new Comments({ container, text });
const onFields = new Comments({ container });
const internalDocument = user.staff ? openInternal(client, container) : undefined;
const internal = internalDocument?.then((opened) => opened?.comments({ text }));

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
byId("editor").prepend(toolbarOf(editor));
const form = bindForm(byId("terms"), {
    container,
    value: terms.viewWith(configurations.terms).root,
    comments: onFields,
});

Object.assign(document.querySelector("thalweg-status")!, { container, titleOf });
document.querySelector("thalweg-people")!.container = container;
Object.assign(document.querySelector("thalweg-history")!, { client, container });

const users: FindUsers = async (query, _signal, thread) =>
    [...(await api<string[]>("staff/colleagues")), ...(thread?.internal ? [] : id.split(":", 1))]
        .filter((name) => name !== user.name && name.startsWith(query.toLowerCase()))
        .map((name) => ({ id: name, name }));
Object.assign(
    document.querySelector("thalweg-threads")!,
    { comments: [onWords, onFields], internalDocument, suggestions, editor, form },
    user.staff && { users },
);
if (user.staff) {
    await offerStaffActions(id, container, suggestions);
}
