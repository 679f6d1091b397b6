// The tabs "Document" and "History": rich text with comments and suggestions, and a board.
import { Editor } from "@tiptap/core";
import { Comments } from "thalweg/comments";
import { CommentHighlights } from "thalweg/comments/tiptap";
import { SharedMap, SharedString, SharedTree } from "thalweg/full";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration, setInitialContent } from "thalweg/tiptap";
import { addButtons, starterKit } from "../toolbar.js";
import { Board, initializeBoard } from "./board.js";
import { openBoth, proofread, type Client, type Service } from "./clients.js";
import { button, element } from "./dom.js";
import { Frame, type Content, type Tab } from "./frame.js";
import { History } from "./history.js";
import { Review } from "./review.js";
import { Threads } from "./threads.js";
import { wordControls } from "./word.js";

const SCHEMA = { initialObjects: { text: SharedString, comments: SharedMap, board: SharedTree } };

const KIT = starterKit.configure({ trailingNode: false });
const CONTENT = `<h2>Flood plan</h2>
<p>The river rises tonight. We close <strong>the low ford</strong> at six.</p>
<ul><li>Sandbags go to the mill asap</li></ul>`;

const EXPLANATIONS: Record<string, string> = {
    document: "Type, comment, drag cards, and accept or decline what the Java service suggests. Cut a link: all edits merge when it is restored.",
    history: "The service knows who changed what. Edit the document, then restore any point: that is one more edit.",
};
/** The colours of the cursors, on which white text is readable. */
const COLORS: Record<string, string> = { A: "#1d4f7c", B: "#3d4650" };
const TOOLBAR_BUTTONS = 3;

export async function openReport(service: Service, latency: HTMLInputElement): Promise<Tab> {
    let created = false;
    const clients = await openBoth(service, "thalweg-demo-report-", SCHEMA, ({ text, board }) => {
        setInitialContent(text, CONTENT, [KIT]);
        initializeBoard(board);
        created = true;
    }, () => latency.valueAsNumber);
    const contents = clients.map((client) => new Report(client, service));
    if (created) {
        contents[1].comment("at six", "Is that early enough?");
        void contents[0].review.ask();
    }
    const history = new History(clients[0]);
    const action = button("Race: type and move at once", "race", () => {
        contents[0].race(" Bring lamps.", 1);
        contents[1].race(" Bring ropes.", 2);
    });
    const frame = new Frame({ clients, contents, latency, action, middle: history.element, updated: () => history.update() });
    const word = wordControls(service, clients[0]);
    frame.element.append(word);
    return {
        element: frame.element,
        shown(name) {
            history.element.hidden = name !== "history";
            word.hidden = name !== "document";
            frame.show(name, EXPLANATIONS[name]);
        },
    };
}

/** The document in one client. */
class Report implements Content {
    readonly elements: HTMLElement[];
    readonly review: Review;
    readonly #objects;
    readonly #editor: Editor;
    readonly #comments: Comments;
    readonly #threads: Threads;
    readonly #board: Board;

    constructor({ container, link, user }: Client<typeof SCHEMA>, service: Service) {
        const { text, board } = (this.#objects = container.initialObjects);
        const writing = element("div", { class: "writing" });
        this.#comments = new Comments({ container, text, user });
        const suggestions = new Suggestions({ container, text, user });
        this.#editor = new Editor({
            element: writing,
            extensions: [
                KIT,
                Collaboration.configure({ text, container, suggestions, user: { name: user.name, color: COLORS[user.name] } }),
                CommentHighlights.configure({ comments: this.#comments }),
                SuggestionHighlights.configure({ suggestions }),
            ],
            editorProps: { attributes: { role: "textbox", "aria-label": `Text of client ${user.name}`, "aria-multiline": "true", spellcheck: "false" } },
        });
        this.#threads = new Threads(this.#comments, this.#editor, user.name);
        this.#comments.on("changed", () => this.#threads.update());
        this.review = new Review(suggestions, user.name, async () => {
            if (link.isCut) {
                throw new Error("the link is cut.");
            }
            // The service reads what it has stored.
            await container.synced();
            return proofread(service, container.id!);
        });
        // The other client has decided on the same suggestion first.
        container.onRejectedEdit(({ reason }) => this.review.say(`Rejected and undone: ${reason}.`));
        this.#editor.on("focus", () => this.review.say(""));
        this.#board = new Board(board);
        const toolbar = element("div", { class: "toolbar" });
        addButtons(toolbar, this.#editor, TOOLBAR_BUTTONS);
        toolbar.append(this.#threads.button);
        this.elements = [element("div", { class: "report" }, toolbar, writing, this.review.element, this.#threads.element), this.#board.element];
    }

    update(): void {
        this.review.update();
        this.#threads.update();
        this.#board.update();
    }

    state(): string {
        return JSON.stringify([this.#objects.text.collaborative().contents(), this.#comments.threads(), this.#objects.board.toJson()]);
    }

    /** Comments on the first occurrence of some words. */
    comment(words: string, body: string): void {
        this.#editor.state.doc.descendants((node, position) => {
            const offset = node.text?.indexOf(words) ?? -1;
            if (offset >= 0) {
                const from = position + offset;
                this.#editor.commands.setTextSelection({ from, to: from + words.length });
                this.#editor.commands.addComment(body);
                this.#editor.commands.setTextSelection(from + words.length);
            }
        });
    }

    /** Appends words to the first paragraph, and moves the first card by a number of columns. */
    race(words: string, columns: number): void {
        const { state, view } = this.#editor;
        let end: number | undefined;
        state.doc.descendants((node, position) => {
            end ??= node.type.name === "paragraph" ? position + node.nodeSize - 1 : undefined;
        });
        view.dispatch(state.tr.insertText(words, end));
        this.#board.advanceFirst(columns);
    }
}
