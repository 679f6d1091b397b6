// What only staff can do: instruct the assistant, and exchange Word files with the customer and our counsel.

import type { Suggestions } from "thalweg/suggestions";
import { api, byId, fileLink, leftOut, listOf, onSubmit, report, run, titleOf, type Omission } from "./common";
import { offerDecisions, requireNoDecisions, type Decisions } from "./decisions";
import { prepareDownload } from "./downloads";

interface Review {
    suggestions: number;
    comments: number;
    conflicts: { before: string; after: string }[];
    omissions: Omission[];
}
interface Decision {
    suggestion: string | null;
    accepted: boolean;
    before: string;
    after: string;
}
interface Answer extends Decisions {
    review: Review;
    decisions: Decision[];
}

const isDecision = ({ kind }: Omission) => kind === "decision";

function showReview(review: Review, decisions: Decision[] = []): void {
    report(
        `New suggestions: ${review.suggestions}. New comments: ${review.comments}.`,
        listOf(
            "Changed by both sides",
            review.conflicts.map(({ before, after }) => `${before} → ${after}`),
        ),
        leftOut(review.omissions.filter((each) => !isDecision(each))),
        listOf(
            "Their decisions",
            review.omissions.filter(isDecision).map(({ content }) => content),
        ),
        listOf(
            "Their decisions on your direct edits",
            decisions
                .filter(({ suggestion }) => suggestion === null)
                .map(({ accepted, before, after }) => `${accepted ? "accepted" : "declined"}: ${before} → ${after}`),
        ),
    );
}

export async function offerStaffActions(
    id: string,
    container: { synced(): Promise<unknown> },
    suggestions: Suggestions,
): Promise<void> {
    // The backend reads what the service has stored.
    const post = <Result>(path: string, fields = {}) =>
        container.synced().then(() => api<Result>(`staff/${path}`, { id, ...fields }));
    const prepare = byId<HTMLButtonElement>("prepare");
    const chooser = byId<HTMLInputElement>("file");
    const onUpload = (button: HTMLButtonElement, task: (file: File) => Promise<void>) =>
        button.addEventListener("click", () => {
            chooser.value = "";
            chooser.onchange = () => run(button, () => task(chooser.files![0]));
            chooser.click();
        });

    const instruct = async (fields: object) =>
        report((await post<{ message: string }>("instructions", fields)).message);
    const keepDecisions = offerDecisions(id, suggestions);
    async function receive(file: Blob): Promise<void> {
        const answer = await post<Answer>("answers", { file });
        showReview(answer.review, answer.decisions);
        keepDecisions(answer);
    }

    onSubmit(byId("instruct"), instruct);
    onSubmit(byId("script"), () => instruct({ instruction: "" }));
    prepare.addEventListener("click", () =>
        run(prepare, async () => {
            requireNoDecisions();
            await prepareDownload(id, post);
        }),
    );
    onUpload(byId("answer"), receive);
    onUpload(byId("advice"), async (file) => {
        showReview(await post<Review>("advice", { file }));
        byId("report").prepend(
            "The comments are internal. The customer sees the suggestions, here and in the next redline.\n",
        );
    });
    onSubmit(byId("play"), async () => {
        requireNoDecisions();
        const { file } = await post<{ file: string }>("example-answers");
        const link = fileLink(file, `${titleOf(id)} (answer)`, "Download their file");
        await receive(await (await fetch(link.href)).blob());
        byId("report").append(" ", link);
    });

    byId("play").hidden = !id.includes(":example-");
    byId((await api<boolean>("staff/has-model")) ? "instruct" : "script").hidden = false;
}
