import type { ContainerSchema } from "thalweg/full";
import { proofread, type Client, type Service } from "./clients.js";
import { button, element, enable, messageOf, setText } from "./dom.js";

/** The button that asks the Java service for suggestions, and the line that says why none have come. */
export class Proofreading<S extends ContainerSchema> {
    readonly button = button("Proofread", "proofread", () => void this.ask());
    readonly hint = element("p", { class: "note", role: "status" });
    readonly #service: Service;
    readonly #client: Client<S>;
    #failed = false;

    constructor(service: Service, client: Client<S>) {
        this.#service = service;
        this.#client = client;
        this.button.title = "Ask the Java service to suggest changes";
        client.container.on("connected", () => this.#failed && setText(this.hint, ""));
    }

    async ask(): Promise<void> {
        const { link, container } = this.#client;
        enable(this.button, false);
        this.#failed = false;
        try {
            if (link.isCut) {
                throw new Error("the link is cut");
            }
            // The service reads what it has stored.
            await container.synced();
            const found = await proofread(this.#service, container.id!);
            setText(this.hint, found ? "" : "Nothing found. Type “asap” or “prior to”, and ask again.");
        } catch (error) {
            this.#failed = true;
            setText(this.hint, `The service has not proofread the text: ${messageOf(error)}.`);
        }
        enable(this.button, true);
    }
}
