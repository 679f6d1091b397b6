// A card with a title and a Tiptap editor, and a dialog with Save and Cancel that edits a draft of it. DraftsIT calls `start`.
import { Editor } from "@tiptap/core";
import { StarterKit } from "@tiptap/starter-kit";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { Collaboration } from "thalweg/tiptap";

const schema = { initialObjects: { fields: SharedMap, body: SharedString } };

/** Shows a document or a draft in an element, and returns the editor. */
function show(container, element) {
    const { fields, body } = container.initialObjects;
    const title = element.querySelector("input");
    const update = () => (title.value = fields.get("title"));
    update();
    fields.on("valueChanged", update);
    title.oninput = () => fields.set("title", title.value);
    return new Editor({
        element: element.querySelector("div"),
        extensions: [StarterKit.configure({ undoRedo: false }), Collaboration.configure({ text: body, container })],
    });
}

window.start = async ({ url, id, token }) => {
    document.body.innerHTML = `<main><input><div></div><button>Edit</button></main>
        <dialog><input><div></div><output></output><button>Save</button><button>Cancel</button></dialog>`;
    const [main, dialog] = document.body.children;
    const [edit, save, cancel] = document.querySelectorAll("button");
    const client = new ThalwegClient({ url, tokenProvider: { fetchToken: () => token } });
    window.container = await client.open(id, schema);
    window.editor = show(window.container, main);

    edit.onclick = async () => {
        const draft = await client.draft(id, schema);
        const editor = window.draftEditor = show(draft, dialog);
        const message = dialog.querySelector("output");
        message.value = "";
        draft.onRejectedEdit(({ reason }) => (message.value = reason));
        save.onclick = () => draft.merge().then(() => dialog.close(), () => {});
        cancel.onclick = () => dialog.close();
        dialog.onclose = () => {
            editor.destroy();
            void draft.close();
        };
        dialog.showModal();
    };
};
