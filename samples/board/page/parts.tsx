import { Component, useEffect, useRef, useState, type ReactNode, type SubmitEvent } from "react";
import { colorOf } from "thalweg/elements";
import { useValue } from "thalweg/react";
import type { Card, Column } from "./schema";

type Fields = Record<string, string>;

/** A form that passes its fields to an action, and shows the action's error. */
export function Form({ action, children }: { action: (fields: Fields) => unknown; children: ReactNode }) {
    const [error, setError] = useState("");
    async function submit(event: SubmitEvent<HTMLFormElement>) {
        event.preventDefault();
        const form = event.currentTarget;
        try {
            setError("");
            await action(Object.fromEntries(new FormData(form, event.nativeEvent.submitter)) as Fields);
            form.reset();
        } catch (failure) {
            setError((failure as Error).message);
        }
    }
    return (
        <form onSubmit={submit}>
            {children}
            {error && <p role="alert">{error}</p>}
        </form>
    );
}

interface DialogProps {
    label: string;
    wide?: boolean;
    onClose: () => void;
    children: ReactNode;
}

export function Dialog({ label, wide, onClose, children }: DialogProps) {
    const dialog = useRef<HTMLDialogElement>(null);
    useEffect(() => dialog.current?.showModal(), []);
    const close = () => {
        dialog.current?.close();
        // The event comes a frame later, and a reload before it would open the card again.
        onClose();
    };
    // The editor keeps Escape from the browser.
    return (
        <dialog
            ref={dialog}
            className={wide ? "wide" : undefined}
            aria-label={label}
            onClose={onClose}
            onKeyDown={({ key }) => key === "Escape" && close()}
        >
            <button className="close" aria-label="Close" onClick={close}>
                ×
            </button>
            {children}
        </dialog>
    );
}

/** Edits a title. It is written when the user leaves the field, so that renaming is one step of undo. */
export function Title({ node, label, readOnly }: { node: Card | Column; label: string; readOnly: boolean }) {
    const title = useValue(node, () => node.title);
    const [draft, setDraft] = useState<string>();
    function commit() {
        if (draft?.trim() && !readOnly) node.title = draft.trim();
        setDraft(undefined);
    }
    return (
        <input
            className="title"
            aria-label={label}
            value={draft ?? title}
            readOnly={readOnly}
            maxLength={200}
            onChange={(event) => setDraft(event.target.value)}
            onBlur={commit}
            onKeyDown={({ key }) => key === "Enter" && commit()}
        />
    );
}

export function Avatar({ name }: { name: string }) {
    return (
        <span className="avatar" role="img" aria-label={name} title={name} style={{ background: colorOf(name) }}>
            {name[0]}
        </span>
    );
}

export function Notice({ children }: { children: ReactNode }) {
    return (
        <main className="narrow">
            <p role="alert">{children}</p>
            <a href="#/">Back to your boards</a>
        </main>
    );
}

export class ErrorBoundary extends Component<{ children: ReactNode }, { error?: Error }> {
    state: { error?: Error } = {};
    static getDerivedStateFromError = (error: Error) => ({ error });
    render() {
        return this.state.error ? (
            <Notice>This board cannot be opened: {this.state.error.message}</Notice>
        ) : (
            this.props.children
        );
    }
}
