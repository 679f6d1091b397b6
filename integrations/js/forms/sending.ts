// Tells the user that a request would overtake their edits, and lets them send it anyway.

import { randomId } from "../internal/hash.js";
import { button, createDialog } from "./marks.js";
import type { Problem } from "./options.js";
import { CANCEL, SEND_ANYWAY, SEND_FAILED, SEND_WAITING, wording } from "./problems.js";

export interface SendingQuestion {
    /** @param failed whether a change will not be saved, however long the user waits */
    show(failed: boolean): void;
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
    // The first button gets the focus, so a further Enter sends nothing.
    dialog.append(button(textOf(CANCEL), () => answer(false)), " ", button(textOf(SEND_ANYWAY), () => answer(true)));
    dialog.addEventListener("close", () => answer(false));
    return {
        show(failed) {
            message.textContent = textOf(failed ? SEND_FAILED : SEND_WAITING);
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
