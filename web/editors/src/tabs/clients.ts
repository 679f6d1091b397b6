// The connections of clients A and B.
import { ThalwegClient, type Container, type ContainerSchema, type InitialObjects } from "thalweg/full";
import { Link } from "./link.js";

/** The service, and the document of the first tab, after which those of the other tabs are named. */
export interface Service {
    readonly url: string;
    readonly tenant: string;
    readonly document: string;
}

/** One of the two clients, with its open document. */
export interface Client<S extends ContainerSchema> {
    readonly user: { readonly id: string; readonly name: string };
    readonly link: Link;
    readonly client: ThalwegClient;
    readonly container: Container<S>;
}

const POLL_MILLIS = 100;

/** Sends a request to one of the routes for the demo. */
export function post(url: string, route: string, body: object): Promise<Response> {
    return fetch(`${url}/api/demo/${route}`, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });
}

function requestToken(url: string, document: string, name: string): Promise<Response> {
    return post(url, "token", { document, name, fixedId: true });
}

/** Makes DemoProofreader.java suggest changes to a document. Returns whether it has found any. */
export async function proofread(service: Service, document: string): Promise<boolean> {
    const response = await post(service.url, "proofread", { document });
    const { found, message } = await response.json();
    if (!response.ok) {
        throw new Error(message);
    }
    return found;
}

/**
 * Returns the service that the first tab uses. Throws an error for the visitor if there is none.
 *
 * @param id replaces the id of the first tab's document, on a page without that tab
 */
export async function findService(server: string, id?: string): Promise<Service> {
    const url = (server || new URL("./", location.href).href).replace(/\/+$/, "");
    const grant = new URLSearchParams(location.search).has("loopback") ? undefined
        : await requestToken(url, "", "A").then((response) => response.json()).catch(() => undefined);
    if (!grant?.tenantId) {
        throw new Error("It needs the Java service, and this page is not connected to one. The command ./demo starts it.");
    }
    // So the address of the page shares the documents of all tabs. The first tab puts its id there when it has one.
    for (;;) {
        const document = id ?? new URLSearchParams(location.hash.slice(1)).get("doc");
        if (document) {
            return { url, tenant: grant.tenantId, document };
        }
        await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
    }
}

/** Returns a client of the user with the id `demo-NAME`. */
export function clientOf({ url, tenant }: Service, name: string, link?: Link): ThalwegClient {
    const fetchToken = async ({ documentId }: { documentId: string }) => {
        const response = await requestToken(url, documentId, name);
        if (!response.ok) {
            throw new Error(`no token: status ${response.status}`);
        }
        return (await response.json()).token;
    };
    return new ThalwegClient({ url, tenant, tokenProvider: { fetchToken }, webSocket: link?.webSocket });
}

/** Browsers have randomUUID only on secure pages. */
export const randomId = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

/**
 * Opens a document in both clients, each with a link of its own.
 *
 * @param prefix the beginning of the document's id
 * @param latency returns the delay of the links, in milliseconds
 */
export async function openBoth<S extends ContainerSchema>(service: Service, prefix: string, schema: S,
    initialize: (objects: InitialObjects<S>) => void, latency: () => number): Promise<[Client<S>, Client<S>]> {
    const open = async (name: string): Promise<Client<S>> => {
        const link = new Link(latency);
        const client = clientOf(service, name, link);
        const container = await client.open(prefix + service.document, schema, { initialize });
        return { user: { id: `demo-${name}`, name }, link, client, container };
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
