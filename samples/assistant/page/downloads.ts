// Shows what a Word file has and lacks before it leaves.

import { fileLink, h, leftOut, listOf, report, run, titleOf, type Omission } from "./common";

interface Change {
    kind: string;
    clause: string;
    author: string;
    side: string;
    before: string;
    after: string;
}
interface Preview {
    changes: Change[];
    omissions: Omission[];
}
type Post = <Result>(path: string, fields?: Record<string, string | Blob>) => Promise<Result>;

const quote = (words: string) => `“${words.replaceAll(/\n+/g, "¶")}”`;
const isSame = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other);

function describe({ kind, clause, author, side, before, after }: Change, customer: string): string {
    // Only the application knows that a user who suggests in the page belongs to the other side.
    const owner = author === customer ? "theirs" : side;
    const action =
        kind === "format"
            ? `formats ${before ? quote(before) : "it"}`
            : !before
              ? `inserts ${quote(after)}`
              : !after
                ? `deletes ${quote(before)}`
                : `replaces ${quote(before)} with ${quote(after)}`;
    return `${clause}: ${author} ${action}${owner === "unknown" ? "" : ` (${owner})`}${kind === "untracked" ? ", without tracking" : ""}`;
}

/** Lists the open changes, with buttons for the redline and for the file for signing. */
export async function prepareDownload(id: string, post: Post, notice = ""): Promise<void> {
    const preview = await post<Preview>("previews");
    const { changes } = preview;

    async function download(path: string, name: string): Promise<void> {
        const confirmed = new Blob([JSON.stringify(changes)], { type: "application/json" });
        const { file, omissions } = await post<{ file: string; omissions: Omission[] }>(path, { confirmed });
        if (!isSame(await post("previews"), preview)) {
            return prepareDownload(id, post, "The text has changed meanwhile. ");
        }
        const link = fileLink(file, `${titleOf(id)} (${name})`, "Download anyway");
        const unseen = omissions.filter((each) => !preview.omissions.some((seen) => isSame(seen, each)));
        if (unseen.length > 0) {
            return report(leftOut(unseen), link);
        }
        link.click();
        report(`Downloaded: ${link.download}`);
    }

    const redline = h("button", { className: "primary" }, "Download redline");
    const clean = h(
        "button",
        {},
        changes.length > 0 ? "Download for signing, with these changes accepted" : "Download for signing",
    );
    redline.addEventListener("click", () => run(redline, () => download("redlines", "redline")));
    clean.addEventListener("click", () => run(clean, () => download("clean-copies", "for signing")));
    report(
        h(
            "p",
            {},
            `${notice}The redline has ${changes.length > 0 ? "these" : "no"} open changes, and the comments for everyone.`,
        ),
        listOf(
            "Open changes",
            changes.map((each) => describe(each, id.split(":")[0]!)),
            true,
        ),
        leftOut(preview.omissions),
        redline,
        " ",
        clean,
    );
}
