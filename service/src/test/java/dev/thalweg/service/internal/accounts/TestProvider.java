package dev.thalweg.service.internal.accounts;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** A login provider on the loopback interface, where the same user is always logged in. */
final class TestProvider implements AutoCloseable {
    static final String CLIENT = "thalweg";
    static final String SECRET = "the client's secret";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final RSAKey key = new RSAKeyGenerator(2048).keyID("1").generate();
    /* The parameters of each login by its code. */
    private final Map<String, Map<String, String>> logins = new ConcurrentHashMap<>();
    /* Replaces the nonce in ID tokens, or empty. */
    volatile String forgedNonce = "";
    /* Follows the address in the issuer that the configuration names. */
    volatile String issuerPath = "";
    /* Whether GitHub's route knows another secret. */
    volatile boolean otherSecret;

    TestProvider() throws Exception {
        route("/.well-known/openid-configuration", (exchange, parameters) -> """
                {"issuer":"ISSUERPATH","authorization_endpoint":"ISSUER/authorize","token_endpoint":"ISSUER/token",
                "jwks_uri":"ISSUER/keys","response_types_supported":["code"],"subject_types_supported":["public"],
                "id_token_signing_alg_values_supported":["RS256"]}""".replace("ISSUER", address())
                .replace("PATH", issuerPath));
        route("/keys", (exchange, parameters) -> new JWKSet(key.toPublicJWK()).toString());
        route("/authorize", this::authorize);
        route("/login/oauth/authorize", this::authorize);
        route("/token", (exchange, parameters) -> {
            String basic = Base64.getEncoder().encodeToString((CLIENT + ":" + URLEncoder.encode(SECRET,
                    StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8));
            require(("Basic " + basic).equals(exchange.getRequestHeaders().getFirst("Authorization")));
            Map<String, String> login = redeem(parameters);
            SignedJWT token = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.RS256).keyID("1").build(),
                    new JWTClaimsSet.Builder().issuer(address()).audience(CLIENT).subject("subject-7")
                            .claim("name", "Ada Lovelace")
                            .claim("nonce", forgedNonce.isEmpty() ? login.get("nonce") : forgedNonce)
                            .issueTime(new Date()).expirationTime(new Date(System.currentTimeMillis() + 60_000))
                            .build());
            token.sign(new RSASSASigner(key));
            return "{\"access_token\":\"a\",\"token_type\":\"Bearer\",\"id_token\":\"" + token.serialize() + "\"}";
        });
        route("/login/oauth/access_token", (exchange, parameters) -> {
            if (otherSecret) {
                return "{\"error\":\"incorrect_client_credentials\",\"error_description\":\"Wrong\\nsecret\"}";
            }
            require(SECRET.equals(parameters.get("client_secret")));
            redeem(parameters);
            return "{\"access_token\":\"gho_1\",\"token_type\":\"bearer\",\"scope\":\"\"}";
        });
        route("/user", (exchange, parameters) -> {
            require("Bearer gho_1".equals(exchange.getRequestHeaders().getFirst("Authorization")));
            return "{\"login\":\"ada\",\"id\":7,\"name\":null}";
        });
        server.start();
    }

    private interface Route {
        String respond(HttpExchange exchange, Map<String, String> parameters) throws Exception;
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void route(String path, Route route) {
        server.createContext(path, exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String query = exchange.getRequestURI().getRawQuery();
            int status = 200;
            String text;
            try {
                text = route.respond(exchange, parameters(body.isEmpty() ? query == null ? "" : query : body));
            } catch (Exception e) {
                status = 400;
                text = "{\"error\":\"invalid_request\",\"error_description\":\"" + e.getMessage() + "\"}";
            }
            send(exchange, text.isEmpty() ? 302 : status, text);
        });
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    static Map<String, String> parameters(String text) {
        Map<String, String> parameters = new HashMap<>();
        for (String pair : text.split("&", -1)) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                parameters.put(pair.substring(0, equals),
                        URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8));
            }
        }
        return parameters;
    }

    private String authorize(HttpExchange exchange, Map<String, String> parameters) {
        require(CLIENT.equals(parameters.get("client_id")) && "S256".equals(parameters.get("code_challenge_method")));
        String code = UUID.randomUUID().toString();
        logins.put(code, parameters);
        exchange.getResponseHeaders().set("Location", URI.create(parameters.get("redirect_uri")) + "?code=" + code
                + "&state=" + parameters.get("state"));
        return "";
    }

    private Map<String, String> redeem(Map<String, String> parameters) throws Exception {
        Map<String, String> login = logins.remove(parameters.get("code"));
        require(login != null && login.get("redirect_uri").equals(parameters.get("redirect_uri")));
        byte[] digest = MessageDigest.getInstance("SHA-256")
                .digest(parameters.get("code_verifier").getBytes(StandardCharsets.US_ASCII));
        require(Base64.getUrlEncoder().withoutPadding().encodeToString(digest).equals(login.get("code_challenge")));
        return login;
    }

    private static void require(boolean correct) {
        if (!correct) {
            throw new IllegalArgumentException("incorrect request");
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
