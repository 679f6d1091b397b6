// Shows the unsent comments that an earlier page has left, although this release of the application has no comments.

import { KeptValues, type Kept } from "../stores/kept.js";
import { workOf } from "../stores/work.js";
import type { Container } from "../thalweg.js";

const ALL = "comments/";
/* Their threads are no longer known, so a later release with comments also lists them in the status. */
const WITHOUT_THREAD = "comments/none/";

const followed = new WeakSet<Container>();

export function listUnsentComments(container: Container, hasComments: boolean): void {
    if (followed.has(container) || container.disposed) {
        return;
    }
    followed.add(container);
    const work = workOf(container);
    const source = new KeptValues(container, hasComments ? WITHOUT_THREAD : ALL);
    const device = new KeptValues(container, WITHOUT_THREAD);
    const comments = new Set<Kept>();
    const write = () => {
        device.setShown(comments.size > 0 && !container.disposed);
        return device.write([...comments]);
    };
    const receive = (comment: Kept) => {
        const discard = () => {
            comments.delete(comment);
            write();
            work.set(comment, undefined);
        };
        comments.add(comment);
        work.set(comment, {
            kind: "comment",
            text: comment.text,
            stored: write() && work.hasStore,
            discard,
            lacksThread: true,
        });
    };
    let taken = false;
    // The keys name the user, who is known once the document has connected.
    const take = () => (taken ||= source.take(() => (container.disposed ? undefined : [device]), receive));
    container.on("connected", take);
    container.on("closed", () => device.setShown(false));
    take();
}
