// Offers the decisions of the customer's last answer until they are applied or dismissed, also after a reload.

import type { Suggestions } from "thalweg/suggestions";
import { byId } from "./common";

/** The ids of our suggestions. */
export interface Decisions {
    accepted: string[];
    declined: string[];
}

const NONE: Decisions = { accepted: [], declined: [] };

/** Returns a function that takes the decisions of a new answer. */
export function offerDecisions(id: string, suggestions: Suggestions): (decisions: Decisions) => void {
    const key = `decisions:${id}`;

    function pending(): Decisions {
        const { accepted, declined } = (JSON.parse(localStorage.getItem(key) ?? "null") as Decisions | null) ?? NONE;
        const isPending = (suggestion: string) => suggestions.range(suggestion) !== undefined;
        return { accepted: accepted.filter(isPending), declined: declined.filter(isPending) };
    }

    function show(): void {
        const { accepted, declined } = pending();
        byId("decisions").hidden = accepted.length + declined.length === 0;
        byId("decided").textContent =
            `The customer has accepted ${accepted.length} and declined ${declined.length} of your pending suggestions.`;
    }

    function keep({ accepted, declined }: Decisions): void {
        if (accepted.length + declined.length > 0) {
            localStorage.setItem(key, JSON.stringify({ accepted, declined }));
        } else {
            localStorage.removeItem(key);
        }
        show();
    }

    byId("apply").addEventListener("click", () => {
        const { accepted, declined } = pending();
        suggestions.accept(accepted);
        suggestions.decline(declined);
        keep(NONE);
    });
    byId("insist").addEventListener("click", () => keep(NONE));
    suggestions.on("changed", show);
    show();
    return keep;
}

/** Throws while decisions wait, because the next file would repeat what the customer has declined. */
export function requireNoDecisions(): void {
    if (!byId("decisions").hidden) {
        throw new Error("First apply the customer's decisions, or keep your suggestions.");
    }
}
