// Keeps the files of the page, so that it opens without a network. Thalweg keeps the boards.
declare const self: ServiceWorkerGlobalScope;
const FILES = ["/", "/main.js", "/main.css"];

self.addEventListener("install", (event) => event.waitUntil(caches.open("page").then((cache) => cache.addAll(FILES))));
self.addEventListener("fetch", (event) => {
    const path = new URL(event.request.url).pathname;
    if (FILES.includes(path)) event.respondWith(latest(path));
});

async function latest(path: string): Promise<Response> {
    const cache = await caches.open("page");
    await cache.add(new Request(path, { signal: AbortSignal.timeout(5000) })).catch(() => {});
    return (await cache.match(path)) ?? fetch(path);
}

export {};
