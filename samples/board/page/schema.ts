// Generated from a DocumentType by dev.thalweg.jvm.TypeScriptSchema. Do not edit.
import {
    Codec,
    SchemaFactory,
    SharedMap,
    SharedTree,
    TreeViewConfiguration,
} from "thalweg/app";

const sf = new SchemaFactory("board");

export class Card extends sf.object("Card", {
    id: sf.identifier,
    title: sf.string,
    description: sf.handle,
    images: sf.array(sf.handle),
    assignee: sf.optional(sf.string),
    finished: sf.optional(sf.string),
}, { allowUnknownOptionalFields: true }) {}

export class Column extends sf.object("Column", {
    id: sf.identifier,
    title: sf.string,
    cards: sf.array(Card),
}, { allowUnknownOptionalFields: true }) {}

export class Board extends sf.object("Board", {
    columns: sf.array(Column),
}, { allowUnknownOptionalFields: true }) {}

export const schema = { initialObjects: {
    board: SharedTree,
    limits: Codec.number().in(SharedMap),
    comments: SharedMap,
} };

export const configurations = {
    board: new TreeViewConfiguration({ schema: Board }),
};
