// The element thalweg-inbox, which importing this module defines. It is apart from thalweg/elements, because every page has it.

import { BaseElement } from "../elements/base.js";
import { de, en } from "../elements/messages/inbox.js";
import { messages } from "../elements/messages/index.js";
import type { JsxProperties } from "../elements/types.js";
import { InboxElement } from "./element.js";
import type { InboxProperties } from "./types.js";

export { messages };
export type { InboxProperties };

// The page may have changed texts already.
Object.assign(messages.en, { ...en, ...messages.en });
Object.assign(messages.de, { ...de, ...messages.de });
BaseElement.define("thalweg-inbox", InboxElement);

declare global {
    interface HTMLElementTagNameMap {
        "thalweg-inbox": HTMLElement & InboxProperties;
    }
}

declare module "react" {
    namespace JSX {
        interface IntrinsicElements {
            "thalweg-inbox": JsxProperties<InboxProperties>;
        }
    }
}
