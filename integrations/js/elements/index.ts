// Custom elements for threads, history, status and connected users. Importing this module defines them.

import { onColorsChanged } from "../internal/colors.js";
import { wording } from "../internal/wording.js";
import { updateAvatars } from "./avatar.js";
import { BaseElement } from "./base.js";
import { formText } from "./forms.js";
import { HistoryElement } from "./history/element.js";
import type { HistoryProperties } from "./history/types.js";
import { PeopleElement } from "./people.js";
import { StatusElement } from "./status/element.js";
import type { PeopleProperties, StatusProperties } from "./status/types.js";
import { ThreadsElement } from "./threads/element.js";
import type { ThreadsProperties } from "./threads/types.js";
import type { JsxProperties } from "./types.js";

export { colorOf } from "../internal/colors.js";
export { messages } from "./messages/index.js";
export { mentionPicker } from "./threads/tiptap.js";
export type { FindUsers, ThreadsProperties } from "./threads/types.js";
export type { Person } from "./types.js";
export type { HistoryProperties, PeopleProperties, StatusProperties };

wording.translate = formText;
// The importing module may still add its own messages.
setTimeout(() => wording.waiting.forEach((show) => show()));
onColorsChanged(updateAvatars);
updateAvatars();
BaseElement.define("thalweg-history", HistoryElement);
BaseElement.define("thalweg-people", PeopleElement);
BaseElement.define("thalweg-status", StatusElement);
BaseElement.define("thalweg-threads", ThreadsElement);

declare global {
    interface HTMLElementTagNameMap {
        "thalweg-history": HTMLElement & HistoryProperties;
        "thalweg-people": HTMLElement & PeopleProperties;
        "thalweg-status": HTMLElement & StatusProperties;
        "thalweg-threads": HTMLElement & ThreadsProperties;
    }

    interface HTMLElementEventMap {
        /**
         * The user has opened an entry of `thalweg-history`, or chosen a change to restore. Pass the number to `openAt` for a preview.
         * It is undefined when the entry closes, as it does after a restore.
         */
        "thalweg-preview": CustomEvent<{ readonly sequenceNumber: number | undefined }>;
        /** The user has selected another item in `thalweg-threads`, or none any more. The event bubbles. */
        "thalweg-select": CustomEvent<{ readonly id: string | undefined }>;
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
