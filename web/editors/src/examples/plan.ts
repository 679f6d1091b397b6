// The document of the examples, in which three users have already worked.
import { Editor } from "@tiptap/core";
import { Comments } from "thalweg/comments";
import { CommentHighlights } from "thalweg/comments/tiptap";
import { SharedMap, SharedString, type ThalwegClient } from "thalweg/full";
import { Suggestions } from "thalweg/suggestions";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration, setInitialContent } from "thalweg/tiptap";
import { randomId } from "../tabs/clients.js";
import { starterKit } from "../toolbar.js";

export const ID = `thalweg-demo-plan-${randomId()}`;
const POLL_MILLIS = 10;
const SCHEMA = { initialObjects: { text: SharedString, order: SharedMap, comments: SharedMap } };
const KIT = starterKit.configure({ trailingNode: false });
const CONTENT = `<h2>Flood plan</h2>
<p>The river rises tonight. We close <strong>the low ford</strong> at six, and the ferry stops an hour later.</p>
<p>Two teams walk the levee and read the gauge at the weir every hour. They report each new leak by radio.</p>
<h3>Before dark</h3>
<ul><li>Move the boats above the lock</li><li>Test both pumps</li><li>Take the sandbags to the mill</li></ul>`;

export const userOf = (name: string) => ({ id: `demo-${name}`, name });
export const USERS = ["Ada", "Bob", "Carol"].map(userOf);

/** Returns a new client. By default, its user may edit everything. */
export type Clients = (name: string, scopes?: string[]) => ThalwegClient;

export type Writer = Awaited<ReturnType<typeof openEditor>>;

export async function open(clients: Clients, name: string, scopes?: string[]) {
    const client = clients(name, scopes);
    const container = await client.open(ID, SCHEMA, {
        initialize({ text, order }) {
            setInitialContent(text, CONTENT, [KIT]);
            order.set("sandbags", 400);
            order.set("depot", "Mill lane");
        },
    });
    return { client, container };
}

async function openEditor(clients: Clients, name: string) {
    const { client, container } = await open(clients, name);
    const shared = { container, text: container.initialObjects.text, user: userOf(name) };
    const comments = new Comments(shared);
    const suggestions = new Suggestions(shared);
    const editor = new Editor({
        extensions: [
            KIT,
            Collaboration.configure({ ...shared, suggestions }),
            CommentHighlights.configure({ comments }),
            SuggestionHighlights.configure({ suggestions }),
        ],
        editorProps: {
            attributes: { role: "textbox", "aria-label": "Plan", "aria-multiline": "true", spellcheck: "false" },
        },
    });
    return { client, container, comments, suggestions, editor };
}

function select({ editor }: Writer, words: string) {
    editor.state.doc.descendants(({ text = "" }, position) => {
        if (text.includes(words)) {
            const from = position + text.indexOf(words);
            editor.commands.setTextSelection({ from, to: from + words.length });
        }
    });
    return editor.commands;
}

/** Waits until each user has the edits of the others. */
async function settled(writers: readonly Writer[]): Promise<void> {
    await Promise.all(writers.map(({ container }) => container.synced()));
    const latest = Math.max(...writers.map(({ container }) => container.sequenceNumber));
    while (writers.some(({ container }) => container.sequenceNumber < latest)) {
        await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
    }
}

/** Makes the edits that the examples show, and returns the user whom the reader plays. */
export async function preparePlan(clients: Clients): Promise<Writer> {
    const ada = await openEditor(clients, "Ada");
    const bob = await openEditor(clients, "Bob");
    const carol = await openEditor(clients, "Carol");
    // An editor shares its cursor only while it has the focus, and this one is not in the page.
    bob.editor.view.hasFocus = () => true;
    const steps = [
        () => select(bob, "at six").addComment("@Ada Is that early enough?", { mentions: USERS }),
        () => ada.comments.reply(ada.comments.threads()[0].id, "Yes, the crest is due at nine."),
        () => ada.client.saveVersion(ID, "First draft"),
        () => select(bob, "both").insertContent("all three"),
        () => (carol.suggestions.suggesting = true),
        () => select(carol, "mill").insertContent("school"),
        () => bob.container.initialObjects.order.set("sandbags", 650),
        () => select(bob, "Two teams"),
    ];
    for (const step of steps) {
        await step();
        await settled([ada, bob, carol]);
    }
    return ada;
}
