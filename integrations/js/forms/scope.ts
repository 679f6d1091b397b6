import { invalidArgument } from "../internal/errors.js";
import { partOf } from "../internal/owners.js";
import { wording } from "../internal/wording.js";
import type { Container } from "../thalweg.js";
import { BLOCKED, FAILED, INCOMPLETE } from "./model/problems.js";
import { IncompleteObject, type Source } from "./model/sources.js";
import type { FormOptions, Problem } from "./options.js";
import { pageOf, type Page } from "./page.js";

export function checkOptions(options: Pick<FormOptions, "container" | "part">): void {
    if (typeof options?.container?.canEdit !== "function") {
        throw invalidArgument(`container must be a Container, was ${String(options?.container)}`);
    }
    if (options.part !== undefined && !Object.hasOwn(options.container.initialObjects, options.part)) {
        throw invalidArgument(`part must be an initial object of the option container, was ${options.part}`);
    }
}

/** The value that a form or a single field edits, and the rights to do so. */
export abstract class Scope {
    readonly container: Container;
    readonly part: string | undefined;
    readonly page: Page;
    /** Whether the value is an element of an array, or inside one. A removed node cannot tell that any more. */
    readonly isInRow: boolean;
    /* The latest answers of the option `editable`, and whether one has changed since `checkEditable`. */
    readonly #answers = new Map<string, boolean>();
    #answerChanged = false;

    /**
     * @param options its functions are read anew for each call
     * @param outer the scope of the list, if the value is one of its rows
     */
    constructor(
        readonly source: Source,
        readonly options: Omit<FormOptions, "value">,
        outer?: Scope,
    ) {
        this.container = outer?.container ?? options.container;
        this.part = outer ? outer.part : (options.part ?? partOf(this.container.initialObjects, source.value));
        this.page = pageOf(this.container);
        this.isInRow = outer !== undefined || source.path(false).some((key) => /^\d+$/.test(key));
    }

    /** Shows the present values and rights. */
    abstract refresh(): void;

    /** The same, also inside rows. */
    refreshAll(): void {
        this.refresh();
    }

    /** Asks the option `editable` again, and refreshes only if an answer differs. */
    checkEditable(): void {
        if (!this.container.disposed) {
            this.#answers.forEach((_, name) => this.#isEditable(name));
        }
        if (this.#answerChanged) {
            this.#answerChanged = false;
            this.refreshAll();
        }
    }

    #isEditable(name: string): boolean {
        const answer = this.options.editable?.(name, this.source.value) !== false;
        this.#answerChanged ||= this.#answers.get(name) === !answer;
        this.#answers.set(name, answer);
        return answer;
    }

    protected writable(): boolean {
        const { container, part } = this;
        return !container.disposed && !container.readOnly && (part === undefined || container.canEdit(part));
    }

    allows(name: string): boolean {
        return this.writable() && this.#isEditable(name);
    }

    /** Runs an edit of a field or a list, and returns why it has failed. */
    attempt(name: string, edit: () => void): Problem | undefined {
        if (!this.allows(name)) {
            return BLOCKED;
        }
        try {
            edit();
            return undefined;
        } catch (error) {
            if (error instanceof IncompleteObject) {
                return INCOMPLETE;
            }
            if (!this.source.removed()) {
                console.error(
                    `Thalweg could not save "${name}": ${error instanceof Error ? error.message : String(error)}`,
                );
            }
            return FAILED;
        }
    }

    /** @param element has the language */
    describe(problem: Problem, element = (this as { root?: Element }).root): string {
        return this.options.describe?.(problem) || wording.translate?.(problem, element) || problem.reason;
    }
}
