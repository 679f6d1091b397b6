// What both pages need: the user, requests to the backend, and the report of their results.

import "./style.css";

export interface Omission {
    kind: string;
    content: string;
}

export const byId = <E extends HTMLElement = HTMLElement>(id: string) => document.getElementById(id) as E;

/** Creates an element. Strings stay text. */
export function h<Tag extends keyof HTMLElementTagNameMap>(
    tag: Tag,
    properties: Partial<HTMLElementTagNameMap[Tag]>,
    ...children: (Node | string)[]
) {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children);
    return element;
}

/** Sends a GET request, or with fields a POST. */
export async function api<Result>(path: string, fields?: Record<string, string | Blob>): Promise<Result> {
    const body = new FormData();
    Object.entries(fields ?? {}).forEach(([name, value]) => body.set(name, value));
    const headers = {
        "Accept": "application/json",
        "X-XSRF-TOKEN": /XSRF-TOKEN=([^;]*)/.exec(document.cookie)?.[1] ?? "",
    };
    const response = await fetch(`api/${path}`, { headers, ...(fields && { method: "POST", body }) });
    if (!response.ok) {
        const problem = (await response.json().catch(() => ({}))) as { detail?: string };
        throw new Error(problem.detail ?? `The request has failed with the status ${response.status}.`);
    }
    return (await response.json()) as Result;
}

export const report = (...parts: (Node | string)[]): void => byId("report").replaceChildren(...parts);

/** Returns a list that is folded if it is long, or nothing if it is empty. */
export const listOf = (title: string, items: string[], open = items.length <= 5): Node | string =>
    items.length === 0
        ? ""
        : h(
              "details",
              { open },
              h("summary", {}, `${title} (${items.length})`),
              h("ul", {}, ...items.map((item) => h("li", {}, item))),
          );

export const leftOut = (omissions: Omission[]) =>
    listOf(
        "Left out",
        omissions.map(({ kind, content }) => `${kind}: ${content}`),
        omissions.length <= 5 || omissions.some(({ kind }) => kind === "difference"),
    );

/** Returns a link that downloads a Word file, which the backend has sent in Base64. */
export const fileLink = (file: string, name: string, label: string) =>
    h("a", { href: `data:application/octet-stream;base64,${file}`, download: `${name}.docx` }, label);

/** Disables a button while its task runs, and reports a failure. */
export function run(button: HTMLButtonElement, task: () => Promise<void>): void {
    button.disabled = true;
    report("Working…");
    byId("report").scrollIntoView({ block: "center" });
    void task()
        .catch((error: Error) => report(error.message))
        .finally(() => (button.disabled = false));
}

export function onSubmit(form: HTMLFormElement, task: (fields: Record<string, string | Blob>) => Promise<void>): void {
    form.addEventListener("submit", (event) => {
        event.preventDefault();
        run(form.querySelector("button")!, () => task(Object.fromEntries(new FormData(form))));
    });
}

/** Reverses `Contract.idOf`. */
export const titleOf = (id: string): string =>
    new URLSearchParams(`title=${id.split(":")[1]?.replaceAll("~", "%") ?? ""}`).get("title")!;

/** The tab keeps the unsent comments and values of all contracts, which the next user of the device must not find. */
function logOut(event: Event): void {
    if (sessionStorage.length > 0) {
        if (!confirm("Log out, and delete what you have not sent?")) {
            event.preventDefault();
            return;
        }
        hasAsked = true;
    }
    addEventListener("pagehide", () => sessionStorage.clear());
}

let hasAsked = false;
// Thalweg's listener comes later, and would ask again.
addEventListener("beforeunload", (event) => hasAsked && event.stopImmediatePropagation());
byId("logout").addEventListener("click", logOut);

export const user = await api<{ name: string; staff: boolean; customers: string[] }>("user");
byId("logout").append(` ${user.name}`);
document.querySelectorAll<HTMLElement>("[data-staff]").forEach((element) => (element.hidden = !user.staff));
