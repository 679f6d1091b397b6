// What only staff can do: instruct the assistant, and exchange Word files with the customer.

import type { Suggestions } from "thalweg/suggestions";
import { api, byId, h, leftOut, listOf, onSubmit, report, run, titleOf, type Omission } from "./common";

interface Answer {
    review: { suggestions: number; comments: number; conflicts: { before: string; after: string }[]; omissions: Omission[] };
    /** The ids of our suggestions. */
    accepted: string[];
    declined: string[];
}

const isDecision = ({ kind }: Omission) => kind === "decision";

function showAnswer({ review, accepted, declined }: Answer, suggestions: Suggestions): void {
    const apply = h("button", { className: "primary", hidden: accepted.length + declined.length === 0 }, "Apply their decisions");
    apply.addEventListener("click", () => apply.replaceWith(`Accepted: ${suggestions.accept(accepted)}. Declined: ${suggestions.decline(declined)}.`));
    report(`New suggestions: ${review.suggestions}. New comments: ${review.comments}.`,
        listOf("Changed by both sides", review.conflicts.map(({ before, after }) => `${before} → ${after}`)),
        leftOut(review.omissions.filter((each) => !isDecision(each))),
        listOf("Their decisions", review.omissions.filter(isDecision).map(({ content }) => content)),
        apply);
}

export function offerStaffActions(id: string, container: { synced(): Promise<unknown> }, suggestions: Suggestions): void {
    // The backend reads what the service has stored.
    const post = <Result>(path: string, fields = {}) => container.synced().then(() => api<Result>(`staff/${path}`, { id, ...fields }));
    const [redline, answer, chooser] = [byId<HTMLButtonElement>("redline"), byId<HTMLButtonElement>("answer"), byId<HTMLInputElement>("file")];

    onSubmit(byId("instruct"), async (fields) => report((await post<{ message: string }>("instructions", fields)).message));
    redline.addEventListener("click", () => run(redline, async () => {
        const { file, omissions } = await post<{ file: string; omissions: Omission[] }>("redlines");
        h("a", { href: `data:application/octet-stream;base64,${file}`, download: `${titleOf(id)} (redline).docx` }).click();
        report("The redline has our changes, the pending suggestions and the comments for everyone.", leftOut(omissions));
    }));
    answer.addEventListener("click", () => chooser.click());
    chooser.addEventListener("change", () => run(answer, async () => {
        const file = chooser.files![0];
        chooser.value = "";
        showAnswer(await post<Answer>("answers", { file }), suggestions);
    }));
}
