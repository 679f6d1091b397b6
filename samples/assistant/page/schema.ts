// Generated from a DocumentType by dev.thalweg.jvm.TypeScriptSchema. Do not edit.
import {
    SchemaFactory,
    SharedMap,
    SharedString,
    SharedTree,
    TreeViewConfiguration,
} from "thalweg/app";

const sf = new SchemaFactory("contract");

export class Terms extends sf.object("Terms", {
    annualFee: sf.optional(sf.string),
    paymentDays: sf.optional(sf.number),
    start: sf.optional(sf.string),
}, { allowUnknownOptionalFields: true }) {
    static readonly formats = {
        annualFee: "decimal",
        paymentDays: "integer",
        start: "date",
    } as const;
}

export const schema = { initialObjects: {
    terms: SharedTree,
    text: SharedString,
    comments: SharedMap,
} };

export const configurations = {
    terms: new TreeViewConfiguration({ schema: Terms, initial: new Terms({}) }),
};
