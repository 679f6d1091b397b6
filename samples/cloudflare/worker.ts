import { createService } from "thalweg/cloudflare";
import page from "../editor/dist/index.html";

interface Env {
    DOCUMENTS: DurableObjectNamespace;
    TENANT_KEY: string;
}

const service = createService((env: Env) => ({
    documents: env.DOCUMENTS,
    tenants: { tinylicious: env.TENANT_KEY },
}));

export const Document = service.Document;

export default {
    fetch(request, env) {
        return new URL(request.url).pathname === "/"
            ? new Response(page, { headers: { "content-type": "text/html" } })
            : service.fetch(request, env);
    },
} satisfies ExportedHandler<Env>;
