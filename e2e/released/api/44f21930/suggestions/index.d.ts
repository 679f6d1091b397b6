import type { TextRange } from "../comments/characters.js";
import type { Author, CommentOptions, Comments, Thread } from "../comments/index.js";
import type { Edit } from "../thalweg-local.js";
import type { SharedString } from "../thalweg-string.js";
import type { SuggestedFormat, SuggestedNode, Suggestion } from "./listing.js";
export { acceptedOf, baseOf } from "./tags.js";
export type { Author, SuggestedFormat, SuggestedNode, Suggestion, TextRange };
/** What suggestions need of a service document. */
export interface SuggestedContainer {
    readonly initialObjects: object;
    readonly disposed: boolean;
    readonly user?: {
        readonly [name: string]: unknown;
    };
    canEdit(part: string): boolean;
    canSuggest(part: string): boolean;
    edit(edits: () => void): void;
    onReadOnlyChanged(listener: () => void): () => void;
    on(event: "connected" | "closed", listener: () => void): () => void;
}
export interface SuggestionsOptions {
    readonly container: SuggestedContainer;
    /** An initial object, or a string behind a handle. */
    readonly text: SharedString;
    /** The author of new suggestions. By default the user of the access token, whose name also replaces an outdated one. */
    readonly user?: Author | undefined;
    /** For a string behind a handle, the initial object that leads to it. The rights to that part apply. */
    readonly part?: string | undefined;
}
export interface DecisionOptions {
    /**
     * Whether to decide only on the given suggestions. By default, accepting a counter-offer also accepts what it builds on, and a
     * declined replacement passes to its counter-offers.
     */
    readonly alone?: boolean | undefined;
}
/**
 * The suggestions of one text, and whether this user's editors make some. It needs no editor, and need not be closed.
 *
 * Changes that the user may not make throw an error with the code `state`.
 */
export declare class Suggestions {
    #private;
    constructor({ container, text, user, part }: SuggestionsOptions);
    /** Whether this client may change the text directly, and accept and decline all suggestions. */
    get canEdit(): boolean;
    /** Whether there is a user, and the document accepts suggestions from this client. */
    get canSuggest(): boolean;
    /** Returns whether a suggestion is pending, and the user may decline it: with {@link canEdit}, or as its author. */
    canDecline(id: string): boolean;
    /** Whether the edits in editors with these suggestions are only suggested. It is always true for a user who may only suggest. */
    get suggesting(): boolean;
    set suggesting(suggesting: boolean);
    /** Returns the pending suggestions in the order of the text. It is the same array until one of them changes. */
    list(): readonly Suggestion[];
    /** Returns the present positions in the text from the first character of a suggestion to after its last, if it is pending. */
    range(id: string): TextRange | undefined;
    /**
     * Adds a listener for changes of {@link list}, {@link suggesting}, {@link canSuggest} and {@link canEdit}. It is called in a
     * microtask, and not for edits that only shift the suggestions.
     *
     * @returns a function that removes the listener
     */
    on(event: "changed", listener: () => void): () => void;
    /**
     * Suggests edits without an editor, whatever {@link suggesting} is. Next to an earlier suggestion of the user, they become
     * a part of that.
     *
     * @param edits as for `CollaborativeText.apply`. Positions include suggested and struck text
     * @returns the id of the suggestion
     */
    suggest(edits: readonly Edit[]): string;
    /**
     * Accepts suggestions in one edit, which needs {@link canEdit}. The service rejects it if another decision on one of them
     * comes first.
     *
     * @returns how many of them were still pending
     */
    accept(ids: string | readonly string[], options?: DecisionOptions): number;
    /** Returns the ids of the other suggestions that {@link accept} accepts with this one, because it changes what they insert. */
    acceptedWith(id: string): string[];
    /** Declines suggestions, like {@link accept}. Users who may only suggest can decline their own. */
    decline(ids: string | readonly string[], options?: DecisionOptions): number;
    acceptAll(): number;
    declineAll(): number;
    /**
     * Starts the thread of a pending suggestion, or replies to it. The thread is an ordinary one, and stays after the decision.
     *
     * @param comments those of the same text
     * @returns the id of the thread
     */
    comment(id: string, comments: Comments, body: string, options?: CommentOptions): string;
    /** Returns the thread that {@link comment} has started. If two users have done so at the same time, it is one of both. */
    thread(id: string, comments: Comments): Thread | undefined;
}
