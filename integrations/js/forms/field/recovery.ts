// Brings a value back to its controls: after a rejection, from an earlier page, or from the previous binding of its field.

import { isActive } from "../../internal/focus.js";
import { sameJson } from "../../internal/json.js";
import type { Kept } from "../../stores/kept.js";
import { keysIn } from "../browser/unreadable.js";
import { competes, heldFor, isRefused } from "../model/entry.js";
import type { Sent } from "../model/events.js";
import { BLOCKED, CHANGED, UNFINISHED } from "../model/problems.js";
import { withValue } from "../model/sources.js";
import { textFor, type Control } from "../model/values.js";
import type { Problem } from "../options.js";
import type { Interrupted } from "../saving/unsaved.js";
import { Field } from "./field.js";

/** The latest rejection of a field. */
interface Rejection {
    /** The problem that the field had afterwards. */
    readonly shown: Problem | undefined;
    /** The text that has last returned to the controls, with its reason. */
    readonly returned: { readonly problem: Problem; readonly text: string } | undefined;
}

/** A field whose value outlives its edit and its binding. All fields with controls extend it. */
export abstract class RecoveringField extends Field {
    #rejection: Rejection | undefined;

    override get refused(): boolean {
        return isRefused(this.state) && !this.isOverwritten;
    }

    /** Whether a script has replaced a rejected text. */
    protected get isOverwritten(): boolean {
        const returned = this.#rejection?.returned;
        return returned !== undefined && heldFor(this.state) === returned.problem && this.text !== returned.text;
    }

    override get showsRejection(): boolean {
        return this.problem !== undefined && this.problem === this.#rejection?.shown;
    }

    override reject(problem: Problem | undefined, takenBack: boolean): void {
        this.refresh();
        const { latest, retriedAfter } = this.scope.page.pending.of("field", this) ?? {};
        // A choice that was held before the form has sent it again is held again.
        const sent = takenBack && latest ? { ...latest, chosen: latest.chosen && !retriedAfter } : undefined;
        let returned = this.#rejection?.returned;
        if (takenBack) {
            returned = problem && sent?.text !== undefined && !this.typed ? { problem, text: sent.text } : undefined;
            // Each tick and each key is an edit of its own, so the next rejection can be about this field, too.
            if ((sent?.text !== undefined && !Array.isArray(sent.value)) || !this.scope.container.dirty) {
                this.scope.page.pending.set(this, undefined);
            }
        }
        this.handle({ type: "rejected", problem, sent });
        this.#rejection = { shown: this.problem, returned };
    }

    /* The keys of a text that the browser does not reveal. No script can put them back into a control. */
    get #keys(): string {
        return this.typed && this.text === "" ? keysIn(this.element) : "";
    }

    override kept(): Kept {
        return this.#keys ? this.detached(this.#keys) : this.#keptText();
    }

    #keptText(): Kept {
        const { own } = this.state;
        const value = this.detached(own ?? this.text);
        // In the next control, nothing but its question would tell that the value hides that of another user.
        const asks = this.question === CHANGED;
        const hides = competes(this.state) && !asks;
        if (this.scope.source.removed() || (hides && own !== undefined)) {
            return value;
        }
        return {
            ...(asks ? this.detached(this.text) : value),
            key: this.key(),
            context: hides ? undefined : this.context(),
            competes: asks || undefined,
        };
    }

    override recall(sent: Omit<Sent, "text" | "chosen">, isAlone = true): boolean {
        const slot = this.slot()!;
        const text = this.string
            ? undefined
            : textFor(
                  this.controls.filter((each): each is Control => "validity" in each),
                  withValue(slot, sent.value),
              );
        if (slot.fixed || this.group?.isHidden || !this.canShow(text ?? "")) {
            return false;
        }
        // The device has kept the text of that value, too.
        if (this.problem === UNFINISHED && sameJson(this.entered()?.value, sent.value)) {
            this.discard();
        }
        this.scope.page.pending.editOf(this).recall({ ...sent, text, chosen: this.chosen && isAlone });
        return true;
    }

    override resume({ text, problem, element, unreadable, seen = this.state.seen }: Interrupted): boolean {
        const control = unreadable?.control;
        const lacksText = control && !(control.isConnected && (this.controls[0] ?? control) === control);
        if (this.typed || this.string !== undefined || lacksText) {
            return false;
        }
        this.text = text;
        this.handle({ type: "restore", problem, seen });
        if (problem && this.compare() === "equal") {
            this.discard();
        } else if (element) {
            this.continueIn(this.successorOf(element));
        }
        return true;
    }

    override close(): void {
        const { scope } = this;
        scope.page.checkRow(this);
        this.claimEqual();
        const { enabled, seen } = this.state;
        const slot = this.slot();
        const parsed = this.typed && slot ? this.parse(slot) : undefined;
        if (this.typed && (parsed || !slot)) {
            const element = this.focused || !enabled || isActive(this.element) ? this.element : undefined;
            const held = heldFor(this.state);
            const problem = held === BLOCKED ? undefined : held;
            const cause = slot && !scope.source.removed() ? "reasonFormEnded" : undefined;
            const unreadable = this.#keys ? { control: this.element!, value: this.kept() } : undefined;
            scope.page.unsaved.interrupt(
                { ...this.#keptText(), cause, problem, element, seen, unreadable, dialog: this.findDialog() },
                () => this.clearUnreadable(),
            );
        }
        super.close();
    }
}
