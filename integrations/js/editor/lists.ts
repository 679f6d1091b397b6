// Restores the lists in HTML from Word. There an item is a paragraph with a level, and its bullet or number is text.

import { numeral } from "../word/numerals.js";

const NUMBER = /^\(?(\d{1,9}|[a-z]{1,15})[.)]$/i;
/* Such as "4.1", which no list can show. */
const LABEL = /[\p{L}\p{N}].|\p{N}/u;
const ROMAN_DIGITS: Readonly<Record<string, number>> = { i: 1, v: 5, x: 10, l: 50, c: 100, d: 500, m: 1000 };

/** What a sign can mean. The type is that of HTML, and empty for a bullet. */
interface Reading {
    readonly type: string;
    readonly value: number;
}

interface List {
    readonly element: Element;
    readonly id: string;
    readonly level: number;
    /** The readings of its first sign that all further signs continue. */
    readings: readonly Reading[];
}

function romanValue(letters: string): number | undefined {
    const digits = [...letters].map((letter) => ROMAN_DIGITS[letter] ?? NaN);
    const value = digits.reduce((sum, digit, i) => sum + (digit < (digits[i + 1] ?? 0) ? -digit : digit), 0);
    return numeral(value, "lowerRoman") === letters ? value : undefined;
}

/* The likelier reading is the first. Only the next item tells whether "i." comes before "ii." or before "j.". */
function readingsOf(sign: string): Reading[] {
    const number = NUMBER.exec(sign)?.[1];
    if (number === undefined) {
        return LABEL.test(sign) ? [] : [{ type: "", value: 0 }];
    }
    if (/\d/.test(number)) {
        return [{ type: "1", value: Number(number) }];
    }
    const letters = number.toLowerCase();
    const [alphabetic, roman] = letters === number ? "ai" : "AI";
    const value = romanValue(letters);
    return [
        ...(letters.length === 1 ? [{ type: alphabetic!, value: parseInt(letters, 36) - 9 }] : []),
        ...(value === undefined ? [] : [{ type: roman!, value }]),
    ].sort((one, other) => one.value - other.value);
}

const continued = ({ element, readings }: List, next: readonly Reading[]) =>
    readings.filter((first) =>
        next.some(
            ({ type, value }) =>
                type === first.type && (type === "" || value === first.value + element.childElementCount),
        ),
    );

/** An item whose number no list can show stays a paragraph that begins with it. */
export function restoreLists(root: DocumentFragment): void {
    let open: List[] = [];
    for (const paragraph of root.querySelectorAll("p[style*=mso-list]")) {
        const [, id, digit] = /mso-list:\s*(l\d+)\s+level(\d)/.exec(paragraph.getAttribute("style")!) ?? [];
        const bullet = [...paragraph.querySelectorAll("span[style]")].find((each) =>
            /mso-list:\s*ignore/i.test(each.getAttribute("style")!),
        );
        const readings = readingsOf(bullet?.textContent.trim() ?? "");
        if (!id || readings.length === 0) {
            continue;
        }
        bullet?.remove();
        const level = Number(digit);
        open =
            open[0]?.element !== paragraph.previousElementSibling
                ? []
                : open.filter(
                      (each) =>
                          each.level < level ||
                          (each.level === level && each.id === id && continued(each, readings).length > 0),
                  );
        if (open.at(-1)?.level !== level) {
            const element = root.ownerDocument.createElement(readings[0]!.type ? "ol" : "ul");
            paragraph.before(element);
            open.at(-1)?.element.lastElementChild!.append(element);
            open.push({ element, id, level, readings });
        }
        const list = open.at(-1)!;
        list.readings = continued(list, readings);
        const { type, value } = list.readings[0]!;
        list.element.setAttribute("start", String(value));
        if (/[a-z]/i.test(type)) {
            list.element.setAttribute("type", type);
        }
        list.element.appendChild(root.ownerDocument.createElement("li")).append(paragraph);
    }
}
