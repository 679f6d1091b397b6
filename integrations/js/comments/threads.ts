import { storeOf, type Store } from "../stores/store.js";
import { Comments, type CommentsOptions, type Thread } from "./index.js";

/** The threads of a text at one moment, with the object that changes them. */
export interface Threads {
    readonly comments: Comments;
    readonly threads: readonly Thread[];
    readonly canComment: boolean;
}

export function threadsStore(options: CommentsOptions): Store<Threads> {
    const comments = new Comments(options);
    return storeOf(
        (changed) => comments.on("changed", changed),
        () => ({ comments, threads: comments.threads(), canComment: comments.canComment }),
        (one, other) => one.threads === other.threads && one.canComment === other.canComment,
    );
}
