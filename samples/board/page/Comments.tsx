import { useEditorState, type Editor } from "@tiptap/react";
import { useState, type KeyboardEvent } from "react";
import type { Comment, Comments, Thread } from "thalweg/comments";
import { Avatar, Form, Time } from "./parts";

interface Props { editor: Editor; comments: Comments; canComment: boolean; name: string }
interface ListProps extends Props { threads: readonly Thread[]; selected: readonly string[] }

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
        if (!editor.commands.addComment(body)) throw new Error("Select the words that you comment on.");
        editor.commands.setTextSelection(editor.state.selection.to);
        setHasDraft(false);
    }
    const adding = canComment && (hasDraft || (!!quote && !threads.some((thread) => !thread.resolved && thread.quote === quote)));
    const sorted = threads.toSorted((one, other) => Number(!!one.resolved) - Number(!!other.resolved));
    return <section className="comments" aria-label="Comments">
        <h3>Comments</h3>
        {adding
            ? <Form action={add}>
                <p className="quote">{quote}</p>
                <Body label="New comment" onInput={(text) => setHasDraft(!!text)} />
                <button className="primary">Comment</button>
            </Form>
            : canComment ? <p>Select words to comment on them.</p> : !threads.length && <p>There are none.</p>}
        {sorted.map((thread) => <ThreadView key={thread.id} {...props} thread={thread} selected={selected.includes(thread.id)} />)}
    </section>;
}

function ThreadView({ thread, selected, ...props }: Props & { thread: Thread; selected: boolean }) {
    const { editor, comments, canComment } = props;
    const { id, quote, orphaned, resolved } = thread;
    return <article className={`thread${selected ? " selected" : ""}${resolved ? " resolved" : ""}`}>
        <div className="subject">
            <button className="quote" disabled={orphaned} onClick={() => editor.commands.selectThread(id)}>
                {orphaned ? <s>{quote}</s> : quote}
            </button>
            {canComment && <button className="link" onClick={() => (resolved ? comments.reopen(id) : comments.resolve(id))}>
                {resolved ? "Reopen" : "Resolve"}
            </button>}
        </div>
        {orphaned && <small>These words were deleted.</small>}
        {thread.comments.map((comment) => <CommentView key={comment.id} {...props} thread={id} comment={comment} />)}
        {resolved && <small>Resolved by {resolved.author.name}</small>}
        {!resolved && canComment && <Form action={({ body }) => comments.reply(id, body)}>
            <Body label="Reply" />
            <button>Send</button>
        </Form>}
    </article>;
}

export function CommentView({ comments, canComment, name, thread, comment }: Props & { thread: string; comment: Comment }) {
    const [editing, setEditing] = useState(false);
    function save({ body }: Record<string, string>) {
        comments.edit(thread, comment.id, body);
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
