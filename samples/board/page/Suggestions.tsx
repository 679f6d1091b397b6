import type { Editor } from "@tiptap/react";
import type { Suggestion, Suggestions } from "thalweg/suggestions";
import { Avatar, Time } from "./parts";

interface Props { editor: Editor; suggestions: Suggestions; list: readonly Suggestion[]; canEdit: boolean; selected: readonly string[] }

/** The pending suggestions of a description. Editors decide on all of them, and a reviewer can decline their own. */
export function SuggestionList({ editor, suggestions, list, canEdit, selected }: Props) {
    if (!list.length) return null;
    return <section className="suggestions" aria-label="Suggestions">
        <h3>Suggestions</h3>
        {list.map(({ id, author, time, ...change }) => <article key={id} className={selected.includes(id) ? "selected" : undefined}>
            <div><Avatar name={author.id} /> <b>{author.id}</b> <Time of={time} /></div>
            <button className="change" onClick={() => editor.commands.selectSuggestion(id)}><Change {...change} /></button>
            <div>
                {canEdit && <button className="primary" onClick={() => suggestions.accept(id)}>Accept</button>}
                {suggestions.canDecline(id) && <button onClick={() => suggestions.decline(id)}>Decline</button>}
            </div>
        </article>)}
    </section>;
}

function Change({ inserted, deleted }: Pick<Suggestion, "inserted" | "deleted">) {
    const [added, removed] = [inserted, deleted].map((text) => text.replaceAll("\n", "¶"));
    if (added && removed) return <>Replace <del>{removed}</del> with <ins>{added}</ins></>;
    if (added) return <>Add <ins>{added}</ins></>;
    return removed ? <>Delete <del>{removed}</del></> : <>Change the format</>;
}
