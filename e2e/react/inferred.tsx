// Types that the hooks infer. The compiler reports each "@ts-expect-error" that is followed by a correct line.
import {
    Codec,
    SchemaFactory,
    SharedCounter,
    SharedMap,
    SharedString,
    SharedTree,
    TreeViewConfiguration,
    type ThalwegClient,
    type TokenProvider,
} from "thalweg/full";
import type { openList, openTables } from "thalweg/local";
import {
    ClientSuspense,
    ThalwegProvider,
    useDocument,
    usePresence,
    useStatus,
    useStructure,
    useText,
    useTree,
    useValue,
} from "thalweg/react";

const sf = new SchemaFactory("types");
class Card extends sf.object("Card", { title: sf.string, notes: sf.handle }) {}
const configuration = new TreeViewConfiguration({ schema: sf.array(Card) });
const schema = { initialObjects: { votes: SharedCounter, names: Codec.string().in(SharedMap), tree: SharedTree } };

export function Board({ tokenProvider }: { tokenProvider: TokenProvider }) {
    const board = useDocument("board", schema, { store: "boards", initialize: ({ votes }) => votes.increment(1) });
    const count: number = useValue(board.initialObjects.votes, (votes) => votes.value);
    const keys: string[] = useValue(board.initialObjects.names, (names) => names.keys());
    const cards: readonly Card[] = useValue(useTree(board.initialObjects.tree, configuration));
    const title: string = useValue(cards[0], (card) => card.title);
    const notes: SharedString | undefined = useStructure(board, cards[0].notes, SharedString);
    const canUndo: boolean = useValue(board, (board) => board.canUndo);
    const [others, setMine] = usePresence<{ card: string }>(board, "selection");
    const minutes = useText("minutes", { tokenProvider });
    const text: string = useValue(minutes.text, (text) => text.text);
    // @ts-expect-error: no such field
    useValue(cards[0], (card) => card.titel);
    // @ts-expect-error: not an array
    useValue(cards[0]);
    // @ts-expect-error: not a source
    useValue({ title }, () => 1);
    // @ts-expect-error: not a string
    setMine({ card: 1 });
    // @ts-expect-error: no session
    useStatus(minutes.text);
    return (
        <p>
            {count} {keys} {notes?.getText()} {canUndo} {others[0].value.card} {text} {useStatus(board).dirty}{" "}
            {useStatus(minutes).dirty}
        </p>
    );
}

export function Rows(props: {
    game: Awaited<ReturnType<typeof openTables>>;
    best: Awaited<ReturnType<typeof openList>>;
}) {
    return [useStatus(props.game).dirty, useStatus(props.best).dirty, useValue(props.best.list, (list) => list.length)];
}

export const page = (client: ThalwegClient) => (
    <ThalwegProvider client={client}>
        <ClientSuspense fallback="…" />
    </ThalwegProvider>
);
