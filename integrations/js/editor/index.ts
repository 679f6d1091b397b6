// The element thalweg-editor, which importing this module defines. It is apart from thalweg/elements, because it needs Tiptap.

import { BaseElement } from "../elements/base.js";
import { de, en } from "../elements/messages/editor.js";
import { messages } from "../elements/messages/index.js";
import type { JsxProperties } from "../elements/types.js";
import { EditorElement } from "./element.js";
import type { EditorProperties } from "./types.js";

export type { EditorProperties };

// The page may have changed texts already.
Object.assign(messages.en, { ...en, ...messages.en });
Object.assign(messages.de, { ...de, ...messages.de });
BaseElement.define("thalweg-editor", EditorElement);

declare global {
    interface HTMLElementTagNameMap {
        "thalweg-editor": HTMLElement &
            EditorProperties & {
                /** Only for `thalweg-threads`, which finds the text by it. */
                readonly dom: object;
            };
    }
}

declare module "react" {
    namespace JSX {
        interface IntrinsicElements {
            "thalweg-editor": Omit<JsxProperties<EditorProperties>, "upload"> & {
                upload?: EditorProperties["upload"] | string;
            };
        }
    }
}
