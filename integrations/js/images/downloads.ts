// Orders the downloads of a document's images: first what the user sees, and then the others by their distance from it.

import type { Container } from "../thalweg.js";

/* The client makes four requests at a time, so two are free when the user scrolls. */
const VISIBLE = 4;
const BACKGROUND = 2;
/* Positions change without a common event: by scrolling, resizing, editing, and when an image gets its size. */
const CHECK_MILLIS = 200;
/* That long the first image has the line to itself. Until it has its size, many small placeholders look visible. */
const ALONE_MILLIS = 5000;
/* Without a connection, requests can hang, and must not hold back the images that are on the device. */
const OFFLINE_MILLIS = 2000;

interface Download {
    readonly elements: ReadonlySet<Element>;
    readonly signal: AbortSignal;
    readonly start: () => void;
}

class Downloads {
    readonly #waiting = new Set<Download>();
    readonly #running = new Set<Download>();
    #timer: ReturnType<typeof setTimeout> | undefined;
    /* When the queue last was empty, or a download ended. */
    #progress = 0;
    #first = true;

    constructor(private readonly container: Container) {}

    /** Calls `read` when it is the turn of an image, unless the signal is aborted before. */
    add<T>(elements: ReadonlySet<Element>, signal: AbortSignal, read: () => Promise<T>): Promise<T> {
        if (this.#waiting.size + this.#running.size === 0) {
            this.#progress = Date.now();
            this.#first = true;
        }
        if (this.#waiting.size === 0) {
            queueMicrotask(() => this.#advance());
        }
        return new Promise((resolve, reject) => {
            const download: Download = {
                elements,
                signal,
                start: () =>
                    void read()
                        .then(resolve, reject)
                        .then(() => {
                            this.#running.delete(download);
                            this.#progress = Date.now();
                            this.#first = false;
                            this.#advance();
                        }),
            };
            this.#waiting.add(download);
        });
    }

    #advance(): void {
        clearTimeout(this.#timer);
        this.#waiting.forEach((each) => each.signal.aborted && this.#waiting.delete(each));
        const nearest = [...this.#waiting].map((download) => ({ download, pixels: distance(download) }));
        nearest.sort((one, other) => one.pixels - other.pixels);
        for (const { download, pixels } of nearest) {
            if (this.#running.size >= this.#limit(pixels === 0)) {
                this.#timer = setTimeout(() => this.#advance(), CHECK_MILLIS);
                return;
            }
            this.#waiting.delete(download);
            this.#running.add(download);
            download.start();
        }
    }

    #limit(visible: boolean): number {
        const millis = Date.now() - this.#progress;
        if (millis > OFFLINE_MILLIS && this.container.connectionState !== "connected") {
            return Infinity;
        }
        const showing = millis < ALONE_MILLIS && [...this.#running].some((each) => distance(each) === 0);
        return showing && (this.#first || !visible) ? 1 : visible ? VISIBLE : BACKGROUND;
    }
}

/** Returns the pixels between the viewport and the nearest element. Elements that are not rendered are the farthest. */
function distance({ elements }: Download): number {
    let nearest = Number.MAX_SAFE_INTEGER;
    for (const element of elements) {
        const [box] = element.getClientRects();
        const page = element.ownerDocument.defaultView;
        if (box && page) {
            nearest = Math.min(
                nearest,
                Math.max(0, box.top - page.innerHeight, -box.bottom, box.left - page.innerWidth, -box.right),
            );
        }
    }
    return nearest;
}

const queues = new WeakMap<Container, Downloads>();

/** Returns the queue that all editors of a document share. */
export function downloadsOf(container: Container): Downloads {
    const found = queues.get(container) ?? new Downloads(container);
    queues.set(container, found);
    return found;
}
