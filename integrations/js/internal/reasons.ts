// Finds the key of a reason that has come without labels, such as one that 0.1.0 has stored.

/** A reason, with the labels that it may have. Without any, an application has worded it. */
export interface Labelled {
    readonly reason: string;
    readonly key?: string | undefined;
    readonly arguments?: readonly string[] | undefined;
    readonly unlabelled?: boolean | undefined;
}

/*
 * The sentences of 0.1.0, which gets no further ones. ReturnReasons.java has the most frequent. `*` stands for a value, `%` for a name
 * that is not capitalized, unlike the first word of a rule's text, and `?` for an optional detail.
 */
const SENTENCES: Readonly<Record<string, readonly string[]>> = {
    reasonConflict: [
        "Another user may have brought back the same content as this undo",
        "A restore has replaced the text around this edit",
    ],
    reasonMisfit: ["An update of the application changed the form *"],
    reasonLocked: ["The part '*' is locked", "The document is locked"],
    reasonSuggestOnly: [
        "You may only suggest changes to the part '*': *",
        "A token that may only suggest cannot create data structures",
    ],
    reasonForbidden: [
        "You may not edit the part '*'",
        "You may not edit the document",
        "A token that is limited to parts cannot *",
        "You may not edit or delete the comments of others",
        "You may not delete a thread that has comments of others",
        "You may not move the comments of others to other words",
        "* with the id '*' and the name '*' of your token",
        "Must provide an authorization token",
        "Missing scopes in token claims",
        "Token missing required scope?",
        "DocumentId and/or TenantId in token claims do not match requested resource",
    ],
    reasonNoAccess: ["Access was revoked"],
    reasonDecided: ["The suggestion was decided or changed in the meantime"],
    reasonDocumentFull: ["The document would be too large: it would need about *, the limit is *"],
    reasonStorageFull: ["*The tenant '*' has stored * bytes; its quota is *"],
    reasonTooLarge: [
        "The batch has more than * characters, the limit is *",
        "a comment has * characters, the limit is *",
        "a comment mentions * users, the limit is *",
    ],
    reasonBusy: [
        "The edit could not be checked",
        "The edit could not be checked within * ms",
        "The document cannot be read at the moment",
        "The document was edited during its migration",
        "Earlier edits of this user are still being checked",
        "Refused edits of this document have taken more than *",
        "Too many large edits are being received",
        "The rest of a batch did not arrive within * ms",
        "Another client has removed or brought back content meanwhile",
    ],
    reasonFailed: [
        "The service lacks the bytes of the attachment",
        "* of type * cannot be read here?",
        "a part of the message cannot be read here",
        "the edit cannot be checked: *",
        "the alias * does not add a part",
        "the handle * refers to nothing that can be read here",
        "the handles that lead to * form paths of more than * steps",
        "the edit changes the list of the document's parts",
        "the part * must be of type *, was *",
        "* is *, which the type cannot read: *",
        "the service refused it: *",
        "The comments can only have comments and resolutions",
        "A reply must have the quotation of its thread",
    ],
    reasonEarlierRelease: ["The edit was made with release *, is updated"],
    reasonUnsendable: ["The page was reloaded, and this edit could not be sent again"],
    reasonOutdated: ["The document had to be loaded again before this edit was saved"],
    reasonLateMove: ["Another user has moved or removed the destination of this move"],
    reasonFormChanged: ["This field has no column in the database", "This page has another version *"],
    linkForbidden: ["You are not permitted to make this change"],
    linkInvalid: [
        "The database does not accept this value",
        "'*' is not a whole number from % to % without leading zeros",
    ],
    linkNotSaved: ["This change could not be saved", "This form does not fit its record"],
    linkTooLong: ["This value is too long"],
    linkOutOfRange: ["This number is out of range", "% is not in the years 1 to 9999"],
    linkValueMissing: ["A required value is missing"],
    linkInUse: ["This value is already in use"],
    linkReferenced: ["The database does not permit this change, perhaps *"],
    linkChoice: ["This choice is not available"],
    linkReadOnly: [
        "% cannot be changed here",
        "% cannot be set here",
        "This record cannot be replaced as a whole",
        "This text cannot be edited here, because *",
    ],
    linkNoAdding: ["Rows cannot be added here", "Rows cannot be added here, because they need a type"],
    linkNoUndo: ["This row cannot be added again, because its type *"],
    linkNoDeleting: ["Rows of % cannot be deleted here"],
    linkNoMoving: ["This row cannot be moved there", "The order of these rows cannot be changed"],
    linkChanged: [
        "This value has just been changed elsewhere",
        "This row has just been changed elsewhere",
        "These rows have just been reordered elsewhere",
    ],
    linkRowMissing: ["This row has been deleted or moved elsewhere"],
    linkRowExists: ["This row has already been saved"],
    linkRecordMissing: ["This record has been deleted"],
    linkUnreadable: ["This record cannot be read, because % is empty in the database"],
    linkNoImages: ["This text cannot have attached images"],
    linkMarkup: ["This change cannot be saved, because it would also change formatting *"],
    linkTemplateTag: ["This change cannot be saved, because it would also change or move the template tag *"],
};

const patternOf = (sentence: string) =>
    new RegExp(
        `^${sentence.replaceAll("?", "(?:: .+)?").replaceAll("*", "(.*?)").replaceAll("%", "([^A-Z\\s]\\S*)")}$`,
        "s",
    );

const PATTERNS = Object.entries(SENTENCES).flatMap(([key, sentences]) =>
    sentences.map((sentence): [RegExp, string] => [patternOf(sentence), key]),
);
// Without its code, the check of types is recognized by a part with a path, and by JSON or details in parentheses.
PATTERNS.push([
    /^[\w-]+(?:\.\S+ (?:must have a value|cannot be .+ \(.+\))|(?:\.\S+)? cannot be [[{].+)$/s,
    "reasonInvalid",
]);

/** Returns the key and the arguments of a reason, or undefined if an application has worded it. */
export function identify({
    reason,
    key,
    arguments: given = [],
    unlabelled,
}: Labelled): { readonly key: string; readonly arguments: readonly string[] } | undefined {
    if (key !== undefined) {
        return { key, arguments: given };
    }
    const [pattern, found] = (unlabelled && PATTERNS.find(([each]) => each.test(reason))) || [];
    return pattern && { key: found!, arguments: pattern.exec(reason)!.slice(1) };
}
