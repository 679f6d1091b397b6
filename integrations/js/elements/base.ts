// What all elements share: properties, subscriptions and the scheduling of updates.

import { outsideZone } from "../internal/zones.js";
import { same, type Unsubscribe } from "../stores/store.js";
import { languageOf, messagesFor, type Messages } from "./messages/index.js";
import { refreshTimes } from "./time.js";
import type { CommonProperties } from "./types.js";

const REFRESH_MILLIS = 30_000;
/* A server that renders pages imports the module without a DOM. */
const Parent = globalThis.HTMLElement ?? Object;

/** An element in the light DOM. A subclass declares its properties with `declare`, and names them in `properties`. */
export abstract class BaseElement extends Parent {
    static readonly properties: readonly string[] = [];
    /** Each of these attributes sets the property of its name to its string, or to undefined. */
    static readonly observedAttributes: readonly string[] = [];

    declare avatarOf: CommonProperties["avatarOf"];
    readonly #values = new Map<string, unknown>();
    #unsubscribe: Unsubscribe | undefined;
    #timer: ReturnType<typeof setInterval> | undefined;
    #stale = true;
    #scheduled = false;

    /** Registers an element, unless there is no DOM or another copy of the module has done so. */
    static define(name: string, type: (new () => BaseElement) & { readonly properties: readonly string[] }): void {
        if (globalThis.customElements && !customElements.get(name)) {
            for (const property of ["avatarOf", ...type.properties]) {
                Object.defineProperty(type.prototype, property, {
                    get(this: BaseElement) {
                        return this.#values.get(property);
                    },
                    set(this: BaseElement, value: unknown) {
                        this.#set(property, value ?? undefined);
                    },
                });
            }
            customElements.define(name, type);
        }
    }

    constructor() {
        super();
        // A property that was set before the definition hides the accessor.
        for (const name of ["avatarOf", ...new.target.properties] as (keyof this & string)[]) {
            if (Object.hasOwn(this, name)) {
                this.#values.set(name, this[name] ?? undefined);
                delete this[name];
            }
        }
    }

    /** Starts listening. It is called in the page only, and again after a property has got another object. */
    protected abstract subscribe(): Unsubscribe | undefined;

    /** Changes the state before each rendering, which then only reads it. */
    protected prepare?(): void;

    /** Brings the children up to date. */
    protected abstract render(): void;

    /** The language of the nearest `lang` attribute, as a tag that `Intl` accepts. */
    get language(): string {
        return languageOf(this);
    }

    get texts(): Messages {
        return messagesFor(this.language);
    }

    /** Renders in a microtask, once for any number of calls. */
    readonly update = (): void => {
        if (!this.#scheduled) {
            this.#scheduled = true;
            queueMicrotask(() =>
                outsideZone(() => {
                    this.#scheduled = false;
                    if (this.isConnected) {
                        if (this.#stale) {
                            this.#stop();
                            this.#unsubscribe = this.subscribe();
                            this.#stale = false;
                            this.#timer = setInterval(() => refreshTimes(this, this.language), REFRESH_MILLIS);
                        }
                        this.prepare?.();
                        this.render();
                    }
                }),
            );
        }
    };

    /** Subscribes anew, and renders. */
    protected resubscribe(): void {
        this.#stale = true;
        this.update();
    }

    /** Dispatches an event that bubbles. */
    protected emit(type: string, detail: unknown): void {
        this.dispatchEvent(new CustomEvent(type, { detail, bubbles: true, composed: true }));
    }

    connectedCallback(): void {
        this.update();
    }

    disconnectedCallback(): void {
        this.#stop();
    }

    attributeChangedCallback(name: string, _old: string | null, value: string | null): void {
        this.#set(name, value ?? undefined);
    }

    #set(name: string, value: unknown): void {
        const old = this.#values.get(name);
        // Frameworks pass new arrays and functions each time that they render.
        if (!same(old, value)) {
            this.#values.set(name, value);
            this.#stale ||= typeof old === "object" || typeof value === "object";
            this.update();
        }
    }

    #stop(): void {
        clearInterval(this.#timer);
        this.#unsubscribe?.();
        this.#unsubscribe = undefined;
        this.#stale = true;
    }
}
