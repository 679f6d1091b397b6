// Translates the reasons of a RowLink. Its codes do not identify them, because hooks and constraints use the same ones.

import { hasGivenLanguage } from "../internal/language.js";
import type { Messages } from "./messages/index.js";
import * as links from "./messages/links.js";
import * as status from "./messages/status.js";

const ENGLISH = { ...links.en, ...status.en };

/* The sentences of the package dev.thalweg.spring.internal.rows. The names in them are paths of components, which have no spaces. */
const SENTENCES: { readonly [Key in keyof typeof ENGLISH]?: RegExp } = {
    reasonForbidden: /^You are not permitted to make this change$/,
    reasonInvalid: /^(The database does not accept this value|'.*' is not a whole number from -\d+ to \d+ without leading zeros)$/s,
    linkNotSaved: /^This (change could not be saved|form does not fit its record)$/,
    linkTooLong: /^This value is too long$/,
    linkOutOfRange: /^(This number is out of range|\S+ is not in the years 1 to 9999)$/,
    linkValueMissing: /^A required value is missing$/,
    linkInUse: /^This value is already in use$/,
    linkReferenced: /^The database does not permit this change, perhaps /,
    linkChoice: /^This choice is not available$/,
    linkReadOnly: /^(\S+ cannot be (changed|set) here$|This (record cannot be replaced as a whole$|text cannot be edited here, because ))/,
    linkNoAdding: /^Rows cannot be added here(, because they need a type)?$/,
    linkNoUndo: /^This row cannot be added again, because its type /,
    linkNoDeleting: /^Rows of \S+ cannot be deleted here$/,
    linkNoMoving: /^(This row cannot be moved there|The order of these rows cannot be changed)$/,
    linkChanged: /^(This (value|row) has just been changed|These rows have just been reordered) elsewhere$/,
    linkRowMissing: /^This row has been deleted or moved elsewhere$/,
    linkRowExists: /^This row has already been saved$/,
    linkRecordMissing: /^This record (does not exist or )?has been deleted$/,
    linkUnreadable: /^This record cannot be read( from the database|, because \S+ is empty in the database)$/,
    linkNoRestore: /^This version cannot be restored, because that would (delete rows of|empty) \S+$/,
    linkNoReturn: /^This version cannot be restored, because a deleted row of \S+ would lack /,
    linkNoImages: /^This text cannot have attached images$/,
    linkMarkup: /^This change cannot be saved, because it would also change formatting /,
    linkTemplateTag: /^This change cannot be saved, because it would also change or move the template tag (.*)/s,
};

/** Returns whether the document's owner has rejected an edit because its release does not link the field or text as the page does. */
export const needsReload = (reason: string): boolean => /^This (field has no column in the database$|page has another version )/.test(reason);

/**
 * Returns the page's own text for a reason of a link, if it has one. In English, the link's sentence is more exact. A page that has not
 * told its backend a language keeps that, too.
 */
export function linkReason(reason: string, texts: Messages): string | undefined {
    if (needsReload(reason)) {
        return texts.reasonFormChanged;
    }
    const key = (Object.keys(SENTENCES) as (keyof typeof ENGLISH)[]).find((each) => SENTENCES[each]!.test(reason));
    if (!key || !hasGivenLanguage() || texts[key] === ENGLISH[key]) {
        return undefined;
    }
    return key === "linkTemplateTag" ? texts[key](SENTENCES[key]!.exec(reason)![1]!) : texts[key] as string;
}
