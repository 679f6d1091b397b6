import type { Editor } from "@tiptap/react";
import { useState } from "react";
import type { Comments } from "thalweg/comments";
import type { Suggestion, Suggestions } from "thalweg/suggestions";
import { Change } from "./Change";
import { Body, CommentView, mentionsIn } from "./Comments";
import { Avatar, colorOf, Form, Time } from "./parts";

interface Props { editor: Editor; suggestions: Suggestions; canEdit: boolean; comments: Comments; canComment: boolean; name: string }

/** The pending suggestions of a description. Editors decide on all of them, and a reviewer can decline their own. */
export function SuggestionList({ list, selected, ...props }: Props & { list: readonly Suggestion[]; selected: readonly string[] }) {
    const { editor, suggestions, canEdit } = props;
    // A suggestion with an unsent reply stays, even if another user decides on it.
    const [drafts, setDrafts] = useState<readonly Suggestion[]>([]);
    const [visited, setVisited] = useState<string>();
    const shown = [...list, ...drafts.filter(({ id }) => !suggestions.range(id))];
    // Several suggestions can be at the selection.
    const current = list.findIndex(({ id }) => id === (visited && selected.includes(visited) ? visited : selected[0]));
    function select(id: string) {
        setVisited(id);
        editor.commands.selectSuggestion(id);
    }
    const step = (by: 1 | -1) => select(list.at((current < 0 ? Math.min(by, 0) : current + by) % list.length)!.id);
    if (!shown.length) return null;
    return <section className="suggestions" aria-label="Suggestions">
        <div>
            <h3>Suggestions</h3>
            {list.length > 1 && <>
                <button className="link" onClick={() => step(-1)}>Previous</button>
                <button className="link" onClick={() => step(1)}>Next</button>
                {canEdit && <button className="link" onClick={() => suggestions.accept(list.map(({ id }) => id))}>Accept all</button>}
            </>}
        </div>
        {shown.map((suggestion, index) => <SuggestionView key={suggestion.id} {...props} suggestion={suggestion}
            pending={index < list.length} selected={index === current} onSelect={() => select(suggestion.id)}
            onDraft={(hasDraft) => setDrafts((all) => [...all.filter(({ id }) => id !== suggestion.id), ...(hasDraft ? [suggestion] : [])])} />)}
    </section>;
}

interface ViewProps extends Props { suggestion: Suggestion; pending: boolean; selected: boolean; onSelect: () => void; onDraft: (hasDraft: boolean) => void }

function SuggestionView({ suggestion, pending, selected, onSelect, onDraft, suggestions, canEdit, ...props }: ViewProps) {
    const { editor, comments, canComment } = props;
    const { id, author, time } = suggestion;
    const thread = suggestions.thread(id, comments);
    function reply({ body }: Record<string, string>) {
        if (pending || thread) suggestions.comment(id, comments, body, mentionsIn(body));
        else if (!editor.commands.addComment(body, mentionsIn(body))) throw new Error("Select the words that you comment on.");
        onDraft(false);
    }
    return <article className={selected ? "selected" : undefined} aria-current={selected} style={{ borderLeftColor: colorOf(author.id) }}>
        <div><Avatar name={author.id} /> <b>{author.id}</b> <Time of={time} /></div>
        <button className="change" disabled={!pending} onClick={onSelect}><Change {...suggestion} /></button>
        <div>
            {pending && canEdit && <button className="primary" onClick={() => suggestions.accept(id)}>Accept</button>}
            {suggestions.canDecline(id) && <button onClick={() => suggestions.decline(id)}>Decline</button>}
            {!pending && <small>This suggestion is no longer pending.</small>}
        </div>
        {pending && thread?.comments.map((comment) => <CommentView key={comment.id} {...props} thread={thread.id} comment={comment} />)}
        {canComment && <Form action={reply}>
            <Body label="Reply to the suggestion" onInput={(text) => onDraft(!!text)} />
            <button>Send</button>
        </Form>}
    </article>;
}
