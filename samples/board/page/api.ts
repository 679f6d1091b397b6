export type Role = "OWNER" | "EDITOR" | "REVIEWER" | "COMMENTER" | "VIEWER";
export interface BoardInfo {
    id: string;
    title: string;
    role: Role;
}
export interface User {
    name: string;
    boards: BoardInfo[];
}

/** Calls the backend. Throws its message if it refuses. */
export async function api<T>(method: string, path: string, body?: object): Promise<T> {
    const form = body instanceof URLSearchParams;
    const token = /XSRF-TOKEN=([^;]*)/.exec(document.cookie)?.[1] ?? "";
    const response = await fetch(`/api/${path}`, {
        method,
        headers: { "X-XSRF-TOKEN": token, ...(!form && { "Content-Type": "application/json" }) },
        body: form ? body : JSON.stringify(body),
        signal: AbortSignal.timeout(30_000),
    }).catch(() => Promise.reject(new Error("This needs a connection to the server.")));
    const answer = await response.json().catch(() => undefined);
    if (response.ok) return answer;
    throw Object.assign(new Error(answer?.detail ?? `The server responded with ${response.status}.`), {
        status: response.status,
    });
}

/** Returns the last known user, so that the page opens without waiting for the server. */
export const knownUser = (): User | null => JSON.parse(localStorage.getItem("user") ?? "null");

/** Returns the user who is logged in, or the last known one if the server cannot be reached. */
export async function loadUser(): Promise<User | null> {
    const user = await api<User>("GET", "user").catch((error) => (error.status === 401 ? null : knownUser()));
    localStorage.setItem("user", JSON.stringify(user));
    return user;
}

/** Each user has a store of their own on this device. */
export const storeOf = (user: User) => `boards-${user.name}`;
