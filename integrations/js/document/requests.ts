// Asks the starter for all that opening a document needs. The requests run at the same time, while the modules arrive.

import { backendOptions, backendTokens, type BackendOptions } from "../backend/index.js";
import { scopesAfter, type LinkedRequest } from "../internal/scopes.js";
import { givenBackend, JSON_HEADERS, send, starterPath } from "../internal/starter.js";
import { isUnattended } from "../internal/unattended.js";
import type { Declared, Description } from "./description.js";
import type { Client } from "./modules.js";

/** What a `RowLink` has declared: LinkModule.java. */
export interface RowLink {
    /** The part with the record, and the names of its components. */
    readonly tree: string;
    readonly fields: readonly string[];
    /** The parts that are columns with plain text, and with HTML. */
    readonly text: readonly string[];
    readonly html: readonly string[];
    /** All linked parts with their formats, for tokens. */
    readonly parts: string;
    /** The lists whose rows have more than the form shows. */
    readonly irreversible?: readonly string[];
    readonly comments: boolean;
    /** Whether it needs `thalweg/full`. */
    readonly full: boolean;
}

type Declare = (client: Client) => Declared;

export interface Responses {
    readonly options: BackendOptions;
    readonly token: string;
    readonly link: RowLink;
    readonly schema: Declare | Description;
}

type Linked = Pick<Responses, "link" | "schema">;

/** Imports the module of the route `schema`, which an application may have replaced. */
export type ImportSchema = (url: string) => Promise<{ readonly link: RowLink; readonly default: Declare }>;

const SETUP_ERRORS = [400, 404];
const TIMEOUT_MILLIS = 20_000;

const get = (url: string, headers: Record<string, string>) =>
    send(url, { headers, redirect: "manual", cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MILLIS) }).catch(
        () => undefined,
    );

async function failureOf(url: string, response: Response | undefined, cause: unknown): Promise<Error> {
    if (!response || (!response.ok && !SETUP_ERRORS.includes(response.status))) {
        return Object.assign(new Error(`cannot load ${url}`, { cause }), { retryable: true });
    }
    const { message } = (await response.json().catch(() => ({}))) as { message?: string };
    const error = new Error(
        `thalweg-document cannot use ${url}: ${message ?? (response.ok ? String(cause) : "does the application have a RowLink?")}`,
    );
    console.error(error);
    // The connection may just have returned.
    return Object.assign(error, { retryable: response.ok });
}

/* These two return a function, so that a failure is examined only if the user has got a token. */

function imported(url: string, importSchema: ImportSchema): () => Promise<Linked> {
    const module = importSchema(url);
    module.catch(() => {});
    return () =>
        module.then(
            ({ link, default: schema }) => ({ link, schema }),
            async (error: unknown) => {
                // An import does not tell why it has failed.
                throw await failureOf(url, await get(url, { Accept: "application/json" }), error);
            },
        );
}

function fetched(url: string): () => Promise<Linked> {
    const pending = get(url, JSON_HEADERS);
    return async () => {
        const response = await pending;
        const body = response?.ok ? ((await response.json().catch(() => undefined)) as Linked | undefined) : undefined;
        if (!body?.link) {
            throw await failureOf(
                url,
                response,
                "the response is not the JSON of a link. Is the backend's Thalweg older than the page's?",
            );
        }
        return body;
    };
}

/** What the error has if the token was refused. */
export interface Refusal {
    /** The user who has logged in, if any. */
    readonly userId?: unknown;
    readonly options: Promise<BackendOptions>;
}

/** Rejects like `backendOptions`, with `status` and `retryable`. */
export async function request(
    name: string,
    tenant: string | undefined,
    language: string | undefined,
    importSchema: ImportSchema | undefined,
): Promise<Responses> {
    const backend = starterPath();
    const fetch = givenBackend()?.fetch;
    const given = { language, ...(fetch && { fetch }) };
    const url = `${backend}/schema?${new URLSearchParams({ document: name, ...(tenant && { tenant }) })}`;
    const tokenFor = async (linked: string) =>
        backendTokens(backend, given).fetchToken({
            tenantId: tenant ?? "",
            documentId: name,
            refresh: false,
            linked,
        } as LinkedRequest);
    const token = tokenFor("own");
    const options = backendOptions(backend, { tenant, ...given });
    const askForLink = () => (importSchema && !fetch ? imported(url, importSchema) : fetched(`${url}&format=json`));
    // A paused page gets no token, and must not send any request.
    const linked = isUnattended() ? () => askForLink()() : askForLink();
    options.catch(() => {});
    // The token's refusal is the one that explains most.
    const granted = {
        token: await token.catch((error: object) => Promise.reject(Object.assign(error, { options }))),
        options: await options,
    };
    const { link, schema } = await linked();
    // In a rolling deployment, the token can be from another release than the schema.
    if (link.parts && scopesAfter("linked:", granted.token).some((parts) => parts !== link.parts)) {
        granted.token = await tokenFor(link.parts);
    }
    return { ...granted, link, schema };
}
