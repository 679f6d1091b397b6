import { useEffect, useState } from "react";
import type { StoredChange, ThalwegClient } from "thalweg/app";
import { useClient } from "thalweg/react";
import { descriptionOf, type BoardDocument } from "./document";
import { Dialog } from "./parts";
import { configurations, schema } from "./schema";

/** Describes the changes of limits, and leaves all others to the element. */
const describe = ({ part }: StoredChange) => (part === "limits" ? "changed a limit" : undefined);

export function HistoryDialog({ doc, onClose }: { doc: BoardDocument; onClose: () => void }) {
    const client = useClient();
    const [point, setPoint] = useState<number>();
    return (
        <Dialog label="History" wide onClose={onClose}>
            <h2>History</h2>
            <div className="history">
                {/* A restore leaves the comments and limits as they are. */}
                <thalweg-history
                    client={client}
                    container={doc}
                    parts={["board"]}
                    describe={describe}
                    onthalweg-preview={({ detail }) => setPoint(detail.sequenceNumber)}
                />
                {point === undefined ? (
                    <small>Select a version to see its board.</small>
                ) : (
                    <Preview key={point} {...{ doc, point }} />
                )}
            </div>
        </Dialog>
    );
}

function Preview({ doc, point }: { doc: BoardDocument; point: number }) {
    const client = useClient();
    const [columns, setColumns] = useState<Awaited<ReturnType<typeof readAt>>>();
    const [failed, setFailed] = useState(false);
    useEffect(() => void readAt(client, doc.id!, point).then(setColumns, () => setFailed(true)), [client, doc, point]);
    if (failed) return <p role="alert">This version cannot be loaded.</p>;
    return (
        <section className="preview" aria-label="Preview">
            {columns?.map(({ id, title, cards }) => (
                <div key={id}>
                    <b>{title}</b>
                    {cards.map((card) => (
                        <p key={card.id}>
                            {card.title} <small>{card.text}</small>
                        </p>
                    ))}
                </div>
            ))}
        </section>
    );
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
