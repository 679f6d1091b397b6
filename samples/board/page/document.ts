// What the page adds to schema.ts, which the build generates from BoardDocuments.java.
import { SharedString, type Container } from "thalweg/app";
import { baseOf } from "thalweg/suggestions";
import type { Board, Card, schema } from "./schema";

export type BoardDocument = Container<typeof schema>;

export const findCard = (board: Board, id?: string) =>
    board.columns.flatMap(({ cards }) => [...cards]).find((card) => card.id === id);

/** Returns the description of a card without formatting. The character U+FFFC begins each paragraph of a rich text. */
export function descriptionOf(document: Pick<BoardDocument, "resolve">, card: Card): string {
    const found = document.resolve(card.description);
    if (found.kind !== "structure" || !(found.object instanceof SharedString)) return "";
    const contents = found.object.collaborative().contents();
    return baseOf(contents).map((edit) => ("insert" in edit ? edit.insert : ""))
        .join("").replaceAll("\ufffc", "\n").trim();
}
