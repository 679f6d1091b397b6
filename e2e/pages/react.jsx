import { Component, StrictMode, Suspense, useEffect, useRef, useSyncExternalStore } from "react";
import { createRoot } from "react-dom/client";
import { ThalwegProvider, useDocument, useForm, useRetry } from "thalweg/react";
import { createClient, currentId, FIELDS, schema, showText, titleOf } from "./application.js";

function Page({ id }) {
    const container = useDocument(id, schema);
    const [text, threads] = [useRef(), useRef()];
    useEffect(() => showText(container, text.current, threads.current), [container]);
    window.retry = useRetry(container);
    return <>
        <form ref={useForm({ container, value: container.initialObjects.fields })}>{FIELDS.map((name) => <input key={name} name={name} />)}</form>
        <div ref={text} />
        <thalweg-threads ref={threads} />
    </>;
}

function Failure({ error, reset }) {
    window.retry = useRetry(error, reset);
    return <p id="error">{error.status}</p>;
}

class Boundary extends Component {
    state = {};
    static getDerivedStateFromError = (error) => ({ error });
    render() {
        return this.state.error ? <Failure error={this.state.error} reset={() => this.setState({ error: undefined })} /> : this.props.children;
    }
}

function App() {
    const id = useSyncExternalStore((changed) => (addEventListener("hashchange", changed), () => removeEventListener("hashchange", changed)), currentId);
    return <>
        <thalweg-status titleOf={titleOf} />
        {id && <Boundary key={id}><Suspense><Page id={id} /></Suspense></Boundary>}
    </>;
}

const root = createRoot(document.querySelector("#app"), { onCaughtError: (error) => error.name === "ThalwegError" || console.error(error) });
window.start = (options) => root.render(<StrictMode><ThalwegProvider client={createClient(options)}><App /></ThalwegProvider></StrictMode>);
window.start();
