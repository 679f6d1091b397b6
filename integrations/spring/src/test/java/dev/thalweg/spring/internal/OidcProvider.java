package dev.thalweg.spring.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.core.AuthorizationGrantType;

/** Logs Ada in with OpenID Connect. A client passes its nonce as the code, which also becomes the id of the provider's session. */
final class OidcProvider implements AutoCloseable {
    private final RSAKey key = new RSAKeyGenerator(2048).generate();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String issuer = "http://127.0.0.1:" + server.getAddress().getPort();

    OidcProvider() throws IOException, JOSEException {
        serve("/keys", form -> new JWKSet(key).toString());
        serve("/token", form -> {
            String code = form.replaceFirst(".*\\bcode=([^&]+).*", "$1");
            return "{\"access_token\":\"a\",\"token_type\":\"Bearer\",\"id_token\":\"%s\"}"
                    .formatted(sign(claims(code).claim("nonce", code)));
        });
        server.start();
    }

    ClientRegistration registration() {
        return ClientRegistration.withRegistrationId("provider").clientId("shop").clientSecret("secret").scope("openid")
                .authorizationGrantType(AuthorizationGrantType.AUTHORIZATION_CODE).issuerUri(issuer)
                .redirectUri("{baseUrl}/login/oauth2/code/provider").authorizationUri(issuer + "/authorize")
                .tokenUri(issuer + "/token").jwkSetUri(issuer + "/keys").build();
    }

    /** Returns the token with which the provider reports that one of its sessions has ended. */
    String logoutToken(String code) {
        return sign(claims(code).jwtID(code).claim("events",
                Map.of("http://schemas.openid.net/event/backchannel-logout", Map.of())));
    }

    private JWTClaimsSet.Builder claims(String code) {
        long now = Instant.now().getEpochSecond();
        return new JWTClaimsSet.Builder().issuer(issuer).subject("ada").audience("shop").claim("sid", code)
                .claim("iat", now).claim("exp", now + 600);
    }

    private String sign(JWTClaimsSet.Builder claims) {
        try {
            var token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256), claims.build());
            token.sign(new RSASSASigner(key));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    private void serve(String path, UnaryOperator<String> json) {
        server.createContext(path, exchange -> {
            try (exchange) {
                String body = json.apply(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        });
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
