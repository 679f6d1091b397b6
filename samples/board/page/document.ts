// What the page adds to schema.ts, which the build generates from BoardDocuments.java.
import { SharedString, type Container, type ThalwegClient, type ThalwegError } from "thalweg/app";
import { baseOf } from "thalweg/suggestions";
import { storeOf, type User } from "./api";
import { schema, type Card } from "./schema";

export type BoardDocument = Container<typeof schema>;

/** Shows a card, or else the board. */
export const openCard = (doc: BoardDocument, id?: string) => void (location.hash = `#/${doc.id}${id ? `/${id}` : ""}`);

/**
 * Brings the boards of a user up to date on this device, and returns whether it has all. One is open at a time, because each
 * needs a connection and memory.
 */
export async function keepBoards(client: ThalwegClient, user: User, signal: AbortSignal): Promise<boolean> {
    let all = true;
    for (const { id } of user.boards) {
        try {
            const doc = await client.openExisting(id, schema, { store: storeOf(user), signal });
            // A stored board opens at once, and has the edits of others when it is connected.
            await doc.connected({ signal }).finally(() => doc.close());
        } catch (error) {
            all = false;
            // After a logout in another tab, the next board would fill the store again.
            if (signal.aborted || (error as ThalwegError).key === "storeCleared") break;
        }
    }
    return all;
}

/** Returns the description of a card without formatting. The character U+FFFC begins each paragraph of a rich text. */
export function descriptionOf(document: Pick<BoardDocument, "resolve">, card: Card): string {
    const found = document.resolve(card.description);
    if (found.kind !== "structure" || !(found.object instanceof SharedString)) return "";
    const contents = found.object.collaborative().contents();
    return baseOf(contents)
        .map((edit) => ("insert" in edit ? edit.insert : ""))
        .join("")
        .replaceAll("\ufffc", "\n")
        .trim();
}
