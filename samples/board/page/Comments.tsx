import { useEditorState, type Editor } from "@tiptap/react";
import { useState, type KeyboardEvent } from "react";
import type { Comment, Comments, Thread } from "thalweg/comments";
import { Avatar, Form, Time } from "./parts";

interface Props { editor: Editor; comments: Comments; canComment: boolean; name: string }
interface ListProps extends Props { threads: readonly Thread[]; selected: readonly string[] }

/** Each @name in a comment mentions that user. The backend tells those who are members. */
export const mentionsIn = (body: string) => ({ mentions: Array.from(body.matchAll(/@([a-z0-9-]{2,30})/g), ([, name]) => ({ id: name, name })) });

/** The threads of a description, and a form for a new one on the selected words. */
export function CommentList({ threads, selected, ...props }: ListProps) {
    const { editor, canComment } = props;
    const quote = useEditorState({
        editor,
        selector: ({ editor: { state } }) => state.doc.textBetween(state.selection.from, state.selection.to, " ").trim(),
    });
    // The form stays while it has a draft, even if another user deletes the selected words.
    const [hasDraft, setHasDraft] = useState(false);
    function add({ body }: Record<string, string>) {
        if (!editor.commands.addComment(body, mentionsIn(body))) throw new Error("Select the words that you comment on.");
        editor.commands.setTextSelection(editor.state.selection.to);
        setHasDraft(false);
    }
    const adding = canComment && (hasDraft || (!!quote && !threads.some((thread) => !thread.resolved && thread.quote === quote)));
    // A thread with an unsent reply stays, even if another user resolves or deletes it.
    const [drafts, setDrafts] = useState<readonly Thread[]>([]);
    const isDrafted = ({ id }: Thread) => drafts.some((thread) => thread.id === id);
    const isDone = (thread: Thread) => Number(!!thread.resolved && !isDrafted(thread));
    const sorted = [...threads, ...drafts.filter(({ id }) => !threads.some((thread) => thread.id === id))]
        .sort((one, other) => isDone(one) - isDone(other));
    return <section className="comments" aria-label="Comments">
        <h3>Comments</h3>
        {adding
            ? <Form action={add}>
                <p className="quote">{quote}</p>
                <Body label="New comment" onInput={(text) => setHasDraft(!!text)} />
                <button className="primary">Comment</button>
            </Form>
            : canComment ? <p>Select words to comment on them.</p> : !threads.length && <p>There are none.</p>}
        {sorted.map((thread) => <ThreadView key={thread.id} {...props} thread={thread} selected={selected.includes(thread.id)}
            drafted={isDrafted(thread)} onDraft={(has) => setDrafts((all) => [...all.filter(({ id }) => id !== thread.id), ...(has ? [thread] : [])])} />)}
    </section>;
}

interface ThreadProps extends Props { thread: Thread; selected: boolean; drafted: boolean; onDraft: (hasDraft: boolean) => void }

function ThreadView({ thread, selected, drafted, onDraft, ...props }: ThreadProps) {
    const { editor, comments, canComment } = props;
    const { id, quote, orphaned, resolved } = thread;
    const deleted = !comments.thread(id);
    function reply({ body }: Record<string, string>) {
        if (comments.thread(id)) {
            comments.reply(id, body, mentionsIn(body));
            comments.reopen(id);
        } else if (!editor.commands.addComment(body, mentionsIn(body))) {
            throw new Error("Select the words that you comment on.");
        }
        onDraft(false);
    }
    return <article className={`thread${selected ? " selected" : ""}${resolved ? " resolved" : ""}`}>
        <div className="subject">
            <button className="quote" disabled={orphaned || deleted} onClick={() => editor.commands.selectThread(id)}>
                {orphaned ? <s>{quote}</s> : quote}
            </button>
            {canComment && !deleted && <button className="link" onClick={() => (resolved ? comments.reopen(id) : comments.resolve(id))}>
                {resolved ? "Reopen" : "Resolve"}
            </button>}
        </div>
        {orphaned && <small>These words were deleted.</small>}
        {deleted && <small>This thread was deleted.</small>}
        {!deleted && thread.comments.map((comment) => <CommentView key={comment.id} {...props} thread={id} comment={comment} />)}
        {resolved && <small>Resolved by {resolved.author.name}</small>}
        {(drafted || (!resolved && canComment)) && <Form action={reply}>
            <Body label="Reply" onInput={(text) => onDraft(!!text)} />
            <button>Send</button>
        </Form>}
    </article>;
}

export function CommentView({ comments, canComment, name, thread, comment }: Props & { thread: string; comment: Comment }) {
    const [editing, setEditing] = useState(false);
    function save({ body }: Record<string, string>) {
        comments.edit(thread, comment.id, body, mentionsIn(body));
        setEditing(false);
    }
    const author = comment.author.id;
    return <div className="comment">
        <div><Avatar name={author} /> <b>{author}</b> <Time of={comment.created} /> {comment.edited && <small>edited</small>}</div>
        {editing ? <Form action={save}><Body label="Your comment" text={comment.body} /><button>Save</button></Form> : <p>{comment.body}</p>}
        {canComment && author === name && <div className="actions">
            <button className="link" onClick={() => setEditing(!editing)}>{editing ? "Cancel" : "Edit"}</button>
            <button className="link" onClick={() => comments.delete(thread, comment.id)}>Delete</button>
        </div>}
    </div>;
}

/** The text of a comment. Enter sends it, and Shift+Enter begins a new line. */
export function Body({ label, text, onInput }: { label: string; text?: string; onInput?: (text: string) => void }) {
    function onKeyDown(event: KeyboardEvent<HTMLTextAreaElement>) {
        if (event.key !== "Enter" || event.shiftKey || event.nativeEvent.isComposing) return;
        event.preventDefault();
        event.currentTarget.form?.requestSubmit();
    }
    return <textarea name="body" rows={1} required maxLength={10_000} aria-label={label} placeholder={label} defaultValue={text}
        onKeyDown={onKeyDown} onChange={({ target }) => onInput?.(target.value)} />;
}
