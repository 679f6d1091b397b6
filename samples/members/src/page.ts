// The page: logs the user in and opens the document in both clients.
import "@fontsource-variable/archivo";
import "@fontsource-variable/jetbrains-mono";
import { ThalwegTokenProvider } from "thalweg-fluid-tokens";
import { login, logout, session } from "./accounts.js";
import { openInFluid } from "./fluid.js";
import { panel } from "./panel.js";
import { TENANT } from "./stores.js";
import "./style.css";
import { openInThalweg } from "./thalweg.js";

const find = <T extends HTMLElement>(id: string): T => document.getElementById(id) as T;
const form = find<HTMLFormElement>("login");
const clients = find("clients");
const problem = find("problem");

/** Runs a step, and shows the reason if it fails. */
async function attempt(step: () => Promise<void>): Promise<void> {
    problem.hidden = true;
    try {
        await step();
    } catch (error) {
        problem.textContent = error instanceof Error ? error.message : String(error);
        problem.hidden = false;
    }
}

async function start(): Promise<void> {
    const user = await session(TENANT);
    form.hidden = user !== undefined;
    find("session").hidden = user === undefined;
    if (user === undefined) {
        return;
    }
    find("user").textContent = `${user.name}, ${user.role}`;
    // Both clients use the same tokens. Without a session as an argument, the provider uses the page's cookie.
    const tokenProvider = new ThalwegTokenProvider(location.origin);
    const left = await openInThalweg(tokenProvider);
    clients.replaceChildren(panel("Thalweg", "Java, compiled to JavaScript", left, user));
    const right = await openInFluid(tokenProvider);
    clients.append(panel("Fluid Framework", "AzureClient from npm", right, user));
}

form.addEventListener("submit", (event) => {
    event.preventDefault();
    const fields = new FormData(form);
    void attempt(async () => {
        await login(String(fields.get("email")), String(fields.get("password")));
        await start();
    });
});
find("logout").addEventListener("click", () => void attempt(async () => {
    // The tab keeps unsaved edits, which the next user of the device must not find.
    if (Object.keys(sessionStorage).some((key) => key.startsWith("thalweg/")) && !confirm("Log out, and delete what is not saved?")) {
        return;
    }
    await logout();
    sessionStorage.clear();
    location.reload();
}));
await attempt(start);
