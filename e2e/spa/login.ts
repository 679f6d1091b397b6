// Stands for an application's login with OpenID Connect. The backend of the test issues the tokens, each different from the last.
// A test that needs a renewal answers the request for the provider's token endpoint itself.
import { User, UserManager } from "oidc-client-ts";

const parameters = new URLSearchParams(location.search);

export const API = parameters.get("api")!;
export const users = new UserManager({
    authority: API,
    client_id: "shop",
    redirect_uri: location.origin,
    automaticSilentRenew: false,
    metadata: { token_endpoint: `${location.origin}/provider/token` },
});

export async function logIn(name: string, seconds = 600): Promise<void> {
    const token = await (await fetch(`${API}/test/token?user=${name}&seconds=${seconds}`)).text();
    await users.storeUser(
        new User({
            access_token: token,
            refresh_token: name,
            token_type: "Bearer",
            expires_at: Math.floor(Date.now() / 1000) + seconds,
            profile: { sub: name, iss: API, aud: "shop", exp: 0, iat: 0 },
        }),
    );
}

/** Logs in the user in the address, and returns the options of `setBackend` for them. */
export async function withToken(): Promise<{ fetch(url: string, init: RequestInit): Promise<Response> }> {
    await logIn(parameters.get("user")!);
    const { access_token: token } = (await users.getUser())!;
    return {
        fetch: (url, init) => fetch(url, { ...init, headers: { ...init.headers, Authorization: `Bearer ${token}` } }),
    };
}
