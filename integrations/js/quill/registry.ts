// What one instance of Quill can show. Quill's classes are taken from the instance, so that it may come from a script tag.

import type Quill from "quill";
import type { Parchment } from "quill";
import { isObject, sameJson } from "../internal/json.js";
import type { Policy } from "../internal/safe.js";
import type { Attributes, JsonValue } from "../thalweg-local.js";
import { BREAK, PLACEHOLDER, type Registry } from "./formats.js";

const LINE_BLOTS = new Set(["header", "list", "blockquote", "code-block"]);

/** The static methods of a blot that describe its element. */
interface BlotClass {
    readonly blotName: string;
    readonly prototype: unknown;
    create(value: JsonValue): HTMLElement;
    formats(element: HTMLElement, scroll: unknown): JsonValue | undefined;
    value(element: HTMLElement): JsonValue | undefined;
}

/* The formats of an application may throw on values that other users have stored. */
function attempt<Result>(probe: () => Result): Result | undefined {
    try {
        return probe();
    } catch {
        return undefined;
    }
}

function labelOf(marker: Attributes): string {
    const text = (...names: string[]) =>
        names.map((name) => marker[name]).find((value) => typeof value === "string" && value) as string | undefined;
    return marker.$embed === "mention"
        ? `${text("$.mentionSuggestionChar") ?? "@"}${text("$.label", "$.id") ?? ""}`
        : `[${text("$.alt", "$block", "$embed") ?? "?"}]`;
}

function registerPlaceholder(quill: Quill): void {
    const Embed = (quill.constructor as typeof Quill).import("blots/embed") as typeof Parchment.EmbedBlot;
    quill.scroll.registry.register(
        class extends Embed {
            static override blotName = PLACEHOLDER;
            static override className = "thalweg-embed";
            static override tagName = "SPAN";

            static override create(value: unknown): Node {
                const element = super.create() as HTMLElement;
                const marker = isObject(value) ? value : {};
                element.dataset.value = JSON.stringify(marker);
                if (sameJson(marker, BREAK)) {
                    element.append(document.createElement("br"));
                } else if (marker.$block === "horizontalRule") {
                    const rule = element.appendChild(document.createElement("span"));
                    rule.setAttribute("role", "separator");
                    rule.style.cssText = "display:inline-block;width:99%;vertical-align:middle;border-top:1px solid";
                } else {
                    // Pasting would take a style of the outer element for a format.
                    const label = element.appendChild(document.createElement("span"));
                    label.textContent = labelOf(marker);
                    label.style.cssText = "border-radius:3px;background:#8883";
                }
                return element;
            }

            static override value(element: Node): unknown {
                return attempt(() => JSON.parse((element as HTMLElement).dataset.value ?? "")) ?? {};
            }
        },
    );
}

/** Registers the placeholder for an editor, and returns its formats. */
export function registryOf(quill: Quill, policy: Policy): Registry {
    const { scroll } = quill;
    const { Scope, EmbedBlot } = (quill.constructor as typeof Quill).import("parchment");
    if (!scroll.query(PLACEHOLDER)) {
        registerPlaceholder(quill);
    }
    const blot = (name: string, scope: Parchment.Scope, embed: boolean): BlotClass | undefined => {
        const found = scroll.query(name, scope) as unknown as BlotClass | null;
        return found?.blotName === name && found.prototype instanceof EmbedBlot === embed ? found : undefined;
    };
    // Formats check and normalize their values, so each is tried on an element outside of the page.
    return {
        policy,
        format: (name, value, scope) =>
            attempt(() => {
                const inline = scope === "inline";
                const attributor = scroll.query(
                    name,
                    inline ? Scope.INLINE_ATTRIBUTE : Scope.BLOCK_ATTRIBUTE,
                ) as Parchment.Attributor | null;
                if (attributor?.attrName === name) {
                    const element = document.createElement("span");
                    return attributor.add(element, value) ? (attributor.value(element) as JsonValue) : undefined;
                }
                const found =
                    inline || LINE_BLOTS.has(name)
                        ? blot(name, inline ? Scope.INLINE_BLOT : Scope.BLOCK_BLOT, false)
                        : undefined;
                const reported = found?.formats(found.create(value), scroll);
                return name === "link" && reported !== value ? undefined : reported;
            }),
        hasEmbed: (name, value) =>
            attempt(() => {
                const found = blot(name, Scope.INLINE_BLOT, true);
                if (found && name === "image") {
                    // Creating the element would load the image.
                    return (found as BlotClass & { sanitize(url: JsonValue): string }).sanitize(value) === value;
                }
                return found && sameJson(found.value(found.create(value)), value);
            }) ?? false,
        isBlockEmbed: (name) => blot(name, Scope.BLOCK_BLOT, true) !== undefined,
    };
}
