import { useEffect, useState } from "react";
import type { ReturnedWork } from "thalweg/app";
import { descriptionOf, findCard, type BoardDocument } from "./document";
import { configurations, type schema } from "./schema";

type Work = ReturnedWork<typeof schema>;
interface Item { key: string; title: string; text: string }

/** Shows what this user has written and the board lacks, so that it can be copied. The store keeps it until it is dismissed. */
export function Returned({ doc }: { doc: BoardDocument }) {
    const [all, setAll] = useState<{ work: Work; items: Item[] }[]>([]);
    useEffect(() => {
        // A new listener receives all work that was not dismissed.
        setAll([]);
        doc.onReturnedWork((work) => {
            const items = itemsOf(work, doc);
            // A rejected move has nothing to copy.
            if (items.length) setAll((earlier) => [...earlier, { work, items }]);
            else work.dismiss();
        });
    }, [doc]);
    if (!all.length) return null;
    const [{ work, items }] = all;
    function dismiss() {
        work.dismiss();
        setAll((earlier) => earlier.slice(1));
    }
    return <section className="returned" aria-label="Work that was not saved">
        <p role="status"><b>This work was not saved.</b> {work.reason}</p>
        <ul tabIndex={0} aria-label="What you have written">
            {items.map(({ key, title, text }) => <li key={key}><b>{title}</b>{text && <p>{text}</p>}</li>)}
        </ul>
        <button onClick={dismiss}>Dismiss</button> {all.length > 1 && <small>{all.length - 1} more</small>}
    </section>;
}

/** Returns the columns, cards and comments that the edits have written, as their author last saw them. */
function itemsOf({ document: seen, edits }: Work, doc: BoardDocument): Item[] {
    const operations = JSON.stringify(edits.map(({ operation }) => operation));
    const isWritten = (text: string) => operations.includes(JSON.stringify(text));
    const boardOf = (document: BoardDocument) => document.initialObjects.board.viewWith(configurations.board).root;
    const items: Item[] = [];
    for (const column of boardOf(seen).columns) {
        if (isWritten(column.title)) items.push({ key: column.id, title: column.title, text: "" });
        for (const card of column.cards) {
            // A card that was moved into a deleted column is gone, although no edit has its title.
            if (isWritten(card.title) || edits.some(({ path }) => path === card.description.url) || !findCard(boardOf(doc), card.id)) {
                items.push({ key: card.id, title: card.title, text: descriptionOf(seen, card, { withSuggestions: true }) });
            }
        }
    }
    for (const [key, comment] of seen.initialObjects.comments.entries()) {
        const { body } = (comment ?? {}) as { body?: unknown };
        if (typeof body === "string" && isWritten(key)) items.push({ key, title: "Comment", text: body });
    }
    return items;
}
