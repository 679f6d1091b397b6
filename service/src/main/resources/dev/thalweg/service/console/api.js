/* Requests to the service. The session is in a cookie that scripts cannot read. */
const base = new URL("../api/", import.meta.url);

/** An error response, or status 0 without a connection. */
export class RequestError extends Error {
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/** Joins the parts of a path, each of which can contain any character. */
export const path = (...parts) => parts.map(encodeURIComponent).join("/");

/** Sends a request and returns the JSON of its response. */
export async function request(method, to, body, signal) {
  // Browsers resolve such parts even if they are encoded, so a name that a user chose could select another route.
  const dots = to.split("?")[0].split("/").find((part) => part === "." || part === "..");
  if (dots) throw new RequestError(400, `A browser cannot send the name '${dots}'`);
  let response;
  try {
    response = await fetch(new URL(to, base), {
      method,
      signal,
      body: body === undefined ? undefined : JSON.stringify(body),
      headers: body === undefined ? {} : { "content-type": "application/json" },
    });
  } catch (error) {
    if (signal?.aborted) throw error;
    throw new RequestError(0, "The service does not respond");
  }
  const text = await response.text();
  let json;
  try {
    json = JSON.parse(text);
  } catch {
    throw new RequestError(response.status, `The service sent an invalid response (status ${response.status})`);
  }
  if (!response.ok) throw new RequestError(response.status, json.message ?? `Status ${response.status}`);
  return json;
}

export const get = (to, signal) => request("GET", to, undefined, signal);
export const post = (to, body = {}) => request("POST", to, body);

/**
 * Repeats a task until the signal aborts. It waits longer if the task takes long, less if the task returns true because
 * there was news, and pauses while nobody sees the page.
 *
 * @param failed receives an error, or null after the next success
 */
export function poll(signal, millis, task, failed) {
  let timer;
  const run = async () => {
    const started = performance.now();
    let wait = millis;
    if (!document.hidden) {
      try {
        if (await task()) wait = 250;
        if (!signal.aborted) failed(null);
      } catch (error) {
        if (signal.aborted) return;
        failed(error);
      }
    }
    if (!signal.aborted) timer = setTimeout(run, Math.max(wait, 4 * (performance.now() - started)));
  };
  signal.addEventListener("abort", () => clearTimeout(timer));
  return run();
}
