import { safeColor } from "../internal/safe.js";
import { NAMESPACE, SELECTION, usersOf } from "../internal/users.js";
import { watchPresence } from "../stores/presence.js";
import { all, same, type Unsubscribe } from "../stores/store.js";
import { nameOf } from "./authors.js";
import { avatar } from "./avatar.js";
import { BaseElement } from "./base.js";
import { h, setAttributes, setChildren, setText } from "./dom.js";
import type { PeopleProperties } from "./status/types.js";
import { memberOf } from "./values.js";

const DEFAULT_MAX = 5;

/** The element `thalweg-people`. */
export class PeopleElement extends BaseElement implements PeopleProperties {
    static override readonly properties = ["container", "max"];
    static override readonly observedAttributes = ["max"];

    declare container: PeopleProperties["container"];
    declare max: PeopleProperties["max"];
    readonly #list = h("ul", "faces");
    readonly #count = h("summary", "avatar", { dir: "ltr" });
    readonly #others = h("ul", "card", { tabindex: "0" });
    readonly #more = h("details", "", {}, this.#count, this.#others);
    /* The colours that users have chosen for their cursors, by name. They outlast the cursors. */
    readonly #colors = new Map<string, string | undefined>();
    #shown: unknown;

    protected subscribe(): Unsubscribe | undefined {
        const { container } = this;
        const listening = new AbortController();
        const options = { signal: listening.signal };
        this.ownerDocument.addEventListener(
            "click",
            (event) => (this.#more.open &&= event.composedPath().includes(this.#more)),
            options,
        );
        this.#more.addEventListener(
            "keydown",
            (event) => {
                if (event.key === "Escape" && this.#more.open) {
                    event.preventDefault();
                    this.#more.open = false;
                    this.#count.focus();
                }
            },
            options,
        );
        this.#count.addEventListener(
            "click",
            () => {
                const { left } = this.#count.getBoundingClientRect();
                this.#others.style.inset = left < innerWidth / 2 ? "100% auto auto 0" : "100% 0 auto auto";
            },
            options,
        );
        return all(
            () => listening.abort(),
            container && usersOf(container).watch(),
            container && watchPresence(container, SELECTION, this.update),
            container?.on("connectionStateChanged", this.update),
        );
    }

    protected render(): void {
        const { texts } = this;
        const people = this.#people();
        const max = Number(this.max) >= 0 ? Math.floor(Number(this.max)) : DEFAULT_MAX;
        // Each movement of a cursor leads here.
        const shown = [people, max, this.language];
        if (same(shown, this.#shown)) {
            return;
        }
        this.#shown = shown;
        const items = people.map(({ user, self, picture, color }, index) => {
            const name = nameOf(user, texts);
            const label = self ? texts.peopleSelf(name) : name;
            return h(
                "li",
                "",
                { title: label },
                avatar(user, () => picture, color),
                h("bdi", index < max ? "visually-hidden" : "", {}, label),
            );
        });
        const others = items.splice(max);
        setAttributes(this.#list, { "aria-label": texts.people });
        [this.#count, this.#others].forEach((element) =>
            setAttributes(element, { "aria-label": texts.peopleMore(others.length) }),
        );
        setText(this.#count, `+${others.length}`);
        setChildren(this.#list, items);
        setChildren(this.#others, others);
        setChildren(this, [items.length > 0 && this.#list, others.length > 0 && this.#more]);
    }

    #people() {
        const { container } = this;
        // Without a connection, the audience is outdated.
        if (container?.connectionState !== "connected") {
            return [];
        }
        const myself = container.audience.myself();
        const cursors = container.presence.workspace(NAMESPACE).latest(SELECTION);
        for (const { name, value } of [...cursors.others(), { name: myself?.name ?? "", value: cursors.local }]) {
            if (value !== undefined) {
                this.#colors.set(name, safeColor(memberOf(value, "color")));
            }
        }
        return container.audience
            .members()
            .map(({ id, name }) => ({
                user: { id, name },
                self: id === myself?.id,
                picture: this.avatarOf?.({ id, name }),
                color: this.#colors.get(name),
            }))
            .sort((one, other) => Number(other.self) - Number(one.self));
    }
}
