// Tells the stamp of each tab which other tabs have work that the service lacks.

/** The name of the first tab, whose program is that of the data structures. */
const STRUCTURES = "Data structures";

const mount = document.querySelector<HTMLElement>("[data-mount]");
const unsaved = new Set<string>();
const listeners = new Map<string, () => void>();

/** Returns the names of the other tabs with unsaved work, or an empty text. */
export const unsavedBeside = (tab: string) =>
    [...unsaved]
        .filter((each) => each !== tab)
        .sort()
        .join(", ");

/** Sets the function that updates the stamp of a tab. */
export function watchUnsaved(tab: string, listener: () => void): void {
    listeners.set(tab, listener);
}

export function setUnsaved(tab: string, hasWork: boolean): void {
    if (hasWork !== unsaved.has(tab)) {
        unsaved[hasWork ? "add" : "delete"](tab);
        listeners.forEach((listener) => listener());
        tellStructures();
    }
}

/** Main.java listens for this event. */
export function tellStructures(): void {
    mount?.setAttribute("data-unsaved", unsavedBeside(STRUCTURES));
    mount?.dispatchEvent(new Event("thalweg-unsaved"));
}

if (mount) {
    const read = () =>
        setUnsaved(
            STRUCTURES,
            mount.querySelector('[data-client]:not([data-pending="0"]), [data-has-returned]') !== null,
        );
    new MutationObserver(read).observe(mount, {
        subtree: true,
        attributeFilter: ["data-pending", "data-has-returned"],
    });
    read();
}
