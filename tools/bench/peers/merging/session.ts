// Records what the users of one text have meant, and compares each merged text with that.

import type { Editor } from "@tiptap/core";
import { TextSelection } from "@tiptap/pm/state";
import { movedLetters, survey, wordOf, type Survey, type Words } from "./letters.js";
import type { Replicas } from "./products.js";

export const KINDS = ["lost", "doubled", "moved", "deleted, but back"] as const;

export interface Finding {
    readonly kind: (typeof KINDS)[number];
    /** Whether it has appeared when a user came back online. */
    readonly atReturn: boolean;
}

export interface User {
    readonly index: number;
    readonly editor: Editor;
    /** The letters that the user has ever typed or pasted, and those put into the text since the last exchange. */
    readonly own: Set<string>;
    readonly fresh: Set<string>;
    /** For each command since the last exchange, the letters that it has cut, pasted or restored. */
    commands: string[][];
    foreignCommands: string[][];
    edited: boolean;
    /** The number of words and commands. */
    actions: number;
}

export class Session {
    readonly users: readonly User[];
    diverged = false;
    /* The first finding of each kind for each word. */
    readonly #findings = new Map<string, Finding>();
    /* For each letter, the users who have deleted it and have not brought it back. */
    readonly #deleters = new Map<string, Set<User>>();
    readonly #sent: Set<string>;
    /* Whether each missing letter has disappeared at a return. */
    readonly #missing = new Map<string, boolean>();

    constructor(
        readonly replicas: Replicas,
        readonly words: Words,
    ) {
        this.users = replicas.editors.map((editor, index) => ({
            index,
            editor,
            own: new Set(),
            fresh: new Set(),
            commands: [],
            foreignCommands: [],
            edited: false,
            actions: 0,
        }));
        this.#sent = new Set(survey(replicas.editors[0]!.state.doc).places.keys());
    }

    type(user: User, letter: string): void {
        const { view } = user.editor;
        const { selection, doc } = view.state;
        if (!selection.empty || !selection.$head.parent.isTextblock) {
            view.dispatch(
                view.state.tr.setSelection(
                    TextSelection.findFrom(selection.$head, -1, true) ?? TextSelection.atStart(doc),
                ),
            );
        }
        view.dispatch(view.state.tr.insertText(letter));
        user.edited = true;
        if (letter !== " ") {
            [user.fresh, user.own].forEach((letters) => letters.add(letter));
        }
    }

    /** Runs a command, and records which letters the user has deleted or brought back with it. */
    command(user: User, run: () => unknown, kind?: "cut" | "paste" | "undo"): void {
        const { doc } = user.editor.state;
        run();
        if (user.editor.state.doc === doc) {
            return;
        }
        const before = survey(doc);
        const after = survey(user.editor.state.doc);
        const gone = [...before.places.keys()].filter((letter) => !after.places.has(letter));
        const come = [...after.places.keys()].filter((letter) => !before.places.has(letter));
        // An undo is not meant to delete what others have written.
        for (const letter of gone.filter((each) => kind !== "undo" || user.own.has(each))) {
            this.#deleters.set(letter, (this.#deleters.get(letter) ?? new Set<User>()).add(user));
        }
        for (const letter of come) {
            this.#deleters.get(letter)?.delete(user);
            user.fresh.add(letter);
            if (kind === "paste") {
                user.own.add(letter);
            }
        }
        if (kind === "undo") {
            movedLetters(before, after, new Set(), new Set()).forEach((letter) => this.#find("moved", letter, false));
        }
        user.commands.push(kind ? [...gone, ...come] : []);
        user.edited = true;
    }

    #find(kind: Finding["kind"], letter: string, atReturn: boolean): void {
        const key = `${kind} ${wordOf(letter)}`;
        this.#findings.set(key, this.#findings.get(key) ?? { kind, atReturn });
    }

    /** Exchanges the edits of the users who are online, and checks the result unless all have only typed. */
    async exchange(online: readonly User[], atReturn: boolean): Promise<void> {
        if (!atReturn && !online.some(({ edited }) => edited)) {
            return;
        }
        this.users.forEach((user) =>
            user.foreignCommands.push(...online.filter((other) => other !== user).flatMap(({ commands }) => commands)),
        );
        const views =
            online.some((user) => user.commands.length + user.foreignCommands.length > 0) &&
            online.map(({ editor }) => survey(editor.state.doc));
        await this.replicas.exchange(online.map(({ index }) => index));
        online.forEach(({ fresh }) => fresh.forEach((letter) => this.#sent.add(letter)));
        if (views) {
            this.#check(online, views, atReturn);
        }
        online.forEach((user) =>
            Object.assign(user, { commands: [], foreignCommands: [], edited: false }).fresh.clear(),
        );
    }

    #check(online: readonly User[], views: readonly Survey[], atReturn: boolean): void {
        const { doc } = online[0]!.editor.state;
        const after = survey(doc);
        this.diverged ||= online.some(({ editor }) => editor.state.doc.textContent !== doc.textContent);
        for (const letter of this.#sent) {
            const count = after.places.get(letter)?.length ?? 0;
            const deleters = this.#deleters.get(letter);
            if (count > 1) {
                this.#find("doubled", letter, atReturn);
            }
            if (count > 0 && deleters && online.some((user) => deleters.has(user))) {
                this.#find("deleted, but back", letter, atReturn);
                online.forEach((user) => deleters.delete(user));
            }
            if (count > 0) {
                this.#missing.delete(letter);
            } else if (!deleters?.size && !this.#missing.has(letter)) {
                this.#missing.set(letter, atReturn);
            }
        }
        online.forEach(({ fresh, foreignCommands }, index) => {
            if (foreignCommands.length > 0) {
                movedLetters(views[index]!, after, fresh, new Set(foreignCommands.flat())).forEach((letter) =>
                    this.#find("moved", letter, atReturn),
                );
            }
        });
    }

    close(): Finding[] {
        this.#missing.forEach(
            (atReturn, letter) => this.#deleters.get(letter)?.size || this.#find("lost", letter, atReturn),
        );
        this.replicas.editors.forEach((editor) => editor.destroy());
        this.replicas.close();
        return [...this.#findings.values()];
    }
}
