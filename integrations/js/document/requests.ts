// Asks the starter for all that opening a document needs. The requests run at the same time, while the modules arrive.

import { backendOptions, backendTokens, type BackendOptions } from "../backend/index.js";
import type { ContainerSchema } from "../thalweg.js";
import type { Client } from "./modules.js";

/** What a `RowLink` has declared: LinkModule.java. */
export interface Link {
    /** The part with the record, and the names of its components. */
    readonly tree: string;
    readonly fields: readonly string[];
    /** The parts that are columns with plain text, and with HTML. */
    readonly text: readonly string[];
    readonly html: readonly string[];
    readonly comments: boolean;
    /** Whether it needs `thalweg/full`. */
    readonly full: boolean;
}

export interface Responses {
    readonly options: BackendOptions;
    readonly token: string;
    readonly link: Link;
    readonly declare: (client: Client) => { readonly schema: ContainerSchema; readonly configurations: Readonly<Record<string, unknown>> };
}

const SETUP_ERRORS = [400, 404];
let imports = 0;

/* An import does not tell why it has failed. */
async function failureOf(url: string, cause: unknown): Promise<Error> {
    const response = await fetch(url, { headers: { Accept: "application/json" }, redirect: "manual", cache: "no-store" }).catch(() => undefined);
    if (!response || !response.ok && !SETUP_ERRORS.includes(response.status)) {
        return Object.assign(new Error(`cannot load ${url}`, { cause }), { retryable: true });
    }
    const { message } = await response.json().catch(() => ({})) as { message?: string };
    const error = new Error(`thalweg-document cannot use ${url}: ${message ?? (response.ok ? String(cause) : "does the application have a RowLink?")}`);
    console.error(error);
    // The connection may just have returned.
    return Object.assign(error, { retryable: response.ok });
}

/** Rejects like `backendOptions`, with `status` and `retryable`. */
export async function request(backend: string, name: string, tenant: string | undefined): Promise<Responses> {
    const url = `${backend}/schema?${new URLSearchParams({ document: name, ...tenant && { tenant } })}`;
    const token = Promise.resolve(backendTokens(backend).fetchToken({ tenantId: tenant ?? "", documentId: name, refresh: false }));
    const options = backendOptions(backend, { tenant });
    // Browsers remember a module by its address, also if it has failed, and the backend may have a new release.
    const module = import(`${url}#${imports++}`) as Promise<{ link: Link; default: Responses["declare"] }>;
    [options, module].forEach((each) => each.catch(() => {}));
    // The token's refusal is the one that explains most.
    const granted = { token: await token, options: await options };
    const { link, default: declare } = await module.catch(async (error: unknown) => {
        throw await failureOf(url, error);
    });
    return { ...granted, link, declare };
}
