import { HocuspocusProvider } from "@hocuspocus/provider";

export async function open(name: string): Promise<HocuspocusProvider> {
    const token = async () => (await (await fetch(`/thalweg/token?document=${name}`)).json()).token;
    const provider = new HocuspocusProvider({ url: `ws://${location.host}/yjs`, name, token });
    await new Promise((synced) => provider.on("synced", synced));
    return provider;
}

export async function synced(provider: HocuspocusProvider): Promise<void> {
    while (provider.hasUnsyncedChanges) await new Promise((changed) => provider.on("unsyncedChanges", changed));
}
