// Tiptap's extensions that thalweg-editor has, without a toolbar.
import { Editor } from "@tiptap/core";
import { Collaboration } from "@tiptap/extension-collaboration";
import { CollaborationCaret } from "@tiptap/extension-collaboration-caret";
import { Highlight } from "@tiptap/extension-highlight";
import { Image } from "@tiptap/extension-image";
import { TaskItem, TaskList } from "@tiptap/extension-list";
import { Subscript } from "@tiptap/extension-subscript";
import { Superscript } from "@tiptap/extension-superscript";
import { TableKit } from "@tiptap/extension-table";
import { TextAlign } from "@tiptap/extension-text-align";
import { TextStyleKit } from "@tiptap/extension-text-style";
import { StarterKit } from "@tiptap/starter-kit";
import { open, synced } from "./provider.ts";

const provider = await open("editor");
export const editor = new Editor({
    element: document.querySelector("main")!,
    extensions: [
        StarterKit.configure({ undoRedo: false, trailingNode: false }),
        TableKit,
        Image,
        TaskList,
        TaskItem.configure({ nested: true }),
        TextStyleKit,
        Subscript,
        Superscript,
        Highlight.configure({ multicolor: true }),
        TextAlign.configure({ types: ["paragraph", "heading", "codeBlock", "image"] }),
        Collaboration.configure({ document: provider.document }),
        CollaborationCaret.configure({ provider, user: { name: "Ada", color: "#1d63c9" } }),
    ],
});
bound(() => synced(provider));
