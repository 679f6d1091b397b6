// Placeholders for the data structures of a document that a page does not use. Fluid's client loads every initial object of a
// document, and needs a class for each type.
import type { IChannelAttributes, IChannelFactory } from "@fluidframework/datastore-definitions/legacy";
import { SharedObject, type ISharedObjectKind } from "@fluidframework/shared-object-base/legacy";
import type { SharedObjectKind } from "fluid-framework";

/**
 * A data structure that ignores its operations. Since this client does not know its state, it cannot summarize it: the summary
 * fails, and a client that knows the type writes the next one.
 */
class Placeholder extends SharedObject {
    protected override summarizeCore(): never {
        throw new Error(`a client that does not know ${this.attributes.type} cannot summarize it`);
    }

    protected override async loadCore(): Promise<void> {}

    protected override processMessagesCore(): void {}

    protected override onDisconnect(): void {}

    protected override applyStashedOp(): void {}
}

/** Returns a placeholder for the data structures of a type. */
function placeholder(type: string): SharedObjectKind {
    const attributes: IChannelAttributes = { type, snapshotFormatVersion: "0.1", packageVersion: "0" };
    const factory: IChannelFactory = {
        type,
        attributes,
        async load(runtime, id, services, found) {
            const object = new Placeholder(id, runtime, found, "placeholder_");
            await object.load(services);
            return object;
        },
        create() {
            throw new Error(`cannot create ${type}: this client has only a placeholder for it`);
        },
    };
    const kind: ISharedObjectKind<unknown> = {
        getFactory: () => factory,
        create: () => factory.create(undefined as never, "") as unknown,
    };
    return kind as unknown as SharedObjectKind;
}

/** The data structures of the demo's document that stock.ts does not show: Fluid's first, then Thalweg's. */
export const others: SharedObjectKind[] = [
    ...["mergeTree", "cell", "consensus-register-collection", "consensus-queue", "task-manager", "pact-map"].map(
        (name) => `https://graph.microsoft.com/types/${name}`,
    ),
    ...["pn-counter", "or-map-tally", "or-map-register", "claims", "g-counter", "g-set", "two-phase-set", "or-set"].map(
        (name) => `https://thalweg.dev/types/${name}`,
    ),
].map(placeholder);
