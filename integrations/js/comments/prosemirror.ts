// Shows the threads of a text in ProseMirror, and adds one to the selection.

import { Plugin, TextSelection, type Command, type EditorState, type Transaction } from "prosemirror-state";
import { Decoration, DecorationSet, type EditorView } from "prosemirror-view";
import { announce } from "../internal/adapters.js";
import { addStyle } from "../internal/styles.js";
import { registerAdapter } from "../prosemirror/adapter.js";
import { withoutDecorations } from "../prosemirror/decorations.js";
import { toEditorPosition, toTextPosition } from "../prosemirror/index.js";
import { CompositionGuard } from "./composing.js";
import { key, threadOf, threadsAt, type Highlights } from "./highlights.js";
import type { CommentOptions, Comments, TextRange } from "./index.js";
import { anchorsOf, INTERNAL_NOT_PRINTED, isWithdrawn } from "./shared.js";

export { threadsAt };

export interface HighlightOptions {
    /** The threads of the text that the editor shows. */
    readonly comments: Comments;
    /** The internal threads of that text. The editor does not wait for a promise of them. */
    readonly internal?: Comments | PromiseLike<Comments | undefined> | undefined;
    /** Is called when other open threads are at the selection, with their ids. The shortest one is first. */
    readonly onSelect?: ((threadIds: readonly string[]) => void) | undefined;
}

export interface AddOptions extends CommentOptions {
    /** Whether the thread is internal. The command then does not apply without internal threads. */
    readonly internal?: boolean | undefined;
}

const colorOf = ({ internal }: Comments, opacity: number) =>
    `var(--thalweg-${internal ? "internal, rgb(150 90 255" : "comment, rgb(255 204 0"} / ${opacity}))`;
const sourceOf = (sources: readonly Comments[], thread: string) =>
    sources.findLast((each) => each.thread(thread)) ?? sources[0]!;

function editorRange(state: EditorState, range: TextRange): TextRange | undefined {
    const from = toEditorPosition(state, range.from);
    const to = toEditorPosition(state, range.to);
    return from === undefined || to === undefined ? undefined : { from, to };
}

/* There is one for each block: ProseMirror passes all decorations that span blocks for each block that it draws. */
function decorationsOf(state: EditorState, comments: Comments, thread: string): Decoration[] {
    const words = comments.thread(thread)?.resolved ? undefined : comments.range(thread);
    const range = words && editorRange(state, words);
    const decorations: Decoration[] = [];
    if (range && range.from < range.to) {
        const attributes = {
            nodeName: "span",
            class: `thalweg-comment${comments.internal ? " thalweg-internal" : ""}`,
            "data-thread": thread,
            style: `background-color: ${colorOf(comments, 0.3)}`,
        };
        state.doc.nodesBetween(range.from, range.to, (node, position) => {
            const from = Math.max(range.from, position + 1);
            const to = Math.min(range.to, position + node.nodeSize - 1);
            if (node.inlineContent && from < to) {
                decorations.push(Decoration.inline(from, to, attributes, { thread }));
            } else if (node.type.name === "image") {
                decorations.push(
                    Decoration.node(
                        position,
                        position + node.nodeSize,
                        {
                            ...attributes,
                            nodeName: undefined,
                            style: `box-shadow: 0 0 0 4px ${colorOf(comments, 0.6)}`,
                        },
                        { thread },
                    ),
                );
            }
            return !node.inlineContent;
        });
    }
    return decorations;
}

/** Returns the decorations with those of some threads on their words, or undefined if they already are. */
function corrected(
    state: EditorState,
    { sources, decorations }: Highlights,
    threads: ReadonlySet<string>,
    hidesInternal: boolean,
): DecorationSet | undefined {
    const wrong = new Set<string>();
    const added: Decoration[] = [];
    for (const thread of threads) {
        const source = sourceOf(sources, thread);
        const wanted =
            (source.internal && hidesInternal) || isWithdrawn(source) ? [] : decorationsOf(state, source, thread);
        const shown =
            wanted.length === 0
                ? []
                : decorations.find(wanted[0]!.from, wanted.at(-1)!.to, (spec) => spec.thread === thread);
        if (
            shown.length === 0 ||
            shown.length !== wanted.length ||
            !shown.every(({ from, to }) => wanted.some((each) => each.from === from && each.to === to))
        ) {
            wrong.add(thread);
            added.push(...wanted);
        }
    }
    const removed =
        wrong.size === 0 ? [] : decorations.find(undefined, undefined, (spec) => wrong.has(spec.thread as string));
    return removed.length + added.length === 0
        ? undefined
        : withoutDecorations(decorations, state.doc, removed).add(state.doc, added);
}

/**
 * Returns a plugin that highlights the words of open threads. The editor also needs the plugin `collaboration`.
 *
 * A highlight is a `span` with the class `thalweg-comment` and the id in `data-thread`. The CSS variable `--thalweg-comment`
 * replaces its yellow background. Highlights that overlap are nested. A picture between paragraphs gets the class and the id itself.
 *
 * An internal thread also has the class `thalweg-internal`, and the colour `--thalweg-internal`. It is not printed, and ends when the
 * internal document is closed.
 */
export function commentHighlights({ comments, internal, onSelect }: HighlightOptions): Plugin {
    const anchors = anchorsOf.get(comments);
    if (!anchors) {
        throw Object.assign(new TypeError(`comments must be an instance of Comments, was ${String(comments)}`), {
            code: "argument",
        });
    }
    /* The threads whose decorations may be wrong. All others follow the steps of the editor. */
    const suspect = new Set<string>();
    const suspectAll = (source = comments) =>
        anchorsOf
            .get(source)!
            .all()
            .forEach(({ id }) => suspect.add(id));
    const sources = [comments];
    const follow = (decorations: DecorationSet, tr: Transaction) => {
        tr.mapping.maps.forEach((map, i) =>
            map.forEach((from, to) => {
                const back = i === 0 ? undefined : tr.mapping.slice(0, i).invert();
                decorations
                    .find(back?.map(from, -1) ?? from, back?.map(to, 1) ?? to)
                    .forEach((each) => suspect.add(threadOf(each)));
            }),
        );
        return decorations.map(tr.mapping, tr.doc, { onRemove: (spec) => suspect.add(spec.thread as string) });
    };
    const shownIn = ({ state }: EditorView) => key.getState(state)!.decorations;
    const guard = new CompositionGuard(shownIn, (view, removed) => {
        removed.forEach((each) => suspect.add(threadOf(each)));
        view.dispatch(
            view.state.tr
                .setMeta(key, withoutDecorations(shownIn(view), view.state.doc, removed))
                .setMeta("addToHistory", false),
        );
    });
    return new Plugin<Highlights>({
        key,
        state: {
            init() {
                suspectAll();
                return { sources, decorations: DecorationSet.empty };
            },
            apply(tr, value) {
                const given = tr.getMeta(key) as DecorationSet | undefined;
                const isUnchanged = !given && (!tr.docChanged || value.decorations === DecorationSet.empty);
                return isUnchanged ? value : { sources, decorations: given ?? follow(value.decorations, tr) };
            },
        },
        props: {
            decorations: (state) => key.getState(state)?.decorations,
            // Without the focus, keys cannot extend or copy the selection of a read-only editor.
            attributes: { tabindex: "0" },
            handleDOMEvents: guard.handlers,
        },
        view(view: EditorView) {
            let open = true;
            let scheduled = false;
            let selected = "";
            let hidesInternal = false;
            const refresh = () => {
                scheduled = false;
                // The editor is behind the text while an input method has a draft. Its next update repeats this.
                if (open && !guard.hiding && toEditorPosition(view.state, 0) !== undefined) {
                    const decorations = corrected(view.state, key.getState(view.state)!, suspect, hidesInternal);
                    suspect.clear();
                    if (decorations) {
                        view.dispatch(view.state.tr.setMeta(key, decorations).setMeta("addToHistory", false));
                    }
                }
            };
            // The binding and the anchors learn of an edit one after the other. A microtask still runs before the page is drawn.
            const schedule = () => {
                if (suspect.size > 0 && !scheduled) {
                    scheduled = true;
                    queueMicrotask(refresh);
                }
            };
            const stops: (() => void)[] = [];
            const redraw = () => {
                sources.forEach((source) => suspectAll(source));
                schedule();
            };
            const hideInternal = (hidden: boolean) => {
                if (hidden !== hidesInternal) {
                    hidesInternal = hidden;
                    redraw();
                }
            };
            const show = (source: Comments, ids: () => string[]) => {
                stops.push(
                    anchorsOf.get(source)!.listen((threads) => {
                        threads.forEach((thread) => suspect.add(thread));
                        schedule();
                    }),
                );
                suspectAll(source);
                schedule();
                stops.push(registerAdapter(view, { source, text: anchors.text, ids, hideInternal }));
                if (source.internal && !isWithdrawn(source)) {
                    addStyle(view, INTERNAL_NOT_PRINTED);
                    stops.push(anchorsOf.get(source)!.container.on("closed", redraw));
                }
            };
            // Threads may have been deleted while the editor had no view.
            shownIn(view)
                .find()
                .forEach((each) => suspect.add(threadOf(each)));
            show(comments, () => threadsAt(view.state));
            // The code that has made the promise reports its failure.
            Promise.resolve(internal).then(
                (arrived) => open && arrived && show((sources[1] = arrived), () => []),
                () => {},
            );
            return {
                update() {
                    schedule();
                    announce(view.dom);
                    const threads = onSelect ? threadsAt(view.state) : [];
                    if (threads.join("/") !== selected) {
                        selected = threads.join("/");
                        onSelect?.(threads);
                    }
                },
                destroy() {
                    open = false;
                    stops.forEach((stop) => stop());
                },
            };
        },
    });
}

/**
 * Returns a command that adds a thread to the selection, also in a read-only editor. It applies if words are selected and the
 * user may comment. The body is checked only when the command is run.
 */
export function addComment(body: string, options?: AddOptions): Command {
    return (state, dispatch) => {
        const sources = key.getState(state)?.sources;
        const comments = options?.internal ? sources?.find(({ internal }) => internal) : sources?.[0];
        const from = toTextPosition(state, state.selection.from);
        const to = toTextPosition(state, state.selection.to);
        if (!comments?.canComment || from === undefined || to === undefined) {
            return false;
        }
        const words = anchorsOf.get(comments)!.characters.trim({ from, to });
        if (words.from < words.to && dispatch) {
            comments.add(words, body, options);
        }
        return words.from < words.to;
    };
}

/**
 * Returns a command that selects the words of a thread and scrolls to them. It does not apply if they are gone. For an
 * internal thread it only scrolls, because all users see a selection.
 */
export function selectThread(threadId: string): Command {
    return (state, dispatch, view) => {
        const comments = sourceOf(key.getState(state)?.sources ?? [], threadId) as Comments | undefined;
        const words = comments?.range(threadId);
        const range = words && editorRange(state, words);
        if (comments?.internal) {
            const highlight = dispatch && view?.dom.querySelector(`[data-thread="${CSS.escape(threadId)}"]`);
            highlight?.scrollIntoView({ block: "nearest" });
        } else if (range) {
            dispatch?.(
                state.tr
                    .setSelection(TextSelection.between(state.doc.resolve(range.from), state.doc.resolve(range.to)))
                    .scrollIntoView(),
            );
        }
        return range !== undefined;
    };
}
