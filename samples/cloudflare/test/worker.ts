// The service of the sample for the contract test, with two keys and a route that deletes documents.
import { createService } from "thalweg/cloudflare";

const service = createService((env) => ({ documents: env.DOCUMENTS, tenants: { tinylicious: ["old key", env.TENANT_KEY] } }));

export const Document = service.Document;

export default {
    async fetch(request, env) {
        return request.method === "DELETE"
            ? Response.json(await service.deleteDocument(env, "tinylicious", new URL(request.url).pathname.slice(1)))
            : service.fetch(request, env);
    },
};
