import { assignedColors, MAX_NAME_LENGTH, ownColorOf } from "../internal/colors.js";
import { hash } from "../internal/hash.js";
import { h, icon } from "./dom.js";
import type { CommonProperties, Person } from "./types.js";

const ROBOT = "M3 5h10v8H3zM8 5V2M6 8v1.5M10 8v1.5M1 8v2M15 8v2";

/** An agent has the id of its user, so only its name tells them apart. */
export const isAgent = ({ name }: Person): boolean => name.startsWith("Assistant for ");

/* While a user has another colour than their own, this variable has it. So no avatar needs an update, wherever it is. */
const variableOf = (name: string) => `--thalweg-user-${hash(name.slice(0, MAX_NAME_LENGTH))}`;
let variables: readonly string[] = [];

/** Gives all avatars the present result of `colorOf`. */
export function updateAvatars(): void {
    const style = globalThis.document?.documentElement.style;
    variables.forEach((variable) => style?.removeProperty(variable));
    variables = [...assignedColors().keys()].map(variableOf);
    assignedColors().forEach((color, name) => style?.setProperty(variableOf(name), color));
}

/** Creates a circle with the picture or the initials of a user, or with a robot for an agent. Screen readers skip it, so the name must be beside it. */
export function avatar(
    user: Person,
    avatarOf?: CommonProperties["avatarOf"],
    color = `var(${variableOf(user.name)}, ${ownColorOf(user.name)})`,
): HTMLElement {
    const [first = "?", ...others] = user.name.split(/\s+/).flatMap((word) => /[\p{L}\p{N}]/u.exec(word)?.[0] ?? []);
    const element = h(
        "span",
        "avatar",
        { "aria-hidden": "true" },
        isAgent(user) ? icon(ROBOT) : (first + (others.at(-1) ?? "")).toUpperCase(),
    );
    element.style.backgroundColor = color;
    const src = !isAgent(user) && avatarOf?.(user);
    if (src) {
        const image = element.appendChild(h("img", "", { loading: "lazy", src, alt: "", width: "28", height: "28" }));
        image.addEventListener("error", () => image.remove());
    }
    return element;
}
