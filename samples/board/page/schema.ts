// The document of a board. BoardDocuments.java declares the same types as records.
import { SchemaFactory, SharedTree, TreeViewConfiguration, type Container } from "thalweg/full";

const sf = new SchemaFactory("board");
/** The description is the handle of a SharedString, and the images are handles of blobs. */
export class Card extends sf.object("Card", {
    id: sf.identifier, title: sf.string, description: sf.handle, images: sf.array(sf.handle),
}) {}
export class Column extends sf.object("Column", { id: sf.identifier, title: sf.string, cards: sf.array(Card) }) {}
export class Board extends sf.object("Board", { columns: sf.array(Column) }) {}

export const configuration = new TreeViewConfiguration({ schema: Board });
export const schema = { initialObjects: { board: SharedTree } };
export type BoardDocument = Container<typeof schema>;

export const findCard = (board: Board, id?: string) =>
    board.columns.flatMap(({ cards }) => [...cards]).find((card) => card.id === id);
