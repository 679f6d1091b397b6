import { Editor, Node } from "@tiptap/core";
import { StarterKit } from "@tiptap/starter-kit";
import { InsecureTokenProvider, SharedString, ThalwegClient } from "thalweg/full";
import { AttachedImages } from "thalweg/images/tiptap";
import { Collaboration } from "thalweg/tiptap";

const Image = Node.create({
    name: "image",
    group: "block",
    addAttributes: () => ({ src: {} }),
    parseHTML: () => [{ tag: "img" }],
    renderHTML: ({ HTMLAttributes }) => ["img", HTMLAttributes],
});

/** Shows a report. With HTML, it writes that instead. */
async function openReport(url: string, key: string, id: string, html?: string): Promise<void> {
    const client = new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider(key, "Ada") });
    const container = await client.open(id, { initialObjects: { text: SharedString } });
    const editor = new Editor({
        element: document.querySelector("main"),
        extensions: [
            StarterKit.configure({ undoRedo: false }),
            Image,
            Collaboration.configure({ text: container.initialObjects.text, container }),
            ...(html ? [] : [AttachedImages.configure({ container })]),
        ],
    });
    if (html) {
        await container.connected();
        editor.commands.setContent(html);
        await new Promise((resolve) => setTimeout(resolve));
        await container.synced();
    }
}

Object.assign(window, { openReport });
