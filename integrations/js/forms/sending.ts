// Tells the user that a request would overtake their edits, and lets them send it anyway.

import { randomId } from "../internal/hash.js";
import { button, createDialog } from "./marks.js";
import type { Problem } from "./options.js";
import { CANCEL, LEAVE_ANYWAY, LEAVE_FAILED, LEAVE_WAITING, SEND_ANYWAY, SEND_FAILED, SEND_WAITING, wording } from "./problems.js";

export interface SendingQuestion {
    /**
     * @param failed whether a change will not be saved, however long the user waits
     * @param isLink whether the user is following a link
     */
    show(failed: boolean, isLink: boolean): void;
    close(): void;
}

/**
 * Returns the question, which is a modal dialog.
 *
 * @param describe returns the page's own text
 */
export function askToSend(describe: (problem: Problem) => string | undefined, answer: (send: boolean) => void): SendingQuestion {
    const textOf = (problem: Problem) => describe(problem) || wording.translate?.(problem, undefined) || problem.reason;
    const message = Object.assign(document.createElement("p"), { id: `thalweg-${randomId()}` });
    const dialog = createDialog("thalweg-unsaved", message);
    message.setAttribute("aria-live", "polite");
    const anyway = button("", () => answer(true));
    // The first button gets the focus, so a further Enter sends nothing.
    dialog.append(button(textOf(CANCEL), () => answer(false)), " ", anyway);
    dialog.addEventListener("close", () => answer(false));
    return {
        show(failed, isLink) {
            message.textContent = textOf(isLink ? failed ? LEAVE_FAILED : LEAVE_WAITING : failed ? SEND_FAILED : SEND_WAITING);
            anyway.textContent = textOf(isLink ? LEAVE_ANYWAY : SEND_ANYWAY);
            if (!dialog.isConnected) {
                dialog.open = false;
                document.body.append(dialog);
                // jsdom lacks the methods of dialogs.
                dialog.showModal?.();
            }
        },
        close() {
            dialog.close?.();
            dialog.remove();
        },
    };
}
