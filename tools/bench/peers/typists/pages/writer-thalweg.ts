import { StarterKit } from "@tiptap/starter-kit";
import { SharedString, ThalwegClient } from "thalweg/app";
import { Collaboration, setInitialContent } from "thalweg/tiptap";
import { offer } from "./writer.ts";

offer(async ({ port, id, name, token, store, step }, content) => {
    const client = new ThalwegClient({
        url: `http://127.0.0.1:${port}`,
        tokenProvider: { fetchToken: async () => token },
        ...(store && { store: name }),
    });
    const container = await client.open(
        id,
        { initialObjects: { text: SharedString } },
        { initialize: ({ text }) => void setInitialContent(text, content(), [StarterKit]) },
    );
    if (step === "reload") container.disconnect();
    return {
        extensions: [Collaboration.configure({ text: container.initialObjects.text, container, user: { name } })],
        disconnect: () => container.disconnect(),
        connect: () => container.connect(),
        synced: () => container.connected().then(() => container.synced()),
        stored: () => container.stored(),
    };
});
