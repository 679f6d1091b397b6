import { colorOf } from "../internal/colors.js";
import { h } from "./dom.js";
import type { CommonProperties, Person } from "./types.js";

/** Creates a circle with the picture or the initials of a user. Screen readers skip it, so the name must be beside it. */
export function avatar(user: Person, avatarOf?: CommonProperties["avatarOf"], color = colorOf(user.name)): HTMLElement {
    const [first = "?", ...others] = user.name.split(/\s+/).flatMap((word) => /[\p{L}\p{N}]/u.exec(word)?.[0] ?? []);
    const element = h("span", "avatar", { "aria-hidden": "true" }, (first + (others.at(-1) ?? "")).toUpperCase());
    element.style.backgroundColor = color;
    const src = avatarOf?.(user);
    if (src) {
        const image = element.appendChild(h("img", "", { loading: "lazy", src, alt: "", width: "28", height: "28" }));
        image.addEventListener("error", () => image.remove());
    }
    return element;
}
