export const session = await api<{ user: string; csrf: string }>("/session");

/** Sends a GET, or a POST if there are parameters. */
export async function api<T>(path: string, parameters?: Record<string, string>): Promise<T> {
  const body = parameters && new URLSearchParams({ ...parameters, _csrf: session.csrf });
  const response = await fetch(`/api${path}`, { method: body ? "POST" : "GET", body });
  if (!response.ok || response.redirected) throw new Error(`The request has failed with status ${response.status}.`);
  return response.json();
}
