import { Editor } from "@tiptap/core";
import { StarterKit } from "@tiptap/starter-kit";
import { SharedString, ThalwegClient } from "thalweg/app";
import { backendOptions } from "thalweg/backend";
import { Collaboration } from "thalweg/tiptap";

const container = await new ThalwegClient(await backendOptions()).open("tiptap", {
    initialObjects: { text: SharedString },
});
const element = document.querySelector("main")!;
element.replaceChildren();
export const editor = new Editor({
    element,
    extensions: [
        StarterKit.configure({ undoRedo: false }),
        Collaboration.configure({ text: container.initialObjects.text, container, user: { name: "Ada" } }),
    ],
});
bound(() => container.synced());
