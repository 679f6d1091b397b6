// Posts a picture to the address in the attribute `upload`.

import type { EditorMessages } from "../elements/messages/editor.js";
import { csrfParameters, FROM_SCRIPT, isOfBackend, isOfPage, pageOrigin, send } from "../internal/starter.js";

/** Its message is for the user. */
export class Refusal extends Error {}

function reasonFor({ type, status }: Response, texts: EditorMessages): string | undefined {
    // Spring Security responds with 403 if it finds no token: without a session, or in a body that is too large.
    return type === "opaqueredirect" || status === 401
        ? texts.editorLoggedOut
        : { 403: texts.editorUploadRefused, 413: texts.editorTooLarge, 415: texts.editorWrongFormat }[status];
}

/** Returns the URL of the stored picture. Errors other than a {@link Refusal} are for developers. */
export async function post(address: string, file: File, texts: EditorMessages): Promise<string> {
    const isOwn = isOfPage(address);
    if (!isOwn && !isOfBackend(address)) {
        throw new TypeError(
            `the attribute upload must be a URL of ${pageOrigin()}, or of the origin that setBackend has got, was ${address}`,
        );
    }
    const failed = (error: unknown) => {
        // A request to another origin fails in the same way if CORS refuses it.
        throw error instanceof TypeError && (isOwn || !navigator.onLine)
            ? new Refusal(texts.editorNoConnection)
            : error;
    };
    const body = new FormData();
    Object.entries(isOwn ? await csrfParameters().catch(failed) : {}).forEach(([name, value]) =>
        body.append(name, value),
    );
    body.append("file", file);
    const response = await send(address, {
        method: "POST",
        body,
        headers: FROM_SCRIPT,
        mode: isOwn ? "same-origin" : "cors",
        redirect: "manual",
    }).catch(failed);
    const reason = reasonFor(response, texts);
    const location = response.headers.get("Location");
    if (reason !== undefined) {
        throw new Refusal(reason);
    }
    if (!response.ok || !location) {
        throw new Error(
            `${address} must respond with the status 201 and a Location${isOwn ? "" : " that CORS exposes"}, but its status was ${response.status}`,
        );
    }
    // The text outlives the name of the host.
    const url = new URL(location, response.url || new URL(address, document.baseURI));
    return url.origin === pageOrigin() && !url.pathname.startsWith("//") ? url.pathname + url.search : url.href;
}
