// Starts oidc-provider on the loopback interface, and prints its issuer. The same user logs in without a page.
// usage: node provider.mjs CALLBACK SECRET
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import Provider from "oidc-provider";

const [callback, secret] = process.argv.slice(2);
const server = createServer().listen(0, "127.0.0.1");
await once(server, "listening");
const issuer = `http://127.0.0.1:${server.address().port}`;

const key = (type, options) => generateKeyPairSync(type, options).privateKey.export({ format: "jwk" });
const client = (id, more) => ({ client_id: id, client_secret: secret, redirect_uris: [callback], ...more });
const algorithms = ["RS256", "PS256", "ES256", "HS256"];

const provider = new Provider(issuer, {
  clients: [
    ...algorithms.map((algorithm) => client(algorithm.toLowerCase(), { id_token_signed_response_alg: algorithm })),
    client("no-profile", { scope: "openid" }),
    client("other-secret", { client_secret: `not ${secret}` }),
    client("unassigned"),
  ],
  jwks: { keys: [key("rsa", { modulusLength: 2048 }), key("ec", { namedCurve: "P-256" })] },
  enabledJWA: { idTokenSigningAlgValues: algorithms },
  scopes: ["openid", "profile"],
  claims: { openid: ["sub"], profile: ["name"] },
  cookies: { keys: [secret] },
  features: { devInteractions: { enabled: false } },
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, name: "Grace Hopper" }) }),
});

async function interact(request, response) {
  const { params } = await provider.interactionDetails(request, response);
  const grant = new provider.Grant({ accountId: "u-1906", clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  await provider.interactionFinished(request, response, params.client_id === "unassigned"
    ? { error: "access_denied", error_description: "not assigned to this application" }
    : { login: { accountId: "u-1906" }, consent: { grantId: await grant.save() } });
}

const handle = provider.callback();
server.on("request", (request, response) => (request.url.startsWith("/interaction/") ? interact : handle)(request, response));
console.log(`issuer ${issuer}`);
