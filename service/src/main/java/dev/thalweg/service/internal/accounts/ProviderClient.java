package dev.thalweg.service.internal.accounts;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.AccessTokenResponse;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationRequest;
import com.nimbusds.oauth2.sdk.GeneralException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sends requests to a {@link LoginProvider}. Blocks. */
final class ProviderClient {
    private static final System.Logger LOG = SafeLog.of(ProviderClient.class);
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int MAX_KEYS_BYTES = 100_000;
    private static final int RETRY_SECONDS = 5;
    private static final String GOOGLE = "accounts.google.com";

    private final LoginProvider provider;
    private final URI callback;
    private volatile @Nullable OIDCProviderMetadata metadata;

    /** @param callback where the provider sends users back to */
    ProviderClient(LoginProvider provider, URI callback) {
        this.provider = provider;
        this.callback = callback;
    }

    /** The secrets of one login, which only this service knows. */
    record Attempt(State state, Nonce nonce, CodeVerifier verifier) {
        static Attempt create() {
            return new Attempt(new State(), new Nonce(), new CodeVerifier());
        }
    }

    /**
     * A user of the provider.
     *
     * @param name may send a request, so it is asked for only when an account is created
     */
    record Profile(String subject, Supplier<String> name) {}

    /** Reads the provider's configuration and logs what is wrong with it, so that the operator knows before users do. */
    void check() {
        try {
            if (provider instanceof LoginProvider.OpenId openId) {
                metadata(openId);
            }
        } catch (IOException | GeneralException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, unusable(e) + (e instanceof ProviderException ? "" : " (" + e + ")"));
        }
    }

    /** Logs why a login has failed, and returns the message for the user. */
    String failed(Exception cause) {
        String message = "The login with " + provider.id() + " failed";
        if (cause instanceof ProviderException) {
            message += ": " + cause.getMessage();
            LOG.log(System.Logger.Level.WARNING, message);
        } else {
            LOG.log(System.Logger.Level.WARNING, message, cause);
        }
        return message;
    }

    private String unusable(Exception cause) {
        return "The login provider '" + provider.id() + "' "
                + (cause instanceof GeneralException ? "cannot be used: " + cause.getMessage() : "does not respond");
    }

    /**
     * Returns the page of the provider where the user logs in.
     *
     * @throws AccountException with status 502 if the provider's configuration cannot be read or used
     */
    URI loginPage(Attempt attempt) throws AccountException {
        try {
            return authorization(attempt);
        } catch (IOException | GeneralException e) {
            LOG.log(System.Logger.Level.WARNING, unusable(e), e);
            throw new AccountException(502, unusable(e), RETRY_SECONDS);
        }
    }

    private URI authorization(Attempt attempt) throws IOException, GeneralException {
        ClientID client = new ClientID(provider.clientId());
        return switch (provider) {
            case LoginProvider.OpenId openId -> new AuthenticationRequest.Builder(ResponseType.CODE,
                    new Scope("openid", "profile"), client, callback)
                    .endpointURI(metadata(openId).getAuthorizationEndpointURI()).state(attempt.state())
                    .nonce(attempt.nonce()).codeChallenge(attempt.verifier(), CodeChallengeMethod.S256).build().toURI();
            case LoginProvider.GitHub gitHub -> new AuthorizationRequest.Builder(ResponseType.CODE, client)
                    .endpointURI(resolve(gitHub.web(), "/login/oauth/authorize")).redirectionURI(callback)
                    .state(attempt.state()).codeChallenge(attempt.verifier(), CodeChallengeMethod.S256).build().toURI();
        };
    }

    /**
     * Returns the user who logged in.
     *
     * @param parameters of the callback
     */
    Profile profile(Attempt attempt, Map<String, String> parameters)
            throws IOException, GeneralException, ProtocolException {
        String code = parameters.getOrDefault("code", "");
        if (code.isBlank()) {
            throw ProviderException.reported(parameters.getOrDefault("error", "the provider sent no code"),
                    parameters.get("error_description"));
        }
        AuthorizationCodeGrant grant = new AuthorizationCodeGrant(new AuthorizationCode(code), callback,
                attempt.verifier());
        return switch (provider) {
            case LoginProvider.OpenId openId -> {
                OIDCProviderMetadata known = metadata(openId);
                // Providers share the callback, and none may receive the code of another (RFC 9207).
                String issuer = parameters.get("iss");
                if (issuer != null && !issuer.equals(known.getIssuer().getValue())) {
                    throw new ProviderException("the response is from the issuer " + issuer);
                }
                yield openIdProfile(known, attempt, grant);
            }
            case LoginProvider.GitHub gitHub -> gitHubProfile(gitHub, grant);
        };
    }

    private OIDCProviderMetadata metadata(LoginProvider.OpenId openId) throws IOException, GeneralException {
        OIDCProviderMetadata known = metadata;
        if (known == null) {
            URI address = resolve(openId.issuer(), "/.well-known/openid-configuration");
            HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, address));
            String issuer = response.indicatesSuccess() ? text(object(response), "issuer") : null;
            if (issuer == null) {
                throw new ProviderException(address + " has no OpenID configuration (status "
                        + response.getStatusCode() + ")");
            }
            // With and without a slash at its end, an issuer has its configuration at the same address.
            if (!withoutSlash(issuer).equals(withoutSlash(openId.issuer().toString()))) {
                throw new ProviderException("its issuer is " + issuer + ", but " + openId.issuer() + " is configured"
                        + (issuer.contains("{") ? "; configure the issuer of your organization's directory" : ""));
            }
            known = OIDCProviderMetadata.parse(response.getBody());
            metadata = known;
        }
        return known;
    }

    private ClientAuthentication authentication(boolean basic) {
        ClientID client = new ClientID(provider.clientId());
        Secret secret = new Secret(provider.clientSecret());
        return basic ? new ClientSecretBasic(client, secret) : new ClientSecretPost(client, secret);
    }

    private static HTTPResponse send(HTTPRequest request) throws IOException {
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        request.setAccept("application/json");
        return request.send();
    }

    /* Returns an empty object if the body is something else. */
    private static JsonObject object(HTTPResponse response) {
        try {
            return response.getBody() != null && JsonValue.parse(response.getBody()) instanceof JsonObject body ? body
                    : JsonObject.EMPTY;
        } catch (ProtocolException e) {
            return JsonObject.EMPTY;
        }
    }

    private static @Nullable String text(JsonObject object, String name) {
        return object.get(name) instanceof JsonString text && !text.value().isBlank() ? text.value() : null;
    }

    /* Returns a response with tokens. GitHub reports errors with status 200. */
    private HTTPResponse redeem(URI endpoint, boolean basic, AuthorizationCodeGrant grant)
            throws IOException, ProviderException {
        HTTPResponse response = send(new TokenRequest.Builder(endpoint, authentication(basic), grant).build()
                .toHTTPRequest());
        JsonObject body = object(response);
        String error = text(body, "error");
        if (error != null) {
            throw ProviderException.reported(error, text(body, "error_description"));
        }
        if (!response.indicatesSuccess()) {
            throw new ProviderException("the request for a token has status " + response.getStatusCode());
        }
        return response;
    }

    private Profile openIdProfile(OIDCProviderMetadata known, Attempt attempt, AuthorizationCodeGrant grant)
            throws IOException, GeneralException {
        List<ClientAuthenticationMethod> methods = known.getTokenEndpointAuthMethods();
        boolean basic = methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC);
        OIDCTokens tokens = OIDCTokenResponse.parse(redeem(known.getTokenEndpointURI(), basic, grant)).getOIDCTokens();
        if (!(tokens.getIDToken() instanceof SignedJWT token)) {
            throw new ProviderException("the provider sent no ID token, or one that is encrypted or not signed");
        }
        try {
            IDTokenClaimsSet claims = validator(known, token).validate(token, attempt.nonce());
            String subject = claims.getSubject().getValue();
            JsonObject inToken = JsonCasts.object(JsonValue.parse(claims.toJSONString()), "claims");
            return new Profile(subject, () -> name(subject, inToken, known, tokens.getAccessToken()));
        } catch (BadJOSEException | JOSEException | ProtocolException e) {
            throw new GeneralException("invalid ID token: " + e.getMessage(), e);
        }
    }

    /*
     * Which algorithm a provider uses depends on how this client is registered there, so the token names it. The key
     * never comes from the token: it is one of the provider's, or for HMAC the client's secret.
     */
    IDTokenValidator validator(OIDCProviderMetadata known, SignedJWT token)
            throws IOException, ProviderException {
        JWSAlgorithm algorithm = token.getHeader().getAlgorithm();
        Map<String, Object> claims = token.getPayload().toJSONObject();
        // Google's tokens name their issuer with or without the scheme.
        Issuer issuer = known.getIssuer().getValue().equals("https://" + GOOGLE) && claims != null
                && GOOGLE.equals(claims.get("iss")) ? new Issuer(GOOGLE) : known.getIssuer();
        ClientID client = new ClientID(provider.clientId());
        List<JWSAlgorithm> offered = known.getIDTokenJWSAlgs();
        if (JWSAlgorithm.Family.RSA.contains(algorithm) || JWSAlgorithm.Family.EC.contains(algorithm)) {
            return new IDTokenValidator(issuer, client, algorithm, known.getJWKSetURI().toURL(),
                    new DefaultResourceRetriever(TIMEOUT_MILLIS, TIMEOUT_MILLIS, MAX_KEYS_BYTES));
        }
        if (JWSAlgorithm.Family.HMAC_SHA.contains(algorithm) && offered != null && offered.contains(algorithm)) {
            return new IDTokenValidator(issuer, client, algorithm, new Secret(provider.clientSecret()));
        }
        throw new ProviderException("the ID token is signed with " + algorithm + "; supported are RSA, ECDSA, and HMAC"
                + " if the provider's configuration lists it");
    }

    /* A provider may have the profile only at its UserInfo endpoint (OpenID Connect Core, section 5.4). */
    private String name(String subject, JsonObject inToken, OIDCProviderMetadata known, AccessToken token) {
        URI endpoint = known.getUserInfoEndpointURI();
        JsonObject info = JsonObject.EMPTY;
        if (text(inToken, "name") == null && endpoint != null) {
            try {
                info = user(endpoint, token);
                if (!subject.equals(text(info, "sub"))) {
                    info = JsonObject.EMPTY;
                    throw new ProviderException("the profile is not that of the user");
                }
            } catch (IOException | ProviderException e) {
                // The user can still log in, and change the name.
                LOG.log(System.Logger.Level.WARNING, "The name of a user of " + provider.id() + " cannot be read", e);
            }
        }
        for (List<String> parts : List.of(List.of("name"), List.of("given_name", "family_name"),
                List.of("preferred_username"), List.of("nickname"))) {
            for (JsonObject claims : List.of(inToken, info)) {
                String name = parts.stream().map(part -> text(claims, part)).filter(Objects::nonNull)
                        .collect(Collectors.joining(" "));
                if (!name.isEmpty()) {
                    return name;
                }
            }
        }
        return subject;
    }

    private static JsonObject user(URI endpoint, AccessToken token) throws IOException, ProviderException {
        HTTPRequest request = new HTTPRequest(HTTPRequest.Method.GET, endpoint);
        request.setAuthorization(token.toAuthorizationHeader());
        HTTPResponse profile = send(request);
        if (!profile.indicatesSuccess()) {
            throw new ProviderException("the request for the profile has status " + profile.getStatusCode());
        }
        return object(profile);
    }

    /* GitHub has OAuth without OpenID Connect: the user's profile is requested with the access token. */
    private Profile gitHubProfile(LoginProvider.GitHub gitHub, AuthorizationCodeGrant grant)
            throws IOException, GeneralException, ProtocolException {
        AccessToken token = AccessTokenResponse.parse(redeem(resolve(gitHub.web(), "/login/oauth/access_token"), false,
                grant)).getTokens().getAccessToken();
        JsonObject user = user(resolve(gitHub.api(), "/user"), token);
        String name = Objects.requireNonNullElse(text(user, "name"), user.string("login"));
        // Names of accounts can change, ids cannot.
        return new Profile(user.require("id").toJson(), () -> name);
    }

    private static URI resolve(URI base, String path) {
        return URI.create(withoutSlash(base.toString()) + path);
    }

    static String withoutSlash(String url) {
        return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
    }
}
