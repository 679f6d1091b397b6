// The connections of clients A and B.
import { ThalwegClient, type Container, type ContainerSchema, type InitialObjects } from "thalweg/full";
import { Link } from "./link.js";

/** The service, and the document of the first tab, after which those of the other tabs are named. */
export interface Service {
    readonly url: string;
    readonly tenant: string;
    readonly document: string;
    /** What follows the letters A and B in the names of this page's users. It is empty for the visitor who has created the document. */
    readonly visitor: string;
}

/** One of the two clients, with its open document. */
export interface Client<S extends ContainerSchema> {
    /** A or B. */
    readonly letter: string;
    readonly user: { readonly id: string; readonly name: string };
    readonly link: Link;
    readonly client: ThalwegClient;
    readonly container: Container<S>;
}

const POLL_MILLIS = 100;

/** Sends a request to one of the routes for the demo, and returns the answer. Its errors are worded for the visitor. */
export async function post<Answer>(url: string, route: string, body: object): Promise<Answer> {
    const request = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
    const response = await fetch(`${url}/api/demo/${route}`, request).catch((cause) => {
        throw new Error("the server does not respond", { cause });
    });
    // A proxy or a host for static files answers with a page.
    const answer = await response.json().catch(() => undefined);
    if (!response.ok || !answer) {
        throw new Error(answer?.message ?? `the server has answered with the status ${response.status}`);
    }
    return answer;
}

function requestToken(url: string, document: string, name: string): Promise<{ tenantId: string; token: string }> {
    return post(url, "token", { document, name, fixedId: true });
}

/** Makes DemoProofreader.java suggest changes to a document. Returns whether it has found any. */
export async function proofread(service: Service, document: string): Promise<boolean> {
    return (await post<{ found: boolean }>(service.url, "proofread", { document })).found;
}

/**
 * Returns the service that the first tab uses. Throws an error for the visitor if there is none.
 *
 * @param id replaces the id of the first tab's document, on a page without that tab
 */
export async function findService(server: string, id?: string): Promise<Service> {
    const url = (server || new URL("./", location.href).href).replace(/\/+$/, "");
    const grant = new URLSearchParams(location.search).has("loopback")
        ? undefined
        : await requestToken(url, "", "A").catch(() => undefined);
    if (!grant?.tenantId) {
        throw new Error(
            "It needs the Java service, and this page is not connected to one. The command ./demo starts it.",
        );
    }
    // So the address of the page shares the documents of all tabs. The first tab puts its id there when it has one.
    for (;;) {
        const document = id ?? new URLSearchParams(location.hash.slice(1)).get("doc");
        if (document) {
            const visitor = window.document.querySelector<HTMLElement>("[data-mount]")?.dataset.visitor ?? "";
            return { url, tenant: grant.tenantId, document, visitor };
        }
        await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
    }
}

/** Returns a client of the user with the id `demo-NAME`. */
export function clientOf({ url, tenant }: Service, name: string, link?: Link): ThalwegClient {
    const fetchToken = async ({ documentId }: { documentId: string }) =>
        (await requestToken(url, documentId, name)).token;
    return new ThalwegClient({ url, tenant, tokenProvider: { fetchToken }, webSocket: link?.webSocket });
}

/** Restores the link of a client, and connects it. */
export function reconnect<S extends ContainerSchema>({ link, container }: Client<S>): void {
    if (link.isCut) {
        link.restore();
        container.connect();
    }
}

/** Browsers have randomUUID only on secure pages. */
export const randomId = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

/**
 * Opens a document in both clients, each with a link of its own.
 *
 * @param prefix the beginning of the document's id
 * @param latency returns the delay of the links, in milliseconds
 */
export async function openBoth<S extends ContainerSchema>(
    service: Service,
    prefix: string,
    schema: S,
    initialize: (objects: InitialObjects<S>) => void,
    latency: () => number,
): Promise<[Client<S>, Client<S>]> {
    const open = async (letter: string): Promise<Client<S>> => {
        const name = letter + service.visitor;
        const link = new Link(latency);
        const client = clientOf(service, name, link);
        const container = await client.open(prefix + service.document, schema, { initialize });
        return { letter, user: { id: `demo-${name}`, name }, link, client, container };
    };
    // One after the other, so that A is the one that creates the document.
    const a = await open("A");
    try {
        return [a, await open("B")];
    } catch (error) {
        await a.container.close();
        throw error;
    }
}
