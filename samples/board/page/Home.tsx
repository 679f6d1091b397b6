import { useEffect, useRef, useState } from "react";
import { clearStore } from "thalweg/app";
import { useClient } from "thalweg/react";
import { api, loadUser, storeOf, type BoardInfo, type User } from "./api";
import { keepBoards } from "./document";
import { Avatar, Form } from "./parts";

export function Login() {
    async function logIn({ username, password, create }: Record<string, string>) {
        await loadUser(); // The response has the cookie against cross-site requests.
        if (create) await api("POST", "users", { username, password });
        await api("POST", "login", new URLSearchParams({ username, password })).catch((error) =>
            Promise.reject(error.status === 401 ? new Error("Wrong name or password.") : error),
        );
        await loadUser();
        location.reload();
    }
    return (
        <main className="narrow login">
            <h1>Boards</h1>
            <p>Plan together, also without a connection.</p>
            <Form action={logIn}>
                <label>
                    Name <input name="username" required autoComplete="username" autoCapitalize="none" />
                </label>
                <label>
                    Password <input name="password" type="password" required autoComplete="current-password" />
                </label>
                <button className="primary">Log in</button>
                <button name="create" value="yes">
                    Create account
                </button>
            </Form>
        </main>
    );
}

interface Hit {
    board: string;
    boardTitle: string;
    id: string;
    title: string;
    text: string;
}

export function Home({ user, refresh }: { user: User; refresh: () => Promise<void> }) {
    const [search, setSearch] = useState<{ query: string; hits: Hit[] }>();
    const client = useClient();
    const [kept, setKept] = useState(false);
    const stopKeeping = useRef<() => Promise<unknown>>(null);
    useEffect(() => {
        const stop = new AbortController();
        const done = keepBoards(client, user, stop.signal).then(setKept);
        stopKeeping.current = () => (stop.abort(), done);
        return () => stop.abort();
    }, [client, user.boards.map(({ id }) => id).join()]);
    async function create({ title }: Record<string, string>) {
        const { id } = await api<BoardInfo>("POST", "boards", { title });
        await refresh();
        location.hash = `#/${id}`;
    }
    async function find({ query }: Record<string, string>) {
        setSearch({ query, hits: await api("GET", `search?query=${encodeURIComponent(query)}`) });
    }
    async function logOut() {
        await stopKeeping.current?.();
        await clearStore(storeOf(user)).catch((error) => {
            if (error.status !== 409 || !confirm("Some edits are only on this device. Delete them?")) throw error;
            return clearStore(storeOf(user), { force: true });
        });
        await api("POST", "logout");
        await refresh();
    }
    return (
        <>
            <header>
                <h1>Boards</h1>
                <thalweg-inbox />
                <Avatar name={user.name} />
                <Form action={logOut}>
                    <button>Log out</button>
                </Form>
            </header>
            <main className="narrow">
                <Form action={find}>
                    <input
                        name="query"
                        type="search"
                        required
                        aria-label="Search cards"
                        placeholder="Search titles and descriptions"
                    />
                    <button>Search</button>
                </Form>
                {search && (
                    <section aria-label="Results" aria-live="polite">
                        <h2>
                            {search.hits.length ? "Cards" : "No cards"} with “{search.query}”
                        </h2>
                        {search.hits.map((card) => (
                            <a className="tile" key={card.board + card.id} href={`#/${card.board}/${card.id}`}>
                                <b>{card.title}</b> <small>{card.boardTitle}</small> <span>{card.text}</span>
                            </a>
                        ))}
                    </section>
                )}
                <h2>Your boards</h2>
                {user.boards.map(({ id, title, role }) => (
                    <a className="tile" key={id} href={`#/${id}`}>
                        <b>{title}</b> <small>{role.toLowerCase()}</small>
                    </a>
                ))}
                {kept && user.boards.length > 0 && (
                    <p>
                        <small>All of them are on this device, and open without a connection.</small>
                    </p>
                )}
                <Form action={create}>
                    <input
                        name="title"
                        required
                        maxLength={200}
                        aria-label="New board"
                        placeholder="Name of a new board"
                    />
                    <button className="primary">Create</button>
                </Form>
            </main>
        </>
    );
}
