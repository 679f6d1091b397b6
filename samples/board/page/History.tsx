import { useEffect, useState } from "react";
import type { EditingPeriod, NamedVersion, StoredChange, ThalwegClient } from "thalweg/app";
import { useClient } from "thalweg/react";
import { descriptionOf, type BoardDocument } from "./document";
import { Dialog, Form, Time } from "./parts";
import { configurations, schema } from "./schema";

/** A state of the board. `from` is the state before the edits that have led to it. */
interface Point { sequenceNumber: number; from?: number; label: string; time?: Date }
interface Props { doc: BoardDocument; readOnly: boolean; onClose: () => void }

export function HistoryDialog({ doc, readOnly, onClose }: Props) {
    const client = useClient();
    const [periods, setPeriods] = useState<readonly EditingPeriod[]>([]);
    const [end, setEnd] = useState<{ next?: number; oldest: number }>();
    const [named, setNamed] = useState<NamedVersion[]>([]);
    const [chosen, setChosen] = useState<number>();
    const [error, setError] = useState<Error>();
    async function load(before?: number) {
        const [page, versions] = await Promise.all([client.history(doc.id!, { before, limit: 20 }), client.namedVersions(doc.id!)]);
        setPeriods(before === undefined ? page.periods : [...periods, ...page.periods]);
        setEnd(page);
        setNamed(versions);
    }
    useEffect(() => void load().catch(setError), [doc]);
    async function save({ name }: Record<string, string>) {
        await sent(doc);
        await client.saveVersion(doc.id!, name);
        await load();
    }
    // Named versions outlive the edits that have led to them.
    const points = new Map<number, Point>();
    if (end && end.next === undefined) points.set(end.oldest, { sequenceNumber: end.oldest, label: "The earliest state" });
    for (const period of periods) {
        const users = period.users.map(({ name }) => name).join(", ");
        const action = period.restore ? "Restored" : period.sequenceNumber === 0 ? "Created" : "Edited";
        points.set(period.sequenceNumber, { ...period, label: `${action} by ${users}` });
    }
    for (const version of named) points.set(version.sequenceNumber, { ...points.get(version.sequenceNumber), ...version, label: version.name });
    const sorted = [...points.values()].toSorted((one, other) => other.sequenceNumber - one.sequenceNumber);
    const point = points.get(chosen ?? -1) ?? sorted[0];
    return <Dialog label="History" wide onClose={onClose}>
        <h2>History</h2>
        {error && <p role="alert">The history cannot be loaded: {error.message}</p>}
        <div className="history">
            <div>
                {!readOnly && <Form action={save}>
                    <input name="name" required maxLength={100} aria-label="Name of the version" placeholder="Name the current state" />
                    <button>Save</button>
                </Form>}
                <div className="points" role="group" aria-label="Versions">
                    {sorted.map((each) =>
                        <button key={each.sequenceNumber} aria-pressed={each === point} onClick={() => setChosen(each.sequenceNumber)}>
                            <b>{each.label}</b> {each.time && <Time of={each.time} />}
                        </button>)}
                    {end?.next !== undefined && <button onClick={() => load(end.next).catch(setError)}>Show earlier ones</button>}
                </div>
            </div>
            {point && <Version key={point.sequenceNumber} {...{ doc, point, readOnly, onClose }} />}
        </div>
    </Dialog>;
}

function Version({ doc, point: { sequenceNumber, from }, readOnly, onClose }: Props & { point: Point }) {
    const client = useClient();
    const [columns, setColumns] = useState<Awaited<ReturnType<typeof readAt>>>();
    const [changes, setChanges] = useState<string[]>([]);
    const [error, setError] = useState<Error>();
    useEffect(() => {
        readAt(client, doc.id!, sequenceNumber).then(setColumns, setError);
        if (from === undefined || from === sequenceNumber) return;
        client.changes(doc.id!, from, sequenceNumber).then((edits) => setChanges([...new Set(edits.flatMap(({ user, changes }) =>
            changes.map(describe).filter(Boolean).map((action) => `${user.name} ${action}`)))]), setError);
    }, [client, doc, from, sequenceNumber]);
    async function restore() {
        if (!confirm("Restore this version for everybody? Later changes of the cards and columns are taken back.")) return;
        await sent(doc);
        // Comments and limits stay as they are.
        const { omitted } = await client.restore(doc.id!, sequenceNumber, { parts: ["board"] });
        if (omitted.length) throw new Error(`The version was restored, except for: ${omitted.join("; ")}`);
        onClose();
    }
    return <section aria-label="Version">
        {error && <p role="alert">{error.message}</p>}
        <div className="preview">{columns?.map(({ id, title, cards }) => <div key={id}>
            <b>{title}</b>
            {cards.map((card) => <p key={card.id}>{card.title} <small>{card.text}</small></p>)}
        </div>)}</div>
        <Form action={restore}>{columns && !readOnly && <>
            <button className="primary">Restore this version</button> <small>The current one stays in the history.</small>
        </>}</Form>
        {changes.length > 0 && <><h3>Changes</h3><ul>{changes.map((change) => <li key={change}>{change}</li>)}</ul></>}
    </section>;
}

/** Waits until the service has the edits of this page, so that a version includes them. */
async function sent(doc: BoardDocument) {
    if (doc.connectionState !== "connected") throw new Error("This needs a connection to the server.");
    await doc.synced();
}

/** Returns the titles and descriptions that a board had. */
async function readAt(client: ThalwegClient, id: string, sequenceNumber: number) {
    // Early states can lack the other parts.
    const earlier = await client.openAt(id, sequenceNumber, { initialObjects: { board: schema.initialObjects.board } });
    try {
        return earlier.initialObjects.board.viewWith(configurations.board).root.columns.map((column) => ({
            id: column.id,
            title: column.title,
            cards: column.cards.map((card) => ({ id: card.id, title: card.title, text: descriptionOf(earlier, card) })),
        }));
    } finally {
        await earlier.close();
    }
}

/** Says what a change has done. A card has a path like [columns, 1, cards, 0]. */
function describe({ part, path, kind, before, after }: StoredChange): string {
    if (kind === "schema" || kind === "interval" || kind === "other") return "";
    if (part !== "board") return { comments: "worked on comments", limits: "changed a limit" }[part] ?? "";
    if (path[4] === "description") return "edited a description";
    if (path[4] === "images") return kind === "remove" ? "removed an image" : "attached an image";
    if (path.at(-1) === "title") return `renamed “${before as string}” to “${after as string}”`;
    const title = ((after ?? before) as { title?: string } | undefined)?.title;
    const verb = kind === "insert" ? "added" : kind === "remove" ? "deleted" : "moved";
    return title === undefined ? "" : `${verb} ${path.length === 2 ? "the column " : ""}“${title}”`;
}
