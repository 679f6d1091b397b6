// Two users' Tiptap editors with all extensions of Thalweg, for TiptapHabitsIT.
import { Editor } from "@tiptap/core";
import Image from "@tiptap/extension-image";
import StarterKit from "@tiptap/starter-kit";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { Comments } from "thalweg/comments";
import { CommentHighlights } from "thalweg/comments/tiptap";
import "thalweg/elements.css";
import { AttachedImages } from "thalweg/images/tiptap";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import "thalweg/testing";
import { Collaboration, setInitialContent } from "thalweg/tiptap";

const EXTENSIONS = [StarterKit.configure({ undoRedo: false, trailingNode: false }), Image];
const SCHEMA = { initialObjects: { text: SharedString, comments: SharedMap } };

/** @param tag that of the elements around the editors */
window.start = async (html, tag = "div") => {
    const service = window.service = ThalwegClient.inMemory();
    for (const name of ["ada", "bob"]) {
        const container = await service.client(name).open("text", SCHEMA, { initialize: ({ text }) => setInitialContent(text, html, EXTENSIONS) });
        await container.connected();
        const options = { container, text: container.initialObjects.text, user: { id: name, name } };
        const [comments, suggestions] = [new Comments(options), new Suggestions(options)];
        const element = document.body.appendChild(Object.assign(document.createElement(tag), { id: name }));
        const editor = new Editor({ element, extensions: [...EXTENSIONS, Collaboration.configure({ ...options, suggestions }),
            CommentHighlights.configure({ comments }), SuggestionHighlights.configure({ suggestions }), AttachedImages.configure({ container })] });
        window[name] = { ...options, comments, suggestions, element, editor };
    }
};

/** Adds a picture whose upload ends when `release` is called. */
window.upload = async ({ container, editor }, width) => {
    const held = new Promise((resolve) => (window.release = resolve));
    const upload = container.uploadBlob.bind(container);
    container.uploadBlob = (bytes) => held.then(() => upload(bytes));
    const canvas = new OffscreenCanvas(width, 20);
    canvas.getContext("2d");
    editor.commands.insertImages([await canvas.convertToBlob()], editor.state.doc.content.size);
};
