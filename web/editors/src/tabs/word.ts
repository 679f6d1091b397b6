// The buttons that download the document as a Word file, and merge a reviewed one. See DemoWordFiles.java.
import type { ContainerSchema } from "thalweg/full";
import { post, type Client, type Service } from "./clients.js";
import { button, element, enable, messageOf, setText } from "./dom.js";

const MAX_BYTES = 500_000;
const MEDIA_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

export function wordControls<S extends ContainerSchema>(service: Service, { container, link }: Client<S>): HTMLElement {
    const status = element("p", { class: "note", role: "status" });
    const chooser = element("input", { type: "file", accept: ".docx", hidden: "" });
    const buttons = [
        button("Download as Word", "download", () => void run(download)),
        button("Upload a reviewed file", "upload", () => chooser.click()),
    ];
    chooser.onchange = () => {
        const file = chooser.files?.[0];
        // So that the same file can be chosen again.
        chooser.value = "";
        if (file) {
            void run(() => upload(file));
        }
    };

    async function run(action: () => Promise<string>): Promise<void> {
        buttons.forEach((each) => enable(each, false));
        setText(status, "One moment …");
        setText(status, await action().catch((error) => `That has failed: ${messageOf(error)}.`));
        buttons.forEach((each) => enable(each, true));
    }

    async function request(file?: string) {
        const response = await post(service.url, "word", { document: container.id, file });
        const answer = await response.json();
        if (!response.ok) {
            throw new Error(answer.message);
        }
        return answer;
    }

    async function download(): Promise<string> {
        // The service exports what it has stored.
        if (!link.isCut) {
            await container.synced();
        }
        const { file } = await request();
        element("a", { href: `data:${MEDIA_TYPE};base64,${file}`, download: "Flood plan.docx" }).click();
        return "Edit the file in Word or LibreOffice and upload it. You can keep typing here.";
    }

    async function upload(file: File): Promise<string> {
        if (file.size > MAX_BYTES) {
            throw new Error(`the file has ${file.size} bytes, and the limit of this demo is ${MAX_BYTES}`);
        }
        const bytes = new Uint8Array(await file.arrayBuffer());
        const { suggestions, comments, conflicts, omissions } = await request(btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join("")));
        return `The file has added ${counted(suggestions, "suggestion")} and ${counted(comments, "comment")}`
            + (conflicts > 0 ? `, with ${counted(conflicts, "conflict")}.` : ".")
            + (omissions.length > 0 ? ` Left out: ${omissions.join(", ")}.` : "");
    }

    return element("div", { class: "word" }, ...buttons, chooser, status);
}

function counted(count: number, noun: string): string {
    return `${count} ${noun}${count === 1 ? "" : "s"}`;
}
