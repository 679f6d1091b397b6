import { type Store } from "../stores/store.js";
import { Comments, type CommentsOptions, type Thread } from "./index.js";
/** The threads of a text at one moment, with the object that changes them. */
export interface Threads {
    readonly comments: Comments;
    readonly threads: readonly Thread[];
    readonly canComment: boolean;
}
export declare function threadsStore(options: CommentsOptions): Store<Threads>;
