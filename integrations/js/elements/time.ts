// Times such as "5 min. ago".

import { h, setText } from "./dom.js";

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

const formats: Record<
    string,
    { relative: Intl.RelativeTimeFormat; date: Intl.DateTimeFormat; exact: Intl.DateTimeFormat }
> = {};
const formatsOf = (language: string) =>
    (formats[language] ??= {
        relative: new Intl.RelativeTimeFormat(language, { numeric: "auto", style: "short" }),
        date: new Intl.DateTimeFormat(language, { dateStyle: "medium" }),
        exact: new Intl.DateTimeFormat(language, { dateStyle: "long", timeStyle: "short" }),
    });
const midnightBefore = (millis: number) => new Date(millis).setHours(0, 0, 0, 0);

function inWords(millis: number, language: string): string {
    const { relative, date } = formatsOf(language);
    const age = Date.now() - millis;
    // The clock of an author may be ahead.
    if (age < -DAY || age >= 7 * DAY) {
        return date.format(millis);
    }
    if (age >= DAY) {
        return relative.format(Math.round((midnightBefore(millis) - midnightBefore(Date.now())) / DAY), "day");
    }
    if (age >= HOUR) {
        return relative.format(-Math.floor(age / HOUR), "hour");
    }
    return age >= MINUTE ? relative.format(-Math.floor(age / MINUTE), "minute") : relative.format(0, "second");
}

/** Creates a relative time with the exact one as its title. It is empty for a number that is no time. */
export function relativeTime(millis: number, language: string): HTMLElement {
    const date = new Date(millis);
    return Number.isNaN(date.getTime())
        ? h("span")
        : h(
              "time",
              "time",
              { datetime: date.toISOString(), title: formatsOf(language).exact.format(date) },
              inWords(millis, language),
          );
}

export function refreshTimes(root: Element, language: string): void {
    root.querySelectorAll<HTMLTimeElement>("time.thalweg-time").forEach((time) =>
        setText(time, inWords(Date.parse(time.dateTime), language)),
    );
}
