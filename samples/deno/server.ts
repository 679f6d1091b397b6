import { createService } from "thalweg/deno";

const [port, folder] = Deno.args;
const page = await Deno.readTextFile(new URL("../editor/dist/index.html", import.meta.url));

const service = await createService({
    kv: await Deno.openKv(`${folder}/documents.db`),
    tenants: { tinylicious: Deno.env.get("TENANT_KEY") },
});

Deno.serve({ hostname: "127.0.0.1", port: Number(port) }, (request) =>
    new URL(request.url).pathname === "/"
        ? new Response(page, { headers: { "content-type": "text/html" } })
        : service.fetch(request),
);
