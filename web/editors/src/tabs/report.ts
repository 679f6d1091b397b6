// The tabs "Document" and "History": rich text with comments and suggestions, and a board.
import { Editor } from "@tiptap/core";
import { Comments } from "thalweg/comments";
import { CommentHighlights } from "thalweg/comments/tiptap";
import { SharedMap, SharedString, SharedTree } from "thalweg/full";
import { AttachedImages } from "thalweg/images/tiptap";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration, setInitialContent } from "thalweg/tiptap";
import { clauseControls, WordKit } from "thalweg/word/tiptap";
import { addButtons } from "../toolbar.js";
import { Board, initializeBoard } from "./board.js";
import { openBoth, reconnect, type Client, type Service } from "./clients.js";
import { button, element } from "./dom.js";
import { Frame, type Content, type Tab } from "./frame.js";
import { menu } from "./menu.js";
import { Proofreading } from "./proofreading.js";
import { wordControls } from "./word.js";

const SCHEMA = { initialObjects: { text: SharedString, comments: SharedMap, board: SharedTree } };

const KIT = WordKit.configure({ starterKit: { link: { openOnClick: false } } });
const CONTENT = `<h2>Flood plan</h2>
<p>The river rises tonight. We close <strong>the low ford</strong> at six.</p>
<ul><li>Sandbags go to the mill asap</li></ul>`;

const EXPLANATIONS: Record<string, string> = {
    document:
        "Type, comment, drag cards, and accept or decline what the Java service suggests. Cut a link: the edits merge when it is restored, unless both have dragged one card.",
    history: "The service knows who changed what. Edit the document, then restore any point: that is one more edit.",
};
const TOOLBAR_BUTTONS = 3;

/** The parameter of the address that names the visitor's own contract, so that a reload opens that again. */
const CONTRACT = "contract";
const contractInAddress = () => new URLSearchParams(location.search).get(CONTRACT);

interface OpenReport extends Tab {
    /** Waits until the service has the edits of both clients. It restores the links that are needed for that. */
    save(): Promise<void>;
    close(): void;
}

export async function openReport(service: Service, latency: HTMLInputElement): Promise<Tab> {
    let name = "document";
    let shownContract = contractInAddress();
    let tab = await openDocument(shownContract);
    addEventListener("popstate", () => contractInAddress() === shownContract || location.reload());

    async function replace(fill: (document: string) => Promise<string>): Promise<void> {
        const old = tab;
        const address = new URL(location.href);
        const contract = String(crypto.getRandomValues(new Uint32Array(1)));
        const next = await openDocument(contract, fill);
        await old.save().catch((error) => {
            next.close();
            throw error;
        });
        tab = next;
        shownContract = contract;
        old.element.replaceWith(tab.element);
        tab.shown(name);
        old.close();
        address.searchParams.set(CONTRACT, contract);
        // The Back button leads to the previous document.
        window.history.pushState(window.history.state, "", address);
    }

    async function openDocument(
        contract: string | null,
        fill?: (document: string) => Promise<string>,
    ): Promise<OpenReport> {
        let created = false;
        const clients = await openBoth(
            service,
            `thalweg-demo-report-${contract ? `${contract}-` : ""}`,
            SCHEMA,
            ({ text, board }) => {
                created = !fill && setInitialContent(text, CONTENT, [KIT]);
                initializeBoard(board);
            },
            () => latency.valueAsNumber,
        );
        const closeClients = () => clients.forEach(({ container }) => void container.close());
        const status =
            (await fill?.(clients[0].container.id!).catch((error) => {
                closeClients();
                throw error;
            })) ?? "";
        const imported = contract !== null && !created;
        const contents = clients.map((client) => new Report(client, service));
        if (created) {
            contents[1].comment("at six", "Is that early enough?");
            void contents[0].proofreading.ask();
        }
        const history = historyOf(clients[0]);
        const action = button("Race: type and move at once", "race", () => {
            contents[0].race(" Bring lamps.", 0);
            contents[1].race(" Bring ropes.", -1);
        });
        const frame = new Frame({ title: "Document", clients, contents, latency, action, middle: history });
        const word = wordControls({
            service,
            clients,
            suggestions: contents[0].suggestions,
            imported,
            status,
            replace,
        });
        frame.element.classList.toggle("contract", imported);
        frame.element.querySelector(".columns")!.before(word);
        return {
            element: frame.element,
            shown(shown) {
                history.hidden = shown !== "history";
                word.hidden = shown !== "document";
                frame.show(shown, EXPLANATIONS[shown]);
            },
            async save() {
                const unsaved = () => clients.filter(({ container }) => container.dirty);
                // The visitor can go on typing meanwhile.
                while (unsaved().length > 0) {
                    unsaved().forEach(reconnect);
                    await Promise.all(unsaved().map(({ container }) => container.synced()));
                }
            },
            close() {
                contents.forEach((content) => content.close());
                closeClients();
            },
        };
    }

    return {
        get element() {
            return tab.element;
        },
        shown: (shown) => tab.shown((name = shown)),
    };
}

function historyOf({ client, container, user }: Client<typeof SCHEMA>): HTMLElement {
    // By default, a restore leaves comments as they are. Here they are restored like all other edits.
    const history = Object.assign(element("thalweg-history"), {
        client,
        container,
        parts: Object.keys(SCHEMA.initialObjects),
    });
    return element(
        "section",
        { class: "sequencer", "aria-label": "History in the service", hidden: "" },
        element(
            "div",
            { class: "station" },
            element("h3", {}, "History in the service"),
            element("p", { class: "note" }, `read and restored by client ${user.name}`),
        ),
        history,
    );
}

/** The document in one client. */
class Report implements Content {
    readonly elements: HTMLElement[];
    readonly proofreading: Proofreading<typeof SCHEMA>;
    readonly suggestions: Suggestions;
    readonly #objects;
    readonly #editor: Editor;
    readonly #comments: Comments;
    readonly #board: Board;

    constructor(client: Client<typeof SCHEMA>, service: Service) {
        const { container, user } = client;
        const { text, board } = (this.#objects = container.initialObjects);
        const writing = element("div", { class: "writing" });
        this.#comments = new Comments({ container, text, user });
        const suggestions = (this.suggestions = new Suggestions({ container, text, user }));
        this.#editor = new Editor({
            element: writing,
            extensions: [
                KIT,
                Collaboration.configure({ text, container, suggestions, user }),
                CommentHighlights.configure({ comments: this.#comments }),
                SuggestionHighlights.configure({ suggestions }),
                AttachedImages.configure({ container }),
            ],
            editorProps: {
                attributes: {
                    role: "textbox",
                    "aria-label": `Text of client ${user.name}`,
                    "aria-multiline": "true",
                    spellcheck: "false",
                },
            },
        });
        const threads = Object.assign(element("thalweg-threads"), {
            comments: this.#comments,
            suggestions,
            editor: this.#editor,
        });
        this.proofreading = new Proofreading(service, client);
        this.#editor.on("focus", () => this.proofreading.hint.replaceChildren());
        this.#board = new Board(board);
        const toolbar = element("div", { class: "toolbar" });
        addButtons(toolbar, this.#editor, TOOLBAR_BUTTONS);
        const more = menu("More", toolbar.querySelector("[data-control=heading]")!, clauseControls(this.#editor));
        toolbar.append(this.proofreading.button, more, this.proofreading.hint);
        this.elements = [element("div", { class: "report" }, toolbar, writing, threads, this.#board.element)];
    }

    update(): void {
        this.#board.update();
    }

    close(): void {
        this.#editor.destroy();
    }

    state(): string {
        return JSON.stringify([
            this.#objects.text.collaborative().contents(),
            this.#comments.threads(),
            this.#objects.board.toJson(),
        ]);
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

    /** Appends words to the first paragraph, and moves a card to the next column. */
    race(words: string, card: number): void {
        const { state, view } = this.#editor;
        let end: number | undefined;
        state.doc.descendants((node, position) => {
            end ??= node.type.name === "paragraph" ? position + node.nodeSize - 1 : undefined;
        });
        view.dispatch(state.tr.insertText(words, end));
        this.#board.advance(card);
    }
}
