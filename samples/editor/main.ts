import { InsecureTokenProvider, openText } from "thalweg/local";

const area = document.querySelector("textarea")!;
const status = document.querySelector("[role=status]")!;
const tokenProvider = new InsecureTokenProvider("12345", "Guest");
const { text, session } = await openText("minutes", { url: location.origin, tokenProvider });
const shared = text.collaborative();
let selection = [shared.cursor(0), shared.cursor(0)];

function rememberSelection(): void {
    selection = [shared.cursor(area.selectionStart), shared.cursor(area.selectionEnd)];
}

function showStatus(): void {
    status.textContent = `${session.state}, ${Object.keys(session.presence("visitors")).length} here`;
}

area.addEventListener("input", () => {
    // By code points, so that no edit splits a surrogate pair.
    const [before, after] = [Array.from(text.text), Array.from(area.value)];
    const common = Math.min(before.length, after.length);
    let [start, end] = [0, 0];
    while (start < common && before[start] === after[start]) start++;
    while (end < common - start && before.at(-1 - end) === after.at(-1 - end)) end++;
    const position = before.slice(0, start).join("").length;
    text.delete(position, before.slice(start, before.length - end).join("").length);
    text.insert(position, after.slice(start, after.length - end).join(""));
    rememberSelection();
});
area.addEventListener("selectionchange", rememberSelection);
session.on("changed", () => {
    const [start = 0, end = 0] = selection.map((cursor) => shared.position(cursor));
    area.value = text.text;
    area.setSelectionRange(start, end);
});
session.on("*", showStatus);
session.setPresence("visitors", text.agent, true);

area.value = text.text;
area.disabled = false;
showStatus();
