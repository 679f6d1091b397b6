// A contract in Tiptap, which contract.ts types into.
import { Editor, type JSONContent } from "@tiptap/core";
import { InsecureTokenProvider, SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { Comments } from "thalweg/comments";
import { CommentHighlights } from "thalweg/comments/tiptap";
import "thalweg/elements";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration, setInitialContent } from "thalweg/tiptap";
import { WordKit } from "thalweg/word/tiptap";

interface Options {
    readonly url: string;
    readonly key: string;
    /** The editor's document as JSON. */
    readonly content: string;
    /** The number of blocks, from the first on, that get a comment. */
    readonly threads: number;
    readonly shared: boolean;
}

const element = document.querySelector("article");
let editor: Editor;
let stored: (() => Promise<unknown>) | undefined;

async function share({ url, key, threads }: Options, content: JSONContent): Promise<Editor> {
    const client = new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider(key, "Ada") });
    const container = await client.open(
        crypto.randomUUID(),
        { initialObjects: { text: SharedString, comments: SharedMap } },
        { initialize: ({ text }) => void setInitialContent(text, content, [WordKit]) },
    );
    await container.connected();
    stored = () => container.synced();
    const { text } = container.initialObjects;
    const comments = new Comments({ container, text });
    const suggestions = new Suggestions({ container, text });
    const characters = text
        .collaborative()
        .contents()
        .map((edit) => ("insert" in edit ? edit.insert : ""))
        .join("");
    for (const { index } of [...characters.matchAll(/\n/g)].slice(0, threads))
        comments.add({ from: index - 10, to: index - 1 }, "Is that so?");
    const shown = new Editor({
        element,
        extensions: [
            WordKit,
            Collaboration.configure({ text, container, suggestions }),
            CommentHighlights.configure({ comments }),
            SuggestionHighlights.configure({ suggestions }),
        ],
    });
    document
        .querySelectorAll("thalweg-threads")
        .forEach((each) => Object.assign(each, { comments, suggestions, editor: shown }));
    document.querySelectorAll("thalweg-status, thalweg-people").forEach((each) => Object.assign(each, { container }));
    return shown;
}

const actions = {
    async open(options: Options): Promise<void> {
        const content = JSON.parse(options.content) as JSONContent;
        editor = options.shared
            ? await share(options, content)
            : new Editor({ element, extensions: [WordKit], content });
    },

    /** Puts the caret into the first line of the first long block from an index on. */
    moveCaret(from: number): void {
        const { doc } = editor.state;
        const index = doc.children.findIndex(({ nodeSize }, i) => i >= from && nodeSize > 100);
        editor.view.focus();
        editor
            .chain()
            .setTextSelection(doc.resolve(0).posAtIndex(index) + 40)
            .scrollIntoView()
            .run();
    },

    /** Waits until the edits are stored and drawn, and returns the size of the editor's document. */
    async settled(): Promise<number> {
        await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
        await stored?.();
        return editor.state.doc.content.size;
    },
};

declare global {
    var contract: typeof actions;
}

globalThis.contract = actions;
