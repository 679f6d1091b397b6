// Token provider for Fluid's clients and Thalweg's own. The documentation is in index.d.ts.

// A new token is requested that long before the old one expires.
const MARGIN_MILLIS = 60_000;

async function post(url, body, session) {
  const headers = { "content-type": "application/json" };
  if (session !== undefined) headers.authorization = `Bearer ${session}`;
  let response;
  let answer;
  try {
    response = await fetch(url, { method: "POST", headers, body: JSON.stringify(body), credentials: "same-origin" });
    answer = await response.json();
  } catch (cause) {
    throw failure(`${url} did not respond: ${cause.message}`, true, 0, response?.status, cause);
  }
  if (!response.ok) {
    // Errors of the service repeat their status. Those of a proxy must not look like a refusal, which closes documents.
    const temporary = answer.code !== response.status || response.status === 429 || response.status >= 500;
    throw failure(answer.message ?? `${url} responded with status ${response.status}`, temporary, answer.retryAfter,
      response.status);
  }
  return answer;
}

// Fluid's client closes its documents after an error, unless that says that it can be retried.
function failure(message, canRetry, retryAfterSeconds, statusCode, cause) {
  return Object.assign(new Error(message, { cause }), { canRetry, retryAfterSeconds, statusCode });
}

const accounts = (url) => `${String(url).replace(/\/+$/, "")}/api/accounts`;

export class ThalwegTokenProvider {
  #url;
  #session;
  #tokens = new Map();
  #requests = new Map();

  constructor(url, session) {
    this.#url = accounts(url);
    this.#session = typeof session === "string" ? session : undefined;
  }

  static async login(url, email, password) {
    const { session } = await post(`${accounts(url)}/login`, { email, password });
    return new ThalwegTokenProvider(url, session);
  }

  async fetchOrdererToken(tenantId, documentId = "", refresh = false) {
    const key = JSON.stringify([tenantId, documentId]);
    const known = this.#tokens.get(key);
    if (!refresh && known !== undefined && known.expires - MARGIN_MILLIS > Date.now()) {
      return { jwt: known.token, fromCache: true };
    }
    // Concurrent calls wait for the same response.
    let request = this.#requests.get(key);
    if (request === undefined) {
      const url = `${this.#url}/tenants/${encodeURIComponent(tenantId)}/token`;
      request = post(url, { document: documentId }, this.#session).finally(() => this.#requests.delete(key));
      this.#requests.set(key, request);
    }
    const answer = await request;
    this.#tokens.set(key, answer);
    return { jwt: answer.token, fromCache: false };
  }

  fetchStorageToken(tenantId, documentId, refresh) {
    return this.fetchOrdererToken(tenantId, documentId, refresh);
  }

  async fetchToken({ tenantId, documentId, refresh }) {
    return (await this.fetchOrdererToken(tenantId, documentId, refresh)).jwt;
  }
}
