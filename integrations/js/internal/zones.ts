/**
 * Runs a task outside the zone of Angular, if the page has Zone.js. The application would otherwise not be stable while a timer of
 * the task runs, and would check all components for each of its events.
 */
export function outsideZone(task: () => void): void {
    const root = (globalThis as { Zone?: { root?: { run(task: () => void): void } } }).Zone?.root;
    return root ? root.run(task) : task();
}
