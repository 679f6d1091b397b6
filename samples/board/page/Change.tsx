import type { SuggestedFormat, SuggestedNode, Suggestion } from "thalweg/suggestions";

const NAMES = new Map([["$block", "type"], ["$in", "part of"]]);

/** Says what a suggestion changes. Addresses are shown as text, because their author has chosen them. */
export function Change({ insertedNodes, deletedNodes, formats }: Suggestion) {
    const [added, removed] = [insertedNodes, deletedNodes].map((nodes) => nodes.map(describeNode).join(""));
    return <>
        {added && removed ? <span>Replace <del>{removed}</del> with <ins>{added}</ins></span>
            : added ? <span>Add <ins>{added}</ins></span> : removed && <span>Delete <del>{removed}</del></span>}
        {formats.map((format, index) => <span key={index}><q>{format.text}</q> <Format of={format} /></span>)}
    </>;
}

function Format({ of: { key, before, after } }: { of: SuggestedFormat }) {
    const name = NAMES.get(key) ?? key.replace("$.", "");
    if (before === null && after === true) return <>Add <ins>{name}</ins></>;
    if (before === true && after === null) return <>Remove <del>{name}</del></>;
    return <>{name}: <del>{describe(before)}</del> → <ins>{describe(after)}</ins></>;
}

function describeNode({ type, text, attributes, marks, containers }: SuggestedNode): string {
    const details = [...containers, ...(type === "text" || type === "paragraph" ? [] : [type]), ...Object.values(attributes)].map(describe);
    const formats = Object.entries(marks).map(([name, value]) => (value === true ? name : `${name} ${describe(value)}`));
    return (details.length ? `[${details.join(" ")}] ` : "") + text.replaceAll("\n", "¶") + (formats.length ? ` (${formats.join(", ")})` : "");
}

/** Returns the address of a link, the types of containers, or a value in words. */
function describe(value: unknown): string {
    if (Array.isArray(value)) return value.map(describe).join(", ");
    if (typeof value !== "object" || value === null) return String(value ?? "none");
    const { href, type } = value as Record<string, unknown>;
    return typeof href === "string" ? href : typeof type === "string" ? type : JSON.stringify(value);
}
