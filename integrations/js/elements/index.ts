// Custom elements for threads, history, status and connected users. Importing this module defines them.

import type { ThreadsProperties } from "./threads/types.js";
import type { JsxProperties } from "./types.js";

export { messages, type Messages } from "./messages/index.js";
export type { FindUsers, ThreadsProperties } from "./threads/types.js";
export type { Person } from "./types.js";

declare global {
    interface HTMLElementTagNameMap {
        "thalweg-threads": HTMLElement & ThreadsProperties;
    }

    interface HTMLElementEventMap {
        "thalweg-select": CustomEvent<{ readonly id: string | undefined }>;
    }
}

declare module "react" {
    namespace JSX {
        interface IntrinsicElements {
            "thalweg-threads": JsxProperties<ThreadsProperties> & { "onthalweg-select"?: (event: HTMLElementEventMap["thalweg-select"]) => void };
        }
    }
}
