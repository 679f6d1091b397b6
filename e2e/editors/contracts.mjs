// Stored contents with clauses, references and notes, and what an editor shows of them. It also runs in browsers.
const FORMATS = [{ text: "%1." }, { text: "%1.%2" }, { text: "(%3)", style: "lowerLetter", indent: 1 }];

const marker = (attributes) => ({ insert: "\uFFFC", attributes });
const block = (attributes, content) =>
    [marker({ $block: "paragraph", ...attributes }), ...content.map((each) => (typeof each === "string" ? { insert: each } : each)), { insert: "\n" }];

export const paragraph = (...content) => block({}, content);
export const clause = (id, level, ...content) => block({ "$.thalwegId": id, "$.thalwegNumber": { list: "main", level, formats: FORMATS } }, content);
export const reference = (target) => marker({ "$embed": "thalwegReference", "$.target": target });
export const note = (id) => marker({ "$embed": "thalwegNote", "$.id": id });
export const body = (id, ...content) => block({ "$.thalwegNoteId": id }, content);

export const LEASE = [
    ...clause("rent", 0, "Rent"),
    ...clause("due", 1, "Pay monthly", note("n1"), " despite ", reference("keys")),
    ...clause("pets", 0, "Pets"),
    ...clause("keys", 0, "Keys"),
    ...paragraph("See ", reference("pets"), " and ", reference("due")),
    ...body("n1", "By transfer"),
];

/** Returns the blocks with their labels. A reference is in <>, a note after ^, and a suggested label after + or -. */
export function shown({ view }) {
    const words = (node) => (node.nodeType === 3 ? node.data : node.matches(".thalweg-caret, [class^=thalweg-block-]") ? ""
        : node.matches(".thalweg-reference") ? `<${node.textContent}>` : node.matches(".thalweg-note") ? `^${node.textContent}`
            : Array.from(node.childNodes, words).join(""));
    return Array.from(view.dom.querySelectorAll("p, h1, h2"), (element) => {
        const { label, change } = element.dataset;
        return `${label ? `${{ insertion: "+", deletion: "-" }[change] ?? ""}${label} ` : ""}${words(element)}`.trim();
    }).join(" / ");
}

/** Selects by a piece of text with one | for a caret or two for a range. An embed is written as @. */
export function select(editor, pattern) {
    const [before, selected = "", after] = pattern.split("|");
    let from;
    editor.state.doc.descendants((node, position) => {
        const index = node.isTextblock ? node.textBetween(0, node.content.size, "", "@").indexOf(pattern.replaceAll("|", "")) : -1;
        from ??= index < 0 ? undefined : position + 1 + index + before.length;
    });
    editor.commands.setTextSelection({ from, to: after === undefined ? from : from + selected.length });
    return editor;
}
