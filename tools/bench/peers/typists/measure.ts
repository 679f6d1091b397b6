// Measures plain text with the first of the columns, and sends its figures to the parent process.
import { COLUMNS } from "./columns.ts";
import { type Latencies, Load, percentile, type Typist, verify } from "./load.ts";
import { distantPort, traffic } from "./proxy.ts";
import { startService } from "./service.ts";
import { KEYSTROKES_PER_SECOND, P99_LIMIT_MILLIS, settings, TYPISTS_PER_DOCUMENT } from "./settings.ts";

/** The cost of a load. Bytes and microseconds are per keystroke. */
export interface Sample extends Latencies {
    readonly typists: number;
    readonly bytesUp: number;
    readonly bytesDown: number;
    readonly serviceMicros: number;
    /** The part of the JVM's compilers, if the service has any. */
    readonly compilerMicros?: number;
    readonly clientMicros: number;
    readonly serviceCores: number;
    readonly clientCores: number;
}

export interface Figures {
    readonly usual: Sample;
    readonly residentMiB: number;
    readonly openingMillis: number;
    /** The highest load within the limit of the p99, if there was a search and one was found. */
    readonly highest?: Sample;
}

const OPENINGS = 5;
const BISECTIONS = 3;

for (const signal of ["SIGINT", "SIGTERM", "disconnect"]) process.on(signal, () => process.exit(1));
const column = COLUMNS[settings.columns[0]];
const load = new Load(await column.client());
const service = await startService(column.command);

function counters() {
    const { user, system } = process.cpuUsage();
    return { client: user + system, ...traffic(), micros: performance.now() * 1000 };
}

async function sample(typists: Typist[], seconds: number): Promise<Sample> {
    const serviceBefore = service.cpu();
    const before = counters();
    const latencies = await load.type(typists, KEYSTROKES_PER_SECOND, seconds);
    const after = counters();
    const used = service.cpuSince(serviceBefore);
    verify(typists);
    const { keystrokes } = latencies;
    return {
        ...latencies,
        typists: typists.length,
        bytesUp: (after.up - before.up) / keystrokes,
        bytesDown: (after.down - before.down) / keystrokes,
        serviceMicros: used.all / keystrokes,
        compilerMicros: used.compilers === undefined ? undefined : used.compilers / keystrokes,
        clientMicros: (after.client - before.client) / keystrokes,
        serviceCores: used.all / (after.micros - before.micros),
        clientCores: (after.client - before.client) / (after.micros - before.micros),
    };
}

/** Returns the median time until a new client at a distance has the text. Each has a proxy, and so connections, of its own. */
async function opening(typists: Typist[]): Promise<number> {
    const times = [];
    for (const { document } of typists.filter(({ seat }) => seat === 0).slice(0, OPENINGS)) {
        const { port } = await distantPort(service.port);
        const start = performance.now();
        const { editor } = await load.join(port, document, 0);
        times.push(performance.now() - start);
        void editor.close();
    }
    return percentile(times, 0.5);
}

/** Doubles the number of documents until the p99 exceeds its limit, and then bisects. */
async function highest(typists: Typist[], usual: Sample): Promise<Sample | undefined> {
    let best = usual.p99SinceDue < P99_LIMIT_MILLIS ? usual : undefined;
    let [low, high] = best ? [settings.documents, Infinity] : [0, settings.documents];
    for (let bisections = 0; bisections < BISECTIONS && high - low > 1;) {
        // The first doubling is left out, to save time.
        const documents = high === Infinity ? low * (best === usual ? 4 : 2) : Math.floor((low + high) / 2);
        bisections += high === Infinity ? 0 : 1;
        typists.push(
            ...(await load.create(service.port, Math.max(0, documents - typists.length / TYPISTS_PER_DOCUMENT))),
        );
        const active = typists.slice(0, documents * TYPISTS_PER_DOCUMENT);
        await load.type(active, KEYSTROKES_PER_SECOND, 0.5);
        const result = await sample(active, settings.stepSeconds);
        console.error(
            `  ${active.length} typists: p99 ${result.p99SinceDue.toFixed(1)} ms, cores of the service` +
                ` ${result.serviceCores.toFixed(2)}, of the load program ${result.clientCores.toFixed(2)}`,
        );
        if (result.p99SinceDue < P99_LIMIT_MILLIS) [best, low] = [result, documents];
        else high = documents;
    }
    return best;
}

const typists = await load.create(service.port, settings.documents);
// Compilers optimize code that has run often, so the warm-up is faster than the measured load.
await load.type(typists, 6 * KEYSTROKES_PER_SECOND, settings.warmUpSeconds, "adaptive");
await load.type(typists, KEYSTROKES_PER_SECOND, 1);
const usual = await sample(typists, settings.seconds);
const figures: Figures = {
    usual,
    residentMiB: service.residentMiB(),
    openingMillis: await opening(typists),
    highest: settings.stepSeconds > 0 ? await highest(typists, usual) : undefined,
};
process.send?.(figures, () => process.exit(0));
