import { Suspense } from "react";
import { createRoot } from "react-dom/client";
import { ErrorBoundary } from "react-error-boundary";
import { ThalwegClient } from "thalweg/app";
import { backendOptions } from "thalweg/backend";
import "thalweg/elements";
import "thalweg/elements.css";
import { ThalwegProvider } from "thalweg/react";
import { api, session } from "./api";
import { OfferPage } from "./OfferPage";

interface Row { id: string; owner: string; title: string }

const store = `offers-${session.user}`;
const client = new ThalwegClient({ ...(await backendOptions()), store, userId: session.user });
const id = new URLSearchParams(location.search).get("offer");
const rows = id ? [] : await api<Row[]>("/offers");

function List() {
  const create = () => api<Row>("/offers", {}).then((row) => location.assign(`/?offer=${row.id}`), alert);
  return <div className="panel">
    <ul className="rows">{rows.map((row) => <li key={row.id}><a href={`/?offer=${row.id}`}>{row.title}</a> by {row.owner}</li>)}</ul>
    <button onClick={create}>New offer</button>
  </div>;
}

createRoot(document.getElementById("app")!).render(
  <ThalwegProvider client={client}>
    <ErrorBoundary fallback={<p role="alert">This offer could not be opened. Check your access, and reload.</p>}>
      <Suspense fallback="Opening…">{id ? <OfferPage id={id} /> : <List />}</Suspense>
    </ErrorBoundary>
  </ThalwegProvider>,
);
