// The buttons that open a Word file, download the document as one, and merge a reviewed one. See DemoWordFiles.java.
import type { ContainerSchema } from "thalweg/full";
import type { Suggestions } from "thalweg/suggestions";
import { post, type Client, type Service } from "./clients.js";
import { button, element, enable, messageOf, setText } from "./dom.js";

const MAX_BYTES = 500_000;
const MEDIA_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

interface Decision {
    readonly suggestion?: string;
    readonly accepted: boolean;
}

/** The answer to a reviewed file. */
interface Merged {
    readonly suggestions: number;
    readonly comments: number;
    readonly conflicts: number;
    readonly omissions: string[];
    readonly decisions: Decision[];
}

export interface WordOptions<S extends ContainerSchema> {
    readonly service: Service;
    readonly clients: readonly Client<S>[];
    /** The suggestions of the first client. */
    readonly suggestions: Suggestions;
    /** Whether the document has begun as a Word file. */
    readonly imported: boolean;
    /** What the status says at first. */
    readonly status: string;
    /** Replaces the document by a new one, which a function fills. That returns the new status. */
    replace(fill: (document: string) => Promise<string>): Promise<void>;
}

export function wordControls<S extends ContainerSchema>(options: WordOptions<S>): HTMLElement {
    const { service, clients, suggestions, imported } = options;
    const status = element("p", { class: "note", role: "status" }, options.status);
    const chooser = element("input", { type: "file", accept: ".docx", hidden: "" });
    let decisions: Decision[] = [];
    const apply = Object.assign(button("Apply their decisions", "decisions", applyDecisions), { hidden: true });
    const buttons = [
        button(imported ? "Download the redline" : "Download as Word", "download", () => void run(download)),
        button("Upload a reviewed file", "upload", () => choose(review)),
        button("Open your own contract", "import", () => choose(open)),
    ];
    let failed = false;
    clients.forEach(({ container }) => container.on("connected", () => failed && setText(status, "")));

    function choose(action: (file: string) => Promise<string>): void {
        chooser.onchange = () => {
            const file = chooser.files?.[0];
            // So that the same file can be chosen again.
            chooser.value = "";
            if (file) {
                void run(async () => action(await encoded(file)));
            }
        };
        chooser.click();
    }

    async function run(action: () => Promise<string>): Promise<void> {
        buttons.forEach((each) => enable(each, false));
        setText(status, "One moment …");
        failed = false;
        setText(
            status,
            await action().catch((error) => {
                failed = true;
                return `That has failed: ${messageOf(error)}.`;
            }),
        );
        buttons.forEach((each) => enable(each, true));
    }

    function request<Answer>(file?: string, document = clients[0].container.id): Promise<Answer> {
        return post(service.url, "word", { document, file });
    }

    async function download(): Promise<string> {
        // The service exports what it has stored.
        const offline = clients.find(({ link, container }) => link.isCut && container.dirty);
        if (offline) {
            throw new Error(`the file would lack the edits of client ${offline.user.name}. Restore its link first`);
        }
        await Promise.all(
            clients.filter(({ container }) => container.dirty).map(({ container }) => container.synced()),
        );
        const { file } = await request<{ file: string }>();
        element("a", {
            href: `data:${MEDIA_TYPE};base64,${file}`,
            download: imported ? "Redline.docx" : "Flood plan.docx",
        }).click();
        return `${imported ? "It is your file, with the edits as tracked changes. " : ""}Edit the file in Word or LibreOffice and upload it. You can keep typing here.`;
    }

    async function review(file: string): Promise<string> {
        const answer = await request<Merged>(file);
        const { comments, conflicts, omissions } = answer;
        decisions = answer.decisions;
        const accepted = decisions.filter((each) => each.accepted).length;
        apply.hidden = pending(true).length + pending(false).length === 0;
        return (
            `The file has added ${counted(answer.suggestions, "suggestion")} and ${counted(comments, "comment")}` +
            (conflicts > 0 ? `, with ${counted(conflicts, "conflict")}.` : ".") +
            (decisions.length > 0
                ? ` The reviewer has accepted ${counted(accepted, "change")} and declined ${decisions.length - accepted}.`
                : "") +
            leftOut(omissions.filter((kind) => kind !== "decision"))
        );
    }

    async function open(file: string): Promise<string> {
        await options.replace(async (document) => {
            const { omissions } = await request<{ omissions: string[] }>(file, document);
            return (
                "The contract has a new address, so other visitors stay in the previous document until you invite them again. " +
                `Add a clause with Enter: numbers and references follow.${omissions.length > 0 ? ` Only the file has: ${omissions.join(", ")}.` : ""}`
            );
        });
        return "";
    }

    function pending(accepted: boolean): string[] {
        return decisions.flatMap((each) =>
            each.accepted === accepted && each.suggestion && suggestions.range(each.suggestion)
                ? [each.suggestion]
                : [],
        );
    }

    function applyDecisions(): void {
        for (const accepted of [true, false]) {
            suggestions[accepted ? "accept" : "decline"](pending(accepted));
        }
        buttons[0].focus();
        apply.hidden = true;
    }

    return element("div", { class: "word" }, ...buttons, apply, chooser, status);
}

async function encoded(file: File): Promise<string> {
    if (file.size > MAX_BYTES) {
        throw new Error(`the file has ${file.size} bytes, and the limit of this demo is ${MAX_BYTES}`);
    }
    return btoa(Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte)).join(""));
}

const leftOut = (kinds: readonly string[]) => (kinds.length > 0 ? ` Left out: ${kinds.join(", ")}.` : "");

function counted(count: number, noun: string): string {
    return `${count} ${noun}${count === 1 ? "" : "s"}`;
}
