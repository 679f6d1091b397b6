import { HocuspocusProvider } from "@hocuspocus/provider";
import { getSchema } from "@tiptap/core";
import { Collaboration } from "@tiptap/extension-collaboration";
import { CollaborationCaret } from "@tiptap/extension-collaboration-caret";
import { StarterKit } from "@tiptap/starter-kit";
import { prosemirrorJSONToYXmlFragment } from "@tiptap/y-tiptap";
import { IndexeddbPersistence } from "y-indexeddb";
import { Doc } from "yjs";
import { offer } from "./writer.ts";

offer(async ({ port, id, name, token, store, step }, content) => {
    const document = new Doc();
    const persistence = store ? await new IndexeddbPersistence(id, document).whenSynced : undefined;
    const provider = new HocuspocusProvider({ url: `ws://127.0.0.1:${port}`, name: id, token, document });
    const next = (event: string) =>
        new Promise<void>((resolve) =>
            provider.on(event, function listener() {
                provider.off(event, listener);
                resolve();
            }),
        );
    async function synced() {
        while (!provider.isSynced) await next("synced");
        while (provider.hasUnsyncedChanges) await next("unsyncedChanges");
        // After a reconnect, the provider reports that with the first acknowledgement, and not with the last.
        provider.sendStateless("done");
        await next("stateless");
    }
    if (step === "reload") provider.disconnect();
    else await synced();
    if (step === "create")
        prosemirrorJSONToYXmlFragment(getSchema([StarterKit]), content(), document.getXmlFragment("default"));
    return {
        extensions: [
            Collaboration.configure({ document }),
            CollaborationCaret.configure({ provider, user: { name, color: "#1d63c9" } }),
        ],
        disconnect: () => provider.disconnect(),
        connect: () => void provider.connect(),
        synced,
        // A read waits for the earlier writes.
        stored: () =>
            new Promise((resolve) =>
                persistence!
                    .db!.transaction("updates")
                    .objectStore("updates")
                    .count()
                    .addEventListener("success", resolve),
            ),
    };
});
