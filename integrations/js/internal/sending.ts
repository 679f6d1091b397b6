// Tells the user that a request would overtake their edits, and lets them send it anyway.

import type { Problem } from "../forms/options.js";
import { create } from "./create.js";
import { button, createDialog } from "./dialogs.js";
import { elementId } from "./hash.js";
import { formProblem, wording } from "./wording.js";

const SEND_WAITING = formProblem("send-waiting", "formSendWaiting");
export const SEND_FAILED = formProblem("send-failed", "formSendFailed");
const SEND_ANYWAY = formProblem("send", "formSendAnyway");
const LEAVE_WAITING = formProblem("leave-waiting", "formLeaveWaiting");
const LEAVE_FAILED = formProblem("leave-failed", "formLeaveFailed");
const LEAVE_ANYWAY = formProblem("leave", "formLeaveAnyway");
const CANCEL = formProblem("cancel", "formCancel");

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
export function askToSend(
    describe: (problem: Problem) => string | undefined,
    answer: (send: boolean) => void,
): SendingQuestion {
    const textOf = (problem: Problem) => describe(problem) || wording.translate?.(problem, undefined) || problem.reason;
    const message = create("p", { id: elementId() });
    const dialog = createDialog("thalweg-unsaved", message);
    message.setAttribute("aria-live", "polite");
    const anyway = button("", () => answer(true));
    // The first button gets the focus, so a further Enter sends nothing.
    dialog.append(
        button(textOf(CANCEL), () => answer(false)),
        " ",
        anyway,
    );
    dialog.addEventListener("close", () => answer(false));
    return {
        show(failed, isLink) {
            message.textContent = textOf(
                isLink ? (failed ? LEAVE_FAILED : LEAVE_WAITING) : failed ? SEND_FAILED : SEND_WAITING,
            );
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
