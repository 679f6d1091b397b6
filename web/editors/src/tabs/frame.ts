// What the tabs have in common. It has the markup of the first tab, so that rig.css applies.
import type { ContainerSchema } from "thalweg/full";
import type { Piece } from "../../../../integrations/js/stores/pieces.js";
import { watchPage, workOf } from "../../../../integrations/js/stores/work.js";
import { reconnect, type Client } from "./clients.js";
import { button, element, setText } from "./dom.js";
import { setUnsaved, unsavedBeside, watchUnsaved } from "./unsaved.js";

/** The work that a client holds beside its pending edits. */
const HELD: Partial<Record<Piece["kind"], string>> = {
    values: "a value in its form",
    comment: "an unsent comment",
    returned: "returned work",
    upload: "an upload",
    file: "a failed image",
};

/** What a tab shows in one client. */
export interface Content {
    readonly elements: readonly HTMLElement[];
    /** Shows the current state of the document. */
    update?(): void;
    /** Returns a text that is equal in clients with equal documents. */
    state(): string;
}

/** A tab, which is ready to be added to the page. */
export interface Tab {
    readonly element: HTMLElement;
    /** Is called whenever the visitor selects it. */
    shown(name: string): void;
}

export interface FrameOptions<S extends ContainerSchema> {
    /** The name by which the stamps of other tabs call this one. */
    readonly title: string;
    readonly clients: readonly Client<S>[];
    readonly contents: readonly Content[];
    /** The slider of the first tab, which has the latency of all tabs. */
    readonly latency: HTMLInputElement;
    /** The button that demonstrates the tab. */
    readonly action: HTMLButtonElement;
    /** The element between the clients. */
    readonly middle: HTMLElement;
}

/** Two clients with their links, the latency, and the status. */
export class Frame<S extends ContainerSchema> {
    readonly element: HTMLElement;
    readonly #options: FrameOptions<S>;
    readonly #explanation = element("p", { class: "rule" });
    readonly #slider: HTMLInputElement;
    readonly #millis = element("output");
    readonly #title = element("b");
    readonly #detail = element("span");
    readonly #updates: (() => void)[] = [];
    #due = false;

    constructor(options: FrameOptions<S>) {
        this.#options = options;
        const { clients, contents, latency, action, middle } = options;
        this.#slider = latency.cloneNode() as HTMLInputElement;
        this.#slider.oninput = () => {
            latency.value = this.#slider.value;
            latency.dispatchEvent(new Event("input"));
            this.update();
        };
        action.classList.add("race");
        const [a, b] = clients.map((client, side) => this.#client(client, contents[side]));
        this.element = element(
            "div",
            { class: "rig tab", "data-clients": "2", "data-state": "loading" },
            this.#explanation,
            element("div", { class: "strip" }, action),
            element(
                "div",
                { class: "controls" },
                element("label", {}, element("span", {}, "Latency"), this.#slider, this.#millis),
            ),
            element(
                "div",
                { class: "stamp-line" },
                element("span", { class: "stamp", role: "status" }, this.#title, this.#detail),
            ),
            element("div", { class: "columns" }, a, b, middle),
        );
        for (const { container } of clients) {
            container.on("*", () => this.#updateSoon());
        }
        watchPage(() => this.#updateSoon());
        for (const type of ["input", "keyup", "focusout"]) {
            this.element.addEventListener(type, () => this.#updateSoon());
        }
    }

    /** Prepares the frame for being shown as a tab. */
    show(name: string, explanation: string): void {
        this.element.dataset.shown = name;
        setText(this.#explanation, explanation);
        watchUnsaved(this.#options.title, () => this.#updateSoon());
        this.update();
    }

    update(): void {
        const { title: tab, clients, latency } = this.#options;
        this.#slider.value = latency.value;
        setText(this.#millis, `${latency.value} ms`);
        this.#updates.forEach((update) => update());
        const own = this.#status();
        const others = unsavedBeside(tab);
        const [state, title, detail] = own
            ? [own[0], own[1], others ? `${own[2]}; more in ${others}` : own[2]]
            : others
              ? ["revising", "Not saved", `work waits in ${others}`]
              : ["converged", "Converged", "replicas identical, nothing pending"];
        this.element.dataset.state = state;
        setText(this.#title, title);
        setText(this.#detail, ` — ${detail}`);
        // A frame that is being opened, or that another document has replaced, does not speak for the tab.
        if (this.element.isConnected) {
            setUnsaved(
                tab,
                clients.some(({ container }) => container.dirty || workOf(container).unsaved),
            );
        }
    }

    /* Returns why these two clients have not converged, if they have not. */
    #status(): [state: string, title: string, detail: string] | undefined {
        const { clients, contents } = this.#options;
        const cut = clients.filter(({ link }) => link.isCut).map(({ letter }) => letter);
        const held = clients
            .flatMap(({ letter, container }) =>
                workOf(container)
                    .pieces.flatMap(({ kind }) => (HELD[kind] ? `${letter} has ${HELD[kind]}` : []))
                    .slice(0, 1),
            )
            .join(", ");
        return cut.length > 0
            ? ["cut", "Link cut", cut.join(" and ")]
            : clients.some(({ container }) => container.disposed)
              ? ["cut", "Closed", "reload the page"]
              : clients.some(({ container }) => container.connectionState !== "connected")
                ? ["revising", "Connecting", "edits are kept"]
                : clients.some(({ container }) => container.dirty) || contents[0].state() !== contents[1].state()
                  ? ["revising", "Revising", "edits in flight"]
                  : held
                    ? ["revising", "Not saved", held]
                    : undefined;
    }

    /* Events come in bursts, and in the middle of edits. */
    #updateSoon(): void {
        if (!this.#due) {
            this.#due = true;
            setTimeout(() => {
                this.#due = false;
                this.update();
            });
        }
    }

    #client(client: Client<S>, content: Content): HTMLElement {
        const {
            letter,
            user: { name },
            link,
            container,
        } = client;
        const people = Object.assign(element("thalweg-people"), { container });
        const status = Object.assign(element("thalweg-status"), { container });
        const toggle = button("", "link", () => {
            if (link.isCut) {
                reconnect(client);
            } else {
                link.cut();
                // Otherwise the client would reconnect.
                container.disconnect();
            }
            this.update();
        });
        const section = element(
            "section",
            { class: "client", "data-client": letter.toLowerCase(), "aria-label": `Client ${name}` },
            element("div", { class: "client-head" }, element("h3", {}, `Client ${name}`), people, status),
            element("div", { class: "client-foot" }, toggle),
            ...content.elements,
        );
        this.#updates.push(() => {
            const count = container.dirty ? container.unsentEdits.length : 0;
            section.dataset.pending = String(count);
            section.dataset.connection = link.isCut
                ? "disconnected"
                : container.connectionState === "connected"
                  ? "connected"
                  : "connecting";
            setText(toggle, link.isCut ? "Restore link" : "Cut link");
            toggle.ariaLabel = `${toggle.textContent} of client ${name}`;
            content.update?.();
        });
        return section;
    }
}
