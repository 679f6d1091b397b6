import { StrictMode, Suspense, useEffect, useState, useSyncExternalStore } from "react";
import { createRoot } from "react-dom/client";
import { backendOptions } from "thalweg/backend";
import { ThalwegClient } from "thalweg/app";
import "thalweg/editor";
import "thalweg/elements";
import "thalweg/elements.css";
import "thalweg/inbox";
import { ThalwegProvider } from "thalweg/react";
import { knownUser, loadUser, type User } from "./api";
import { BoardPage } from "./Board";
import { Home, Login } from "./Home";
import { ErrorBoundary, Notice } from "./parts";
import "./style.css";

function onNavigation(listener: () => void) {
    addEventListener("hashchange", listener);
    return () => removeEventListener("hashchange", listener);
}

/** Addresses have the form #/BOARD/CARD. */
function App({ first }: { first: User }) {
    const [, boardId, cardId] = useSyncExternalStore(onNavigation, () => location.hash).split("/");
    const [user, setUser] = useState(first);
    // The client and its store belong to one user.
    const refresh = () => loadUser().then((now) => (now?.name === first.name ? setUser(now) : location.reload()));
    useEffect(() => void refresh(), [boardId]);
    const board = user.boards.find(({ id }) => id === boardId);
    if (!board)
        return boardId ? <Notice>This board is not shared with you.</Notice> : <Home user={user} refresh={refresh} />;
    return (
        <ErrorBoundary key={board.id}>
            <Suspense fallback={<p className="narrow">Opening {board.title}…</p>}>
                <BoardPage user={user} info={board} cardId={cardId} refresh={refresh} />
            </Suspense>
        </ErrorBoundary>
    );
}

void navigator.serviceWorker?.register("/worker.js").catch(console.warn);
const user = knownUser() ?? (await loadUser());
const options = user && (await backendOptions().catch(() => null));
createRoot(document.getElementById("app")!).render(
    <StrictMode>
        {options ? (
            <ThalwegProvider client={new ThalwegClient(options)}>
                <App first={user} />
            </ThalwegProvider>
        ) : (
            <Login />
        )}
    </StrictMode>,
);
