// Writes the numbers of clauses and notes, in the styles of docs/specifications/numbering.md.

const MAX_SPELLED = 3999;
const ROMAN = Object.entries({
    m: 1000,
    cm: 900,
    d: 500,
    cd: 400,
    c: 100,
    xc: 90,
    l: 50,
    xl: 40,
    x: 10,
    ix: 9,
    v: 5,
    iv: 4,
    i: 1,
});
const ONES =
    " one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen".split(
        " ",
    );
const TENS = "  twenty thirty forty fifty sixty seventy eighty ninety".split(" ");
const IRREGULAR = new Map(
    Object.entries({
        one: "first",
        two: "second",
        three: "third",
        five: "fifth",
        eight: "eighth",
        nine: "ninth",
        twelve: "twelfth",
    }),
);

const repeated = (number: number, symbols: string) =>
    symbols[(number - 1) % symbols.length]!.repeat(Math.ceil(number / symbols.length));
const letters = (number: number) => repeated(number, "abcdefghijklmnopqrstuvwxyz");
const capitalized = (text: string) => text[0]!.toUpperCase() + text.slice(1);

function roman(number: number): string {
    const [symbol, value] = ROMAN.find(([, each]) => each <= number) ?? [];
    return value ? symbol + roman(number - value) : "";
}

function words(number: number): string {
    if (number >= 100) {
        const [unit, name] = number >= 1000 ? [1000, "thousand"] : [100, "hundred"];
        return `${ONES[Math.floor(number / unit)]} ${name} ${words(number % unit)}`.trim();
    }
    return ONES[number] ?? TENS[Math.floor(number / 10)] + (number % 10 === 0 ? "" : `-${ONES[number % 10]}`);
}

const SPELLED = new Map(
    Object.entries<(number: number) => string>({
        lowerLetter: letters,
        upperLetter: (number) => letters(number).toUpperCase(),
        lowerRoman: roman,
        upperRoman: (number) => roman(number).toUpperCase(),
        chicago: (number) => repeated(number, "*†‡§"),
        cardinalText: (number) => capitalized(words(number)),
        ordinalText: (number) =>
            capitalized(
                words(number).replace(/\w+$/, (last) => IRREGULAR.get(last) ?? `${last.replace(/y$/, "ie")}th`),
            ),
    }),
);

export function numeral(number: number, style: string): string {
    switch (style) {
        case "none":
        case "bullet":
            return "";
        case "decimalZero":
            return String(number).padStart(2, "0");
        case "ordinal":
            return number + ((Math.floor(number / 10) % 10 !== 1 && ["th", "st", "nd", "rd"][number % 10]) || "th");
        default:
            return (number > 0 && number <= MAX_SPELLED && SPELLED.get(style)?.(number)) || String(number);
    }
}
