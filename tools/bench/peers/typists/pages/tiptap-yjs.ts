import { Editor } from "@tiptap/core";
import { Collaboration } from "@tiptap/extension-collaboration";
import { CollaborationCaret } from "@tiptap/extension-collaboration-caret";
import { StarterKit } from "@tiptap/starter-kit";
import { open, synced } from "./provider.ts";

const provider = await open("tiptap");
const element = document.querySelector("main")!;
element.replaceChildren();
export const editor = new Editor({
    element,
    extensions: [
        StarterKit.configure({ undoRedo: false }),
        Collaboration.configure({ document: provider.document }),
        CollaborationCaret.configure({ provider, user: { name: "Ada", color: "#1d63c9" } }),
    ],
});
bound(() => synced(provider));
