// The threads of the property `internalDocument`, which arrive later than the shared ones, or never.

import type { Comments } from "../../comments/index.js";
import { anchorsOf, internalsOf } from "../../comments/shared.js";
import type { ThreadsProperties } from "./types.js";

/* An ordinary opening needs no notice. */
const NOTICE_DELAY_MILLIS = 4000;

/** The internal threads on the text or the targets of some shared ones. */
export class InternalSource {
    comments: Comments | undefined;
    /** It is also `settled` for a user without access. */
    state: "opening" | "unavailable" | "settled" = "opening";

    constructor(given: ThreadsProperties["internalDocument"], shared: Comments, changed: () => void) {
        const report = (state: InternalSource["state"]) => {
            clearTimeout(timer);
            this.state = state;
            changed();
        };
        const timer = setTimeout(() => report("unavailable"), NOTICE_DELAY_MILLIS);
        Promise.resolve(given)
            .then(async (opened) => {
                const text = anchorsOf.get(shared)?.text;
                this.comments = await opened?.comments({
                    ...(text && { text }),
                    user: internalsOf.get(shared)!.user(),
                });
                report("settled");
            })
            .catch((error: unknown) => {
                console.warn("thalweg-threads: internalDocument has failed, or is no result of openInternal:", error);
                report("unavailable");
            });
    }
}
