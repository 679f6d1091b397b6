// Generated from a DocumentType by dev.thalweg.jvm.TypeScriptSchema. Do not edit.
import {
    SchemaFactory,
    SharedMap,
    SharedString,
    SharedTree,
    TreeViewConfiguration,
    type LeafSchema,
} from "thalweg/app";

const sf = new SchemaFactory("offers");

export type Status = "DRAFT" | "APPROVED";
export const Status = ["DRAFT", "APPROVED"] as const;

export class Item extends sf.object("Item", {
    id: sf.identifier,
    article: sf.string,
    price: sf.string,
}, { allowUnknownOptionalFields: true }) {
    static readonly formats = {
        price: "decimal",
    } as const;
}

export class Fields extends sf.object("Fields", {
    title: sf.string,
    status: sf.string as LeafSchema<Status>,
    validUntil: sf.optional(sf.string),
    items: sf.array(Item),
}, { allowUnknownOptionalFields: true }) {
    static readonly formats = {
        status: Status,
        validUntil: "date",
    } as const;
}

export const schema = { initialObjects: {
    fields: SharedTree,
    terms: SharedString,
    comments: SharedMap,
} };

export const configurations = {
    fields: new TreeViewConfiguration({ schema: Fields }),
};
