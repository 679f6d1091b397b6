import type { Container, Handle, StoredChange, ThalwegClient } from "../../thalweg.js";
import type { CommonProperties } from "../types.js";
/** The properties of `thalweg-history`. */
export interface HistoryProperties extends CommonProperties {
    /** The client that has opened the container. */
    client?: Pick<ThalwegClient, "history" | "namedVersions" | "changes" | "changesHtml" | "saveVersion" | "restore"> | undefined;
    container?: Container | undefined;
    /**
     * Returns the words that follow the name of a change's author, such as "approved the request". The empty string hides the
     * change, and undefined keeps the default description.
     */
    describe?: ((change: StoredChange) => string | undefined) | undefined;
    /** The parts that a restore changes, by default all except comments. With an empty list, users can neither restore nor name versions. */
    parts?: readonly string[] | undefined;
    /** A rich text whose changes are shown in their context: the name of a part, which can be an attribute, or a handle. */
    text?: string | Handle | undefined;
}
