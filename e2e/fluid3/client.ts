// Fluid 3 at a service, with one SharedMap. Prints the document's ID, then sets the key and value in each line of input, and
// prints each change of the map.
// usage: node client.ts URL TENANT KEY [DOCUMENT]     Without DOCUMENT, it creates one.
//
// AzureClient and fluid-static do not resolve in version 3, so this program makes their root object itself.
import { createHmac, randomUUID } from "node:crypto";
import { createInterface } from "node:readline";
import { BaseContainerRuntimeFactory, DataObject, DataObjectFactory } from "@fluidframework/aqueduct/legacy";
import { createDetachedContainer, loadExistingContainer } from "@fluidframework/container-loader/legacy";
import { type ISharedMap, SharedMap } from "@fluidframework/map/legacy";
import { RouterliciousDocumentServiceFactory } from "@fluidframework/routerlicious-driver/internal";

const [url, tenant, tenantKey, existing] = process.argv.slice(2);

class Root extends DataObject {
    protected override async initializingFirstTime(): Promise<void> {
        this.root.createSubDirectory("initial-objects-key").set("map", SharedMap.create(this.runtime).handle);
    }

    map(): Promise<ISharedMap> {
        return this.root.getSubDirectory("initial-objects-key")!.get("map").get();
    }
}

const roots = new DataObjectFactory({ type: "rootDO", ctor: Root });
const fluidExport = new (class extends BaseContainerRuntimeFactory {
    protected override async containerInitializingFirstTime(
        runtime: Parameters<typeof roots.createRootInstance>[1],
    ): Promise<void> {
        await (await runtime.createDataStore(roots.type)).trySetAlias("rootDOId");
    }
})({
    registryEntries: [roots.registryEntry],
    provideEntryPoint: async (runtime) => (await runtime.getAliasedDataStoreEntryPoint("rootDOId"))!.get(),
    oldestSupportedClient: "3.0.0",
});

async function token(tenantId: string, documentId = "") {
    const iat = Math.floor(Date.now() / 1000);
    const claims = {
        tenantId,
        documentId,
        scopes: ["doc:read", "doc:write", "summary:write"],
        user: { id: "Ada" },
        iat,
        exp: iat + 3600,
        ver: "1.0",
        jti: randomUUID(),
    };
    const signed = [{ alg: "HS256", typ: "JWT" }, claims]
        .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
        .join(".");
    return { jwt: `${signed}.${createHmac("sha256", tenantKey).update(signed).digest("base64url")}` };
}

const codeDetails = { package: "no-dynamic-package", config: {} };
const properties = {
    codeLoader: { load: async () => ({ module: { fluidExport }, details: codeDetails }) },
    documentServiceFactory: new RouterliciousDocumentServiceFactory({
        fetchOrdererToken: token,
        fetchStorageToken: token,
    }),
    urlResolver: {
        resolve: async ({ url: id }: { url: string }) => ({
            type: "fluid" as const,
            id,
            url: `${url}/${tenant}/${id}`,
            tokens: {},
            endpoints: {
                ordererUrl: url,
                deltaStorageUrl: `${url}/deltas/${tenant}/${id}`,
                storageUrl: `${url}/repos/${tenant}`,
            },
        }),
        getAbsoluteUrl: async () => url,
    },
};

const container = existing
    ? await loadExistingContainer({ ...properties, request: { url: existing } })
    : await createDetachedContainer({ ...properties, codeDetails });
const map = await ((await container.getEntryPoint()) as Root).map();
if (!existing) {
    await container.attach({ url: "new" });
}
container.on("closed", (error) => {
    throw new Error("The container has closed", { cause: error });
});
const print = () =>
    console.log(
        `map ${[...map]
            .map((entry) => entry.join("="))
            .sort()
            .join(" ")}`,
    );
map.on("valueChanged", print);
console.log(`document ${container.resolvedUrl!.id}`);
print();
for await (const line of createInterface(process.stdin)) {
    const [key, value] = line.split(" ");
    map.set(key, value);
}
process.exit(0);
