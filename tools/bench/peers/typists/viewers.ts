// Clients for views.ts that open a document and close it. A browser would take an hour for thousands of views.
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { HocuspocusProvider, HocuspocusProviderWebsocket } from "@hocuspocus/provider";
import { WebSocket } from "ws";
import { CONTEXT_PATH, type Starter } from "./backends.ts";
import { repository } from "./settings.ts";
import { token } from "./tokens.ts";

export const yjsViewer = (port: number, name: string) => async (): Promise<void> => {
    const websocketProvider = new HocuspocusProviderWebsocket({
        url: `ws://127.0.0.1:${port}`,
        WebSocketPolyfill: WebSocket,
    });
    const provider = new HocuspocusProvider({ websocketProvider, name, token: token(name, "Ada") });
    provider.attach();
    await new Promise((synced) => provider.on("synced", synced));
    provider.destroy();
    websocketProvider.destroy();
};

/** Gets its schema and its tokens from the application, as `thalweg-document` does. */
export async function starterViewer({ port, cookie }: Starter, name: string): Promise<() => Promise<void>> {
    const load = (file: string) => import(pathToFileURL(repository(`web/target/module/${file}`)).href);
    const [app, { backendOptions }] = await Promise.all([load("thalweg-app.js"), load("backend/index.js")]);
    const backend = `http://127.0.0.1:${port}${CONTEXT_PATH}/thalweg`;
    const send = (url: string, init: RequestInit = {}) =>
        fetch(url, {
            ...init,
            headers: { ...(init.headers as Record<string, string>), Cookie: `${cookie.name}=${cookie.value}` },
        });
    const source = await (await send(`${backend}/schema?document=${name}`)).text();
    const { schema } = (await import(`data:text/javascript,${encodeURIComponent(source)}`)).default(app);
    const client = new app.ThalwegClient(await backendOptions(backend, { fetch: send }));
    return async () => {
        const container = await client.openExisting(name, schema);
        while (container.connectionState !== "connected") await sleep(5);
        await container.close();
    };
}
