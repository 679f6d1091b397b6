import { useEffect, useState } from "react";
import { api, type BoardInfo } from "./api";
import { Dialog } from "./parts";

interface Entry {
    id: string;
    title: string;
    text: string;
}

export function ArchiveDialog({ board, onClose }: { board: BoardInfo; onClose: () => void }) {
    const path = `boards/${board.id}/archive`;
    const [cards, setCards] = useState<Entry[]>();
    const [error, setError] = useState<Error>();
    useEffect(() => void api<Entry[]>("GET", path).then(setCards, setError), [path]);
    return (
        <Dialog label="Archive" onClose={onClose}>
            <h2>Archive</h2>
            {error && <p role="alert">{error.message}</p>}
            {cards?.length === 0 && <small>Finished cards move here after a while.</small>}
            {cards?.map(({ id, title, text }) => (
                <a className="tile" key={id} href={`/api/${path}/${encodeURIComponent(id)}`} download={`${title}.zip`}>
                    <b>{title}</b> <small>Download</small> <span>{text}</span>
                </a>
            ))}
        </Dialog>
    );
}
