// Stands for an application's login with OpenID Connect. The backend of the test issues the tokens, each different from the last.
import { User, UserManager } from "oidc-client-ts";

const parameters = new URLSearchParams(location.search);

export const API = parameters.get("api")!;
export const users = new UserManager({ authority: API, client_id: "shop", redirect_uri: location.origin, automaticSilentRenew: false });

export async function logIn(name: string): Promise<void> {
    const token = await (await fetch(`${API}/test/token?user=${name}`)).text();
    await users.storeUser(new User({ access_token: token, token_type: "Bearer", profile: { sub: name, iss: API, aud: "shop", exp: 0, iat: 0 } }));
}

/** Returns the options of `setBackend` for the user in the address. */
export async function withToken(): Promise<{ fetch(url: string, init: RequestInit): Promise<Response> }> {
    await logIn(parameters.get("user")!);
    const { access_token: token } = (await users.getUser())!;
    return { fetch: (url, init) => fetch(url, { ...init, headers: { ...init.headers, Authorization: `Bearer ${token}` } }) };
}
