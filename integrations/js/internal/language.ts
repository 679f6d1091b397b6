// Whether the page has told its backend a language. The WebJar's document.js has its own copy of this module, so the state is global.

const GIVEN = Symbol.for("thalweg.language");

export const hasGivenLanguage = (): boolean => GIVEN in globalThis;

export const noteGivenLanguage = (): void => void Reflect.set(globalThis, GIVEN, true);
