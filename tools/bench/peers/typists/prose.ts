// The rich text of the benchmark, and how users type in it. Both are the same for all products.
import type { JSONContent } from "@tiptap/core";
import { splitBlock, toggleMark } from "@tiptap/pm/commands";
import { type EditorState, TextSelection, type Transaction } from "@tiptap/pm/state";

type Random = () => number;

/* Each user writes in one part of the text. */
const PARTS = 3;

export const generator =
    (seed: number): Random =>
    () =>
        (seed = (seed * 48271) % 2147483647) / 2147483647;

/** Invented words with the frequencies of a natural language, so that the text compresses about as well as prose. */
const WORDS = (() => {
    const random = generator(20240607);
    const pick = (letters: string) => letters[Math.floor(random() ** 2 * letters.length)];
    const syllable = () => pick("tnsrhldcmfpgwbvk") + pick("eaoiu") + (random() < 0.4 ? pick("nrstld") : "");
    return Array.from({ length: 8000 }, (_, rank) =>
        Array.from({ length: 1 + Math.log10(rank + 1) * random() }, syllable).join(""),
    );
})();

export const word = (random: Random) => WORDS[Math.floor(WORDS.length ** random()) - 1];

/** Returns sections with a heading, a list, and paragraphs with some bold and italic words. */
export function initialContent(characters: number): JSONContent {
    const random = generator(7654321);
    let length = 0;
    const text = (count: number, mark?: string) => {
        const words = `${Array.from({ length: count }, () => word(random)).join(" ")} `;
        length += words.length;
        return { type: "text", text: words, marks: mark ? [{ type: mark }] : [] };
    };
    const paragraph = (...content: JSONContent[]) => ({ type: "paragraph", content });
    const content: JSONContent[] = [];
    while (length < characters) {
        content.push({ type: "heading", attrs: { level: 2 }, content: [text(4)] });
        content.push({
            type: "bulletList",
            content: [1, 2, 3].map(() => ({ type: "listItem", content: [paragraph(text(10))] })),
        });
        for (let i = 0; i < 6 && (i === 0 || length < characters); i++) {
            content.push(paragraph(text(40), text(2, i % 2 ? "bold" : "italic"), text(40)));
        }
    }
    return { type: "doc", content };
}

/** Returns a function that presses the next key of a user, who writes and corrects words in their third of the text. */
export function keyboard(
    view: { state: EditorState; dispatch: (tr: Transaction) => void },
    seat: number,
    random: Random,
): () => void {
    const moveCaret = () => {
        const { doc, tr } = view.state;
        const ends: number[] = [];
        doc.forEach((node, offset) => node.type.name === "paragraph" && ends.push(offset + node.nodeSize - 1));
        view.dispatch(
            tr.setSelection(TextSelection.create(doc, ends[Math.floor(((seat + random()) / PARTS) * ends.length)])),
        );
    };
    moveCaret();
    let keys: string[] = [];
    return () => {
        if (keys.length === 0) {
            const {
                schema: {
                    marks: { bold },
                },
                selection,
                storedMarks,
            } = view.state;
            const chance = random();
            if (chance < 0.03) moveCaret();
            else if (chance < 0.06 || bold.isInSet(storedMarks ?? selection.$head.marks()))
                toggleMark(bold)(view.state, view.dispatch);
            keys = [...word(random), ...(random() < 0.25 ? "x\b" : ""), random() < 0.02 ? "\n" : " "];
        }
        const key = keys.shift() as string;
        const {
            tr,
            selection: { head },
        } = view.state;
        if (key === "\n") splitBlock(view.state, view.dispatch);
        else view.dispatch(key === "\b" ? tr.delete(head - 1, head) : tr.insertText(key));
    };
}
