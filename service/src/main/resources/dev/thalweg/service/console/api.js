/* Requests to the service. The session is in a cookie that scripts cannot read. */
const base = new URL("../api/", import.meta.url);
const READ_MILLIS = 60_000;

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
  let text;
  try {
    response = await fetch(new URL(to, base), {
      method,
      signal: signal && AbortSignal.any([signal, AbortSignal.timeout(READ_MILLIS)]),
      body: body === undefined ? undefined : JSON.stringify(body),
      headers: body === undefined ? {} : { "content-type": "application/json" },
    });
    text = await response.text();
  } catch (error) {
    if (signal?.aborted) throw error;
    throw new RequestError(0, "The service does not respond");
  }
  signal?.throwIfAborted();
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
 * Reads the first pages of a list, each of which has the parameters of the following one as `next`, or only `after`.
 *
 * @returns the rows in a member of these pages, and whether there may be more
 */
export async function pages(to, parameters, member, number, signal) {
  const rows = [];
  let next = {};
  for (let read = 0; read < number && next; read++) {
    const page = await get(`${to}?${new URLSearchParams({ ...parameters, ...next })}`, signal);
    rows.push(...page[member]);
    next = typeof page.next === "string" ? { after: page.next } : page.next;
  }
  return { rows, more: Boolean(next) };
}
