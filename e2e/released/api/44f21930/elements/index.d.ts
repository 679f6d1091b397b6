import type { HistoryProperties } from "./history/types.js";
import type { PeopleProperties, StatusProperties } from "./status/types.js";
import type { ThreadsProperties } from "./threads/types.js";
import type { JsxProperties } from "./types.js";
export { colorOf } from "../internal/colors.js";
export { messages } from "./messages/index.js";
export type { Messages } from "./messages/public.js";
export { mentionPicker } from "./threads/tiptap.js";
export type { FindUsers, ThreadsProperties } from "./threads/types.js";
export type { Person } from "./types.js";
export type { HistoryProperties, PeopleProperties, StatusProperties };
declare global {
    interface HTMLElementTagNameMap {
        "thalweg-history": HTMLElement & HistoryProperties;
        "thalweg-people": HTMLElement & PeopleProperties;
        "thalweg-status": HTMLElement & StatusProperties;
        "thalweg-threads": HTMLElement & ThreadsProperties;
    }
    interface HTMLElementEventMap {
        /** The user has chosen a point in `thalweg-history`, or none any more. */
        "thalweg-preview": CustomEvent<{
            readonly sequenceNumber: number | undefined;
        }>;
        "thalweg-select": CustomEvent<{
            readonly id: string | undefined;
        }>;
    }
}
declare module "react" {
    namespace JSX {
        interface IntrinsicElements {
            "thalweg-history": JsxProperties<HistoryProperties> & {
                "onthalweg-preview"?: (event: HTMLElementEventMap["thalweg-preview"]) => void;
            };
            "thalweg-people": JsxProperties<PeopleProperties>;
            "thalweg-status": JsxProperties<StatusProperties>;
            "thalweg-threads": JsxProperties<ThreadsProperties> & {
                "onthalweg-select"?: (event: HTMLElementEventMap["thalweg-select"]) => void;
            };
        }
    }
}
