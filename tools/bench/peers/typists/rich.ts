// Measures rich text with the first of the columns, and sends its figures to the parent process.
import { setTimeout as sleep } from "node:timers/promises";
import { hocuspocusService, thalwegService } from "./columns.ts";
import { PRODUCTS, schema, type View, type Visit } from "./editors.ts";
import { percentile, waitFor } from "./load.ts";
import { generator, initialContent, keyboard } from "./prose.ts";
import { distantPort, traffic } from "./proxy.ts";
import { startService } from "./service.ts";
import { KEYSTROKES_PER_SECOND, settings, TYPISTS_PER_DOCUMENT } from "./settings.ts";

/** Bytes and microseconds are per keystroke, except for opening. */
export interface RichFigures {
    readonly bytesUp: number;
    readonly bytesDown: number;
    readonly storedBytes: number;
    readonly openingBytes: number;
    readonly openingMillis: number;
    readonly serviceMicros: number;
    readonly compilerMicros?: number;
    readonly clientMicros: number;
    readonly residentMiB: number;
}

/** The bytes per keystroke in both directions, for each number of users. */
export type CrowdFigures = number[];

interface Typist {
    readonly visit: Visit;
    readonly view: View;
    readonly press: () => void;
    readonly random: () => number;
}

const OPENINGS = 5;
/** Yjs renews the state of each user that often. */
const AWARENESS_SECONDS = 15;
/** Thalweg's service writes a summary 5 seconds after the last client has left. */
const IDLE_MILLIS = 6000;

for (const signal of ["SIGINT", "SIGTERM", "disconnect"]) process.on(signal, () => process.exit(1));
const [name] = settings.columns;
const open = await PRODUCTS[name === "compressed" ? "hocuspocus" : name]();
const service = await startService(name === "thalweg" ? thalwegService : hocuspocusService(name === "compressed"));
const content = schema.nodeFromJSON(initialContent(settings.sizes[0]));

const create = async (document: string) => (await open(service.port, document, "creator", content)).close();
const inStep = (group: Typist[]) =>
    group.every(({ view }) => view.state.doc.content.size === group[0].view.state.doc.content.size);

async function enter(document: string, index: number): Promise<Typist[]> {
    const group: Typist[] = [];
    for (let seat = 0; seat < TYPISTS_PER_DOCUMENT; seat++) {
        const visit = await open(service.port, document, `typist ${seat}`);
        const view = visit.edit();
        await waitFor(`the text of ${document}`, () => view.state.doc.content.size >= content.content.size);
        const random = generator((index * TYPISTS_PER_DOCUMENT + seat + 1) * 1234567);
        group.push({ visit, view, random, press: keyboard(view, seat, random) });
    }
    return group;
}

/**
 * Lets each typist press keys at intervals of 50 to 150 % of the mean, and waits until all editors agree. Typists slow down
 * if a key has not arrived when the next one is due. Returns the number of keystrokes.
 */
async function type(groups: Typist[][], each: number, perSecond: number): Promise<number> {
    await Promise.all(
        groups.flatMap((group) =>
            group.map(async ({ press, random }) => {
                for (let pressed = 0; pressed < each; pressed++) {
                    await sleep(((0.5 + random()) * 1000) / perSecond);
                    await waitFor("a keystroke", () => inStep(group));
                    press();
                }
            }),
        ),
    );
    await waitFor("the last keystroke", () =>
        groups.every((group) => group.every(({ view }) => view.state.doc.eq(group[0].view.state.doc))),
    );
    return groups.length * TYPISTS_PER_DOCUMENT * each;
}

/** Throws unless each editor shows a caret for all other users, and those of the typists where they are. */
const verifyCarets = (group: Typist[], users: number) =>
    waitFor("a cursor", () =>
        group.every((typist) => {
            const carets = typist.view.carets();
            return (
                carets.length === users - 1 &&
                group.every((other) => other === typist || carets.includes(other.view.state.selection.head))
            );
        }),
    );

/** Returns the medians for a new user at a distance, who joins documents in use. */
async function opening(
    documents: string[],
    groups: Typist[][],
): Promise<Pick<RichFigures, "openingBytes" | "openingMillis">> {
    const times = [] as number[];
    const proxies = [] as { bytes: number }[];
    const visits: [Visit, View][] = [];
    for (const [index, document] of documents.slice(0, OPENINGS).entries()) {
        const proxy = await distantPort(service.port);
        const start = performance.now();
        const visit = await open(proxy.port, document, "newcomer");
        const view = visit.edit();
        await waitFor(`the text of ${document}`, () => view.state.doc.eq(groups[index][0].view.state.doc));
        times.push(performance.now() - start);
        proxies.push(proxy);
        visits.push([visit, view]);
    }
    await waitFor("a cursor for a newcomer", () =>
        visits.every(([, view]) => view.carets().length === TYPISTS_PER_DOCUMENT),
    );
    const openingBytes = percentile(
        proxies.map(({ bytes }) => bytes),
        0.5,
    );
    await Promise.all(visits.map(([visit, view]) => (view.destroy(), visit.close())));
    return { openingBytes, openingMillis: percentile(times, 0.5) };
}

async function documents(): Promise<RichFigures> {
    const names = Array.from({ length: settings.documents }, (_, index) => `report-${index}`);
    for (const document of names) await create(document);
    const storedBefore = await service.stop();
    await service.start();
    const groups: Typist[][] = [];
    for (const document of names) groups.push(await enter(document, groups.length));
    // Compilers optimize code that has run often, so the warm-up is faster than the measured load.
    const warmUp = await type(
        groups,
        Math.ceil(6 * KEYSTROKES_PER_SECOND * settings.warmUpSeconds),
        6 * KEYSTROKES_PER_SECOND,
    );
    const serviceBefore = service.cpu();
    const before = traffic();
    const clientBefore = process.cpuUsage();
    const keystrokes = await type(groups, Math.ceil(KEYSTROKES_PER_SECOND * settings.seconds), KEYSTROKES_PER_SECOND);
    const { user, system } = process.cpuUsage(clientBefore);
    const after = traffic();
    const used = service.cpuSince(serviceBefore);
    const residentMiB = service.residentMiB();
    for (const group of groups) await verifyCarets(group, TYPISTS_PER_DOCUMENT);
    const opened = await opening(names, groups);
    await Promise.all(groups.flat().map(({ view, visit }) => (view.destroy(), visit.close())));
    if (name === "thalweg") await sleep(Math.min(IDLE_MILLIS, settings.seconds * 1000));
    return {
        ...opened,
        bytesUp: (after.up - before.up) / keystrokes,
        bytesDown: (after.down - before.down) / keystrokes,
        storedBytes: ((await service.stop()) - storedBefore) / (warmUp + keystrokes),
        serviceMicros: used.all / keystrokes,
        compilerMicros: used.compilers === undefined ? undefined : used.compilers / keystrokes,
        clientMicros: (user + system) / keystrokes,
        residentMiB,
    };
}

async function crowd(): Promise<CrowdFigures> {
    await create("meeting");
    const group = await enter("meeting", 0);
    const figures = [];
    let present = group.length;
    for (const users of settings.users) {
        for (; present < users; present++) (await open(service.port, "meeting", `reader ${present}`)).rest();
        await type([group], KEYSTROKES_PER_SECOND, KEYSTROKES_PER_SECOND);
        await verifyCarets(group, users);
        // The cursors of the last users are still on their way to the others.
        await sleep(Math.min(2000, 200 * settings.seconds));
        const before = traffic();
        const seconds = Math.min(AWARENESS_SECONDS, 1.5 * settings.seconds);
        const keystrokes = await type([group], Math.ceil(KEYSTROKES_PER_SECOND * seconds), KEYSTROKES_PER_SECOND);
        const after = traffic();
        await verifyCarets(group, users);
        figures.push((after.up + after.down - before.up - before.down) / keystrokes);
    }
    return figures;
}

process.send?.(settings.crowd ? await crowd() : await documents(), () => process.exit(0));
