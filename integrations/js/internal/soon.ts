/** Returns a function that runs a task in a microtask, once for all calls until then. */
export function soon(task: () => void): () => void {
    let isScheduled = false;
    return () => {
        if (!isScheduled) {
            isScheduled = true;
            queueMicrotask(() => {
                isScheduled = false;
                task();
            });
        }
    };
}
