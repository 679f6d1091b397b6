// What others know of the pause in backend/attendance.ts. It is global, because document.js has its own copy of that module, and
// BrowserTimers.java reads it.

export const UNATTENDED = /* @__PURE__ */ Symbol.for("thalweg.unattended");

/** The event of the window at the use that ends a pause. */
export const RESUME = "thalweg-resume";

/** Whether nobody has used the page for the timeout of its session. */
export const isUnattended = (): boolean | undefined => (globalThis as { [UNATTENDED]?: () => boolean })[UNATTENDED]?.();
