import { useEffect, useState } from "react";
import { Tree, type Handle } from "thalweg/app";
import { Comments } from "thalweg/comments";
import { colorOf } from "thalweg/elements";
import { cleanImage } from "thalweg/images";
import { useBlobUrl, useClient, useValue } from "thalweg/react";
import { Suggestions } from "thalweg/suggestions";
import { api } from "./api";
import { Dialog, Form, Title } from "./parts";
import { openCard, type BoardDocument } from "./document";
import type { Card } from "./schema";

const IMAGES = { maxBytes: 5_000_000, maxSide: 2560 };

/** Returns the rule that gives the suggestions of a user the colour of their avatar. */
const colorsOf = (name: string) => `[data-author="${CSS.escape(name)}"] {
    --thalweg-insertion: ${colorOf(name)}; --thalweg-deletion: ${colorOf(name)}; --thalweg-format: ${colorOf(name)} }`;

interface Props {
    doc: BoardDocument;
    card: Card;
}

export function CardDialog({ doc, card, readOnly }: Props & { readOnly: boolean }) {
    const { images, assignee, finished } = useValue(card, () => ({
        images: [...card.images],
        assignee: card.assignee,
        finished: card.finished,
    }));
    const members = useMembers(doc);
    // Without members, as when offline, the picker for mentions offers the authors of comments.
    const users =
        members &&
        ((query: string) =>
            members.filter((name) => name.startsWith(query.toLowerCase())).map((name) => ({ id: name, name })));
    async function attach({ image }: Record<string, unknown>) {
        const chosen = image as File;
        // Readers of a board must not learn where a photo was taken.
        const file = await cleanImage(chosen, { maxSide: IMAGES.maxSide }).catch(() =>
            Promise.reject(new Error(`${chosen.name} is not an image that this browser can show.`)),
        );
        if (file.size > IMAGES.maxBytes) throw new Error(`${chosen.name} is larger than ${IMAGES.maxBytes / 1e6} MB.`);
        card.images.insertAtEnd(await doc.uploadBlob(new Uint8Array(await file.arrayBuffer())));
    }
    const duplicate = () =>
        openCard(
            doc,
            doc.edit(
                () =>
                    Object.assign(Tree.copy(card), {
                        title: `${card.title} (copy)`,
                        assignee: undefined,
                        finished: undefined,
                    }).id,
            ),
        );
    function remove() {
        openCard(doc);
        Tree.remove(card);
    }
    return (
        <Dialog label="Card" wide onClose={() => openCard(doc)}>
            <Title node={card} label="Card title" readOnly={readOnly} />
            <fieldset disabled={readOnly}>
                <label>
                    Assignee{" "}
                    <select
                        value={assignee ?? ""}
                        onChange={({ target }) => (card.assignee = target.value || undefined)}
                    >
                        {[...new Set(["", ...(members ?? []), assignee ?? ""])].map((name) => (
                            <option key={name} value={name}>
                                {name || "Nobody"}
                            </option>
                        ))}
                    </select>
                </label>
                <label>
                    <input
                        type="checkbox"
                        checked={!!finished}
                        onChange={({ target }) =>
                            (card.finished = target.checked ? new Date().toISOString() : undefined)
                        }
                    />{" "}
                    Finished
                </label>
            </fieldset>
            <style>{members?.map(colorsOf).join("")}</style>
            <div className="details">
                <thalweg-editor
                    id="description"
                    aria-label="Description"
                    container={doc}
                    text={card.description}
                    attachments={IMAGES}
                    comments={Comments}
                    suggestions={Suggestions}
                    tools="style | bold italic link | bullets numbers | picture picture-text table"
                />
                <thalweg-threads editor="description" users={users} />
                <div>
                    <div className="images">
                        {images.map((handle, index) => (
                            <figure key={`${index} ${handle.url}`}>
                                <Picture doc={doc} handle={handle} alt={`Image ${index + 1}`} />
                                {!readOnly && (
                                    <button
                                        aria-label={`Remove image ${index + 1}`}
                                        onClick={() => card.images.removeAt(index)}
                                    >
                                        ×
                                    </button>
                                )}
                            </figure>
                        ))}
                    </div>
                    {!readOnly && (
                        <footer>
                            <Form action={attach}>
                                <label className="button">
                                    Attach an image
                                    <input
                                        name="image"
                                        type="file"
                                        accept="image/*"
                                        onChange={({ target }) => target.files?.length && target.form?.requestSubmit()}
                                    />
                                </label>
                            </Form>
                            <button onClick={duplicate}>Duplicate</button>
                            <button className="danger" onClick={remove}>
                                Delete card
                            </button>
                        </footer>
                    )}
                    <Activity {...{ doc, card }} />
                </div>
            </div>
        </Dialog>
    );
}

/** Asks the service only while it is expanded. */
function Activity({ doc, card }: Props) {
    const client = useClient();
    const [open, setOpen] = useState(false);
    return (
        <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
            <summary>Activity</summary>
            {open && <thalweg-history client={client} container={doc} node={card.id} text={card.description} />}
        </details>
    );
}

function useMembers({ id }: BoardDocument) {
    const [members, setMembers] = useState<{ name: string }[]>();
    useEffect(() => void api<{ name: string }[]>("GET", `boards/${id}/members`).then(setMembers, () => {}), [id]);
    return members?.map(({ name }) => name);
}

export function Picture({ doc, handle, alt }: { doc: BoardDocument; handle: Handle; alt: string }) {
    const { url, error } = useBlobUrl(doc, handle);
    return url ? (
        <img src={url} alt={alt} draggable={false} />
    ) : (
        <span className="missing">{error && "Image not available"}</span>
    );
}
