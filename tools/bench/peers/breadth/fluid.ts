// Two users of one document in Fluid's own client, against Thalweg's service. Only the processes of this peer load it.

import assert from "node:assert/strict";
import { setImmediate as nextTurn } from "node:timers/promises";
import { AzureClient } from "@fluidframework/azure-client";
import {
    isInternalFluidContainer,
    type ContainerSchema,
    type IFluidContainer,
} from "@fluidframework/fluid-static/internal";
import { SchemaFactory, TreeViewConfiguration } from "@fluidframework/tree";
import { ThalwegClient, type Structure } from "thalweg/full";
import { access } from "./feature.js";
import type { Change, Content, Pair } from "./pairs.js";
import { settled, until } from "./service.js";

export { SharedDirectory, SharedMap } from "@fluidframework/map/legacy";
export { SharedMatrix } from "@fluidframework/matrix/legacy";
export { ConsensusQueue, ConsensusResult } from "@fluidframework/ordered-collection/legacy";
export { SharedString } from "@fluidframework/sequence/legacy";
export { Tree } from "@fluidframework/tree";
export { SharedTree } from "@fluidframework/tree/legacy";

const CONNECTED = 2;

const factory = new SchemaFactory("breadth");
class Card extends factory.object("Card", { title: factory.string, hours: factory.number }) {}
export const CARDS = new TreeViewConfiguration({ schema: factory.array("Cards", Card) });

export function client(user: string): AzureClient {
    const { url, tenant, tokenProvider } = access(user);
    const token = async (tenantId: string, documentId = "") => ({
        jwt: tokenProvider.fetchToken({ tenantId, documentId, refresh: false }),
    });
    return new AzureClient({
        connection: {
            type: "remote",
            endpoint: url,
            tenantId: tenant,
            tokenProvider: { fetchOrdererToken: token, fetchStorageToken: token },
        },
        // Its summarizer would be a third client on the timed thread.
        configProvider: {
            getRawConfig: (name) => name === "Fluid.ContainerRuntime.Test.DisableSummaries" || undefined,
        },
    });
}

function sequenceNumber(container: IFluidContainer): number {
    assert(isInternalFluidContainer(container) && !container.container.closed, "Fluid has closed a container");
    return container.container.deltaManager.lastSequenceNumber;
}

const saved = (container: IFluidContainer) =>
    until(() => sequenceNumber(container) > 0 && container.connectionState === CONNECTED && !container.isDirty);

interface Options<T, C> {
    initialize?(part: T): void;
    /** Runs each edit. */
    transact?(content: C, edit: () => void): void;
}

/**
 * @param kind Fluid's data structure
 * @param ours the same one in Thalweg
 */
export async function inFluid<T, C extends Content>(
    kind: ContainerSchema["initialObjects"][string] & { is(value: unknown): value is T },
    ours: Structure<unknown>,
    view: (part: T) => C,
    { initialize, transact = (_, edit) => edit() }: Options<T, C> = {},
): Promise<Pair<C>> {
    const schema = { initialObjects: { part: kind } };
    const partOf = (container: IFluidContainer) => container.initialObjects.part as T;
    const ada = (await client("ada").createContainer(schema, "2")).container;
    initialize?.(partOf(ada));
    const id = await ada.attach();
    const opened: IFluidContainer[] = [ada];
    async function open(user: string): Promise<IFluidContainer> {
        const { container } = await client(user).getContainer(id, schema, "2");
        opened.push(container);
        await saved(container);
        return container;
    }
    await saved(ada);
    const bob = await open("bob");
    const mine = view(partOf(ada));
    const theirs = view(partOf(bob));
    async function received(): Promise<void> {
        await saved(ada);
        await until(() => sequenceNumber(bob) >= sequenceNumber(ada));
    }
    /* Fluid sends the edits of one turn as one batch. */
    async function make(content: C, changes: readonly Change<C>[]): Promise<void> {
        for (const change of changes) {
            transact(content, () => void change(content));
            await nextTurn();
        }
    }
    return {
        mine,
        received,
        read: () => theirs.read(),
        edit: (change) => make(mine, [change]).then(received),
        async diverge(hers, his) {
            ada.disconnect();
            await make(mine, hers);
            await make(theirs, his);
            await saved(bob);
        },
        reconnect() {
            ada.connect();
            return received();
        },
        /* No call makes Fluid's client summarize, so Thalweg's writes what it then opens. */
        async settle() {
            await settled(id);
            const summarizer = await new ThalwegClient({ ...access("summarizer"), mode: "summarizer" }).openExisting(
                id,
                { initialObjects: { part: ours } },
            );
            await summarizer.connected();
            await summarizer.summarize();
            await summarizer.close();
        },
        open: async () => view(partOf(await open("cy"))).read(),
        close: () => opened.forEach((container) => container.dispose()),
    };
}
