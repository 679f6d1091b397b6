// Keeps a link whole when it gets new characters. An editor shows a stored link that has the default `target` and `rel`, or
// attributes that its schema lacks, like one without them. So new characters take the stored value from the rest of their link.

import type { Span } from "../internal/blocks.js";
import { sameJson } from "../internal/json.js";
import { combined } from "../internal/parts.js";
import type { Attributes } from "../thalweg-local.js";
import type { Vocabulary } from "./schema.js";
import { spanAt } from "./spans.js";
import type { Unit } from "./units.js";

/**
 * Returns the attributes of typed text, with the link of the first of some stored characters that is shown as the same.
 *
 * @param indexes those of the characters in `content`
 */
export function withLinkAt(
    vocabulary: Vocabulary,
    attributes: Attributes,
    content: readonly Span[],
    indexes: readonly number[],
): Attributes {
    const shown = attributes.link && vocabulary.readMark("link", attributes.link);
    const link =
        shown &&
        indexes
            .map((index) => combined(spanAt(content, index)?.attributes ?? {}).link)
            .find((stored) => stored && vocabulary.readMark("link", stored)?.eq(shown));
    return link ? { ...attributes, link } : attributes;
}

/** Returns, for each unit that has joined a link, an old unit of that link: the nearest one, or else one that was deleted. */
export function linkModels(before: readonly Unit[], after: readonly Unit[]): Map<Unit, Unit> {
    const deleted = new Map(
        before
            .filter(({ attributes, match }) => attributes.link && !match)
            .map((old) => [JSON.stringify(old.attributes.link), old]),
    );
    const keepsLink = ({ attributes, match }: Unit) => sameJson(attributes.link, match?.attributes.link);
    const models = new Map<Unit, Unit>();
    for (let from = 0, to = 1; from < after.length; from = to++) {
        const { link } = after[from]!.attributes;
        if (link) {
            while (to < after.length && sameJson(link, after[to]!.attributes.link)) {
                to++;
            }
            const units = after.slice(from, to);
            let model = units.find(keepsLink)?.match ?? deleted.get(JSON.stringify(link));
            for (const unit of units) {
                model = keepsLink(unit) ? unit.match : model;
                if (model) {
                    models.set(unit, model);
                }
            }
        }
    }
    return models;
}
