// Decides which documents a thalweg-status covers, and follows them.

import { TAB_CHANGED, tabBacklogs } from "../../internal/hooks.js";
import { belongsTo, type Author } from "../../stores/authors.js";
import type { WaitingDocument } from "../../stores/backlog.js";
import { wantedDocuments, type Wanted } from "../../stores/cache.js";
import { checkLeftWork } from "../../stores/logins.js";
import { countReturned } from "../../stores/returned.js";
import { statusStore, type Status } from "../../stores/status.js";
import { all, type Store, type Unsubscribe } from "../../stores/store.js";
import { page, pageChanged, trackedWork, watchPage, type DocumentWork } from "../../stores/work.js";
import { problemsOf } from "./problems.js";
import { leftDocuments, type LeftDocument } from "./tab.js";

/** A document with its present status. */
export interface Covered {
    readonly work: DocumentWork;
    readonly status: Status;
    /** Tells its notices from those of other documents. */
    readonly key: number;
}

export type Waiting = WaitingDocument & { readonly retry: () => void };

/* Without an answer, the backend is probably unreachable, and then nobody else has logged in. */
const CHECK_MILLIS = 2_000;

const active = new Set<Documents>();
let keys = 0;

/** The documents of one element. Each document is covered by its own element, or else by the first one of its author. */
export class Documents {
    /** The element's container, or without one the document that the hooks have shown last. */
    main: Covered | undefined;
    others: readonly Covered[] = [];
    /** Without a container: the opening for which the page waits. */
    opening: Wanted | undefined;
    /** What earlier pages have left in the stores of its user and in the tab, and whether these are being read. */
    waiting: readonly Waiting[] = [];
    inTab: readonly LeftDocument[] = [];
    checking = false;
    readonly #followed = new Map<
        DocumentWork,
        { readonly store: Store<Status>; readonly key: number; readonly stop: Unsubscribe }
    >();
    #own: DocumentWork | undefined;
    /* The left work whose author is being checked. Undefined until the element has been in the page. */
    #unchecked: Set<DocumentWork> | undefined;

    constructor(private readonly changed: () => void) {}

    /** @param own that of the element's container */
    subscribe(own: DocumentWork | undefined): Unsubscribe {
        this.#own = own;
        page.hasStatus = true;
        active.add(this);
        globalThis.addEventListener?.(TAB_CHANGED, pageChanged);
        this.#unchecked ??= this.#check(own);
        pageChanged();
        return all(watchPage(this.changed), own?.show(), () => {
            active.delete(this);
            this.#follow([]);
            pageChanged();
        });
    }

    /* A page gets a new status after a login, also if it opens no document. */
    #check(own: DocumentWork | undefined): Set<DocumentWork> {
        tabBacklogs().forEach(({ check }) => check());
        const checks = checkLeftWork(own);
        const unchecked = new Set(checks.keys());
        checks.forEach((check, work) => {
            const end = () => unchecked.delete(work) && this.changed();
            void check.then(end);
            setTimeout(end, CHECK_MILLIS);
        });
        return unchecked;
    }

    /** Returns whether some work may be that of the previous user, so that its words must not be shown yet. */
    isUnchecked({ work }: Covered): boolean {
        return this.#unchecked?.has(work) === true && !work.shown;
    }

    /** Finds the documents, and reads their statuses. */
    update(): void {
        const elements = [...active];
        const covers = (author: Author) => elements.find((each) => belongsTo(author, each.#own)) === this;
        // A draft is unsaved on purpose.
        const covered = trackedWork().filter(
            (work) => !work.isDraft && !elements.some((each) => each.#own === work) && covers(work),
        );
        const backlogs = [...page.backlogs].filter(covers);
        const tabs = tabBacklogs().filter(covers);
        this.waiting = backlogs.flatMap(({ documents, retry }) => documents.map((each) => ({ ...each, retry })));
        this.inTab = leftDocuments(tabs).filter(({ id }) => !covered.some((work) => work.id === id && work.unsaved));
        this.checking = [...backlogs, ...tabs].some(({ checking }) => checking);
        const wanted = this.#own ? [] : wantedDocuments();
        this.opening = wanted.findLast(({ state }) => "error" in state) ?? wanted.findLast(({ work }) => !work);
        const main =
            this.#own ?? (this.opening ? undefined : wanted.findLast(({ work }) => covered.includes(work!))?.work);
        const others = covered.filter((work) => work !== main);
        this.#follow(main ? [main, ...others] : others);
        this.main = main && this.#read(main);
        this.others = others.map((work) => this.#read(work));
    }

    #read(work: DocumentWork): Covered {
        const { store, key } = this.#followed.get(work)!;
        if (work.container) {
            problemsOf(work.container).update(store.get());
        }
        return { work, status: store.get(), key };
    }

    #follow(works: readonly DocumentWork[]): void {
        this.#followed.forEach(({ stop }, work) => works.includes(work) || (stop(), this.#followed.delete(work)));
        for (const work of works.filter((each) => !this.#followed.has(each))) {
            const store = statusStore(work.document);
            // Only the first listener receives the earlier rejections.
            const stop = all(
                work.container && problemsOf(work.container).subscribe(this.changed),
                store.subscribe(this.changed),
            );
            this.#followed.set(work, { store, key: keys++, stop });
            countReturned(work);
        }
    }
}
