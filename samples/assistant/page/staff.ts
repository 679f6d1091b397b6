// What only staff can do: instruct the assistant, and exchange Word files with the customer and our counsel.

import type { Suggestions } from "thalweg/suggestions";
import { api, byId, fileLink, h, leftOut, listOf, onSubmit, report, run, titleOf, type Omission } from "./common";
import { prepareDownload } from "./downloads";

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

export async function offerStaffActions(id: string, container: { synced(): Promise<unknown> }, suggestions: Suggestions): Promise<void> {
    // The backend reads what the service has stored.
    const post = <Result>(path: string, fields = {}) => container.synced().then(() => api<Result>(`staff/${path}`, { id, ...fields }));
    const [prepare, chooser] = [byId<HTMLButtonElement>("prepare"), byId<HTMLInputElement>("file")];
    const onUpload = (button: HTMLButtonElement, task: (file: File) => Promise<void>) => button.addEventListener("click", () => {
        chooser.value = "";
        chooser.onchange = () => run(button, () => task(chooser.files![0]));
        chooser.click();
    });

    const instruct = async (fields: object) => report((await post<{ message: string }>("instructions", fields)).message);
    const receive = async (file: Blob) => showAnswer(await post<Answer>("answers", { file }), suggestions);

    onSubmit(byId("instruct"), instruct);
    onSubmit(byId("script"), () => instruct({ instruction: "" }));
    prepare.addEventListener("click", () => run(prepare, () => prepareDownload(id, post)));
    onUpload(byId("answer"), receive);
    onUpload(byId("advice"), async (file) => {
        showAnswer({ review: await post<Answer["review"]>("advice", { file }), accepted: [], declined: [] }, suggestions);
        byId("report").prepend("The comments are internal. The customer sees the suggestions, here and in the next redline.\n");
    });
    onSubmit(byId("play"), async () => {
        const { file } = await post<{ file: string }>("example-answers");
        const link = fileLink(file, `${titleOf(id)} (answer)`, "Download their file");
        await receive(await (await fetch(link.href)).blob());
        byId("report").append(" ", link);
    });

    byId("play").hidden = !id.includes(":example-");
    byId(await api<boolean>("staff/has-model") ? "instruct" : "script").hidden = false;
}
