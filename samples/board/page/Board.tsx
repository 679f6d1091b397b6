import { DragDropContext, Draggable, Droppable, type DropResult } from "@hello-pangea/dnd";
import { memo, useEffect, useState, type KeyboardEvent as KeyEvent } from "react";
import { useComments } from "thalweg/comments/react";
import { SharedString, Tree } from "thalweg/app";
import { useDocument, usePresence, useStructure, useTree, useValue } from "thalweg/react";
import { useSuggestions } from "thalweg/suggestions/react";
import { storeOf, type BoardInfo, type User } from "./api";
import { ArchiveDialog } from "./Archive";
import { CardDialog, Picture } from "./Card";
import { HistoryDialog } from "./History";
import { Avatar, Form, Title } from "./parts";
import { openCard, type BoardDocument } from "./document";
import { Card, Column, configurations, schema, type Board } from "./schema";
import { ShareDialog } from "./Share";

const LIMITS = Array.from({ length: 20 }, (_, index) => index + 1);

interface PageProps {
    user: User;
    info: BoardInfo;
    cardId?: string;
    refresh: () => void;
}

export function BoardPage({ user, info, cardId, refresh }: PageProps) {
    const doc = useDocument(info.id, schema, { store: storeOf(user), undoAll: true });
    const board = useTree(doc.initialObjects.board, configurations.board);
    const columns = useValue(board.columns);
    const card = useValue(board, () => (cardId ? Tree.find(board, cardId, Card) : undefined));
    const readOnly = useValue(doc, () => doc.disposed || !doc.canEdit("board"));
    const closed = useValue(doc, () => doc.disposed);
    // The login may have expired, or the owner has withdrawn the access.
    useEffect(() => void (closed && refresh()), [closed]);
    const [others, setOpenCard] = usePresence<string>(doc, "card");
    useEffect(() => setOpenCard(cardId ?? ""), [cardId, setOpenCard]);
    if (closed)
        return (
            <main className="narrow">
                <thalweg-status container={doc} /> <a href="#/">Back to your boards</a>
            </main>
        );
    return (
        <>
            <Header {...{ doc, info }} />
            <DragDropContext onDragEnd={(drop) => readOnly || move(board, drop)}>
                <Droppable droppableId="board" type="column" direction="horizontal">
                    {(list) => (
                        <main className="board" ref={list.innerRef} {...list.droppableProps}>
                            {columns.map((column, index) => (
                                <ColumnView
                                    key={column.id}
                                    {...{ doc, column, index, readOnly }}
                                    isOwner={info.role === "OWNER"}
                                    visitors={(id) =>
                                        others
                                            .filter(({ value }) => value === id)
                                            .map(({ name }) => name)
                                            .join(" ")
                                    }
                                />
                            ))}
                            {list.placeholder}
                            {!readOnly && (
                                <Form action={({ title }) => board.columns.insertAtEnd({ title, cards: [] })}>
                                    <input
                                        name="title"
                                        required
                                        maxLength={200}
                                        aria-label="New column"
                                        placeholder="+ Add a column"
                                    />
                                </Form>
                            )}
                        </main>
                    )}
                </Droppable>
            </DragDropContext>
            {card && <CardDialog key={card.id} {...{ doc, card, readOnly }} />}
        </>
    );
}

/** Moves a column or card. A move keeps the node, so that the concurrent edits of others reach it. */
function move(board: Board, { type, draggableId, destination }: DropResult) {
    const node = Tree.find(board, draggableId);
    const target =
        type === "column" ? board.columns : destination && Tree.find(board, destination.droppableId, Column)?.cards;
    // Others may have removed something during the drag.
    if (!destination || !node || !target) return;
    const source = Tree.parent(node) as typeof target;
    const from = Tree.key(node) as number;
    if (source === target && from === destination.index) return;
    const gap = destination.index + (source === target && from < destination.index ? 1 : 0);
    target.moveToIndex(Math.min(gap, target.length), from, source);
}

function Header({ doc, info }: { doc: BoardDocument; info: BoardInfo }) {
    const [canUndo, canRedo] = useValue(doc, () => [doc.canUndo && !doc.readOnly, doc.canRedo && !doc.readOnly]);
    const [dialog, setDialog] = useState<"history" | "archive" | "share">();
    useEffect(() => {
        const shortcut = (event: KeyboardEvent) => {
            // Fields have their own undo, and the editor of a description calls that of the document.
            if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== "z" || doc.readOnly) return;
            if (!(event.target as Element).closest("input, textarea, [contenteditable]"))
                void (event.shiftKey ? doc.redo() : doc.undo());
        };
        addEventListener("keydown", shortcut);
        return () => removeEventListener("keydown", shortcut);
    }, [doc]);
    return (
        <header>
            <a className="button" href="#/" aria-label="All boards">
                ←
            </a>
            <h1>{info.title}</h1>
            <thalweg-people container={doc} />
            <thalweg-inbox />
            <thalweg-status container={doc} />
            <nav>
                <button disabled={!canUndo} onClick={() => doc.undo()}>
                    Undo
                </button>
                <button disabled={!canRedo} onClick={() => doc.redo()}>
                    Redo
                </button>
                <button onClick={() => setDialog("history")}>History</button>
                <button onClick={() => setDialog("archive")}>Archive</button>
                <a className="button" href={`/api/boards/${info.id}/export`} download={`${info.title}.zip`}>
                    Export
                </a>
                {info.role === "OWNER" && (
                    <button className="primary" onClick={() => setDialog("share")}>
                        Share
                    </button>
                )}
            </nav>
            {dialog === "history" && <HistoryDialog doc={doc} onClose={() => setDialog(undefined)} />}
            {dialog === "archive" && <ArchiveDialog board={info} onClose={() => setDialog(undefined)} />}
            {dialog === "share" && <ShareDialog board={info} onClose={() => setDialog(undefined)} />}
        </header>
    );
}

interface Item {
    doc: BoardDocument;
    index: number;
    readOnly: boolean;
}
interface ColumnProps extends Item {
    column: Column;
    isOwner: boolean;
    visitors: (card: string) => string;
}

function ColumnView({ doc, column, index, readOnly, isOwner, visitors }: ColumnProps) {
    const title = useValue(column, () => column.title);
    const cards = useValue(column.cards);
    const { limits } = doc.initialObjects;
    const reading = useValue(limits, () => limits.get(column.id));
    const limit = reading.kind === "decoded" ? reading.value : undefined;
    const setLimit = (text: string) => (text ? limits.set(column.id, Number(text)) : limits.delete(column.id));
    const add = ({ title }: Record<string, string>) =>
        column.cards.insertAtEnd({ title, description: doc.create(SharedString).handle, images: [] });
    return (
        <Draggable draggableId={column.id} index={index} isDragDisabled={readOnly}>
            {(drag) => (
                <section className="column" aria-label={title} ref={drag.innerRef} {...drag.draggableProps}>
                    <div className="heading">
                        {!readOnly && (
                            <span className="grip" aria-label={`Move ${title}`} {...drag.dragHandleProps}>
                                ⠿
                            </span>
                        )}
                        <Title node={column} label="Column title" readOnly={readOnly} />
                        <small className="count">
                            {cards.length}
                            {isOwner ? " of" : limit !== undefined && ` of ${limit}`}
                        </small>
                        {isOwner && (
                            <select
                                aria-label={`Limit of ${title}`}
                                title="The most cards that this column takes"
                                value={limit ?? ""}
                                disabled={readOnly}
                                onChange={({ target }) => setLimit(target.value)}
                            >
                                <option value="">∞</option>
                                {LIMITS.map((number) => (
                                    <option key={number}>{number}</option>
                                ))}
                            </select>
                        )}
                        {!readOnly && !cards.length && (
                            <button aria-label={`Delete ${title}`} onClick={() => Tree.remove(column)}>
                                ×
                            </button>
                        )}
                    </div>
                    <Droppable droppableId={column.id} type="card">
                        {(list) => (
                            <div className="cards" ref={list.innerRef} {...list.droppableProps}>
                                {cards.map((card, at) => (
                                    <CardView
                                        key={card.id}
                                        {...{ doc, card, readOnly }}
                                        index={at}
                                        visitors={visitors(card.id)}
                                    />
                                ))}
                                {list.placeholder}
                            </div>
                        )}
                    </Droppable>
                    {/* The rule would take a new card back together with its description. A rejected move loses nothing. */}
                    {!readOnly && limit === undefined && (
                        <Form action={add}>
                            <input
                                name="title"
                                required
                                maxLength={200}
                                aria-label="New card"
                                placeholder="+ Add a card"
                            />
                        </Form>
                    )}
                </section>
            )}
        </Draggable>
    );
}

/** Renders only when its own fields, position or visitors change. */
const CardView = memo(({ doc, card, index, readOnly, visitors }: Item & { card: Card; visitors: string }) => {
    const { title, images, assignee, finished } = useValue(card, () => ({
        title: card.title,
        images: [...card.images],
        assignee: card.assignee,
        finished: card.finished,
    }));
    const text = useStructure(doc, card.description, SharedString);
    const open = () => openCard(doc, card.id);
    function onKeyDown(event: KeyEvent) {
        // During a drag, the key is already handled. Without preventDefault, it would press a button of the dialog.
        if (event.key !== "Enter" || event.defaultPrevented) return;
        event.preventDefault();
        open();
    }
    return (
        <Draggable draggableId={card.id} index={index} isDragDisabled={readOnly}>
            {(drag) => (
                <div
                    className="card"
                    role="button"
                    tabIndex={0}
                    ref={drag.innerRef}
                    {...drag.draggableProps}
                    {...drag.dragHandleProps}
                    onClick={open}
                    onKeyDown={onKeyDown}
                >
                    {/* The store keeps the images that were shown, so all of them are available offline. */}
                    <div className="covers">
                        {images.map((handle, at) => (
                            <Picture key={at} {...{ doc, handle }} alt="" />
                        ))}
                    </div>
                    <p>{title}</p>
                    {assignee && <small className="badge assignee">For {assignee}</small>}
                    {finished && <small className="badge finished">Finished</small>}
                    {text && <OpenThreads doc={doc} text={text} />}
                    {text && <PendingSuggestions doc={doc} text={text} />}
                    {visitors && [...new Set(visitors.split(" "))].map((name) => <Avatar key={name} name={name} />)}
                </div>
            )}
        </Draggable>
    );
});

function OpenThreads({ doc, text }: { doc: BoardDocument; text: SharedString }) {
    const count = useComments({ container: doc, text }).threads.filter(({ resolved }) => !resolved).length;
    return (
        count > 0 && (
            <small className="badge">
                {count} open {count === 1 ? "thread" : "threads"}
            </small>
        )
    );
}

function PendingSuggestions({ doc, text }: { doc: BoardDocument; text: SharedString }) {
    const count = useSuggestions({ container: doc, text }).list.length;
    return (
        count > 0 && (
            <small className="badge suggested">
                {count} {count === 1 ? "suggestion" : "suggestions"}
            </small>
        )
    );
}
