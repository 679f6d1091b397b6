// What the elements need of the Spring Boot starter's routes.

const PATH = Symbol.for("thalweg.backend");

/** Returns the URL below which the starter has its routes: that which the WebJar's `document.js` has found, or else the default. */
export const starterPath = (): string => (Reflect.get(globalThis, PATH) as string | undefined) ?? "/thalweg";

export const setStarterPath = (url: string): void => void Reflect.set(globalThis, PATH, url);

/**
 * Returns the form parameters that a POST needs for Spring Security's protection against CSRF. Ask for each request, because a page can
 * outlive its session. They are empty without a login or without that route; the POST's own status then tells what is wrong.
 */
export async function csrfParameters(path = starterPath()): Promise<Record<string, string>> {
    const response = await fetch(`${path}/csrf`, {
        // With these, Spring Security shows no password dialog, and does not return to this URL after a login.
        headers: { Accept: "application/json", "X-Requested-With": "XMLHttpRequest" }, mode: "same-origin", redirect: "manual", cache: "no-store",
    });
    return response.ok ? await response.json().catch(() => ({})) as Record<string, string> : {};
}
