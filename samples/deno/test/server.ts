// The service of the sample for the contract test, with two keys and a route that deletes documents.
import { createService } from "thalweg/deno";

const [port, folder] = Deno.args;
const kv = await Deno.openKv(`${folder}/documents.db`);
const service = await createService({ kv, tenants: { tinylicious: ["old key", Deno.env.get("TENANT_KEY")] } });

Deno.serve({ hostname: "127.0.0.1", port: Number(port) }, async (request) =>
    request.method === "DELETE"
        ? Response.json(await service.deleteDocument("tinylicious", new URL(request.url).pathname.slice(1)))
        : service.fetch(request));
