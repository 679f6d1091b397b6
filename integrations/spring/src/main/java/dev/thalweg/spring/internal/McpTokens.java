package dev.thalweg.spring.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.converter.Converter;
import org.springframework.http.HttpStatus;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.core.DelegatingOAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtDecoderInitializationException;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.JwtIssuerValidator;
import org.springframework.security.oauth2.jwt.JwtTimestampValidator;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.jwt.SupplierJwtDecoder;
import org.springframework.security.oauth2.server.resource.BearerTokenError;
import org.springframework.security.oauth2.server.resource.BearerTokenErrors;
import org.springframework.security.oauth2.server.resource.InvalidBearerTokenException;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationConverter;
import org.springframework.util.StringUtils;
import org.springframework.web.client.RestTemplate;

/**
 * Checks the access tokens of MCP clients, and returns their users. Its decoder is no bean: Spring Boot would then accept
 * these tokens for all pages, in place of its form login.
 */
final class McpTokens implements AuthenticationManager {
    private static final Duration PROVIDER_TIMEOUT = Duration.ofSeconds(10);
    /* Tools refuse a token in its last second, and a client renews it only after a 401. */
    private static final Duration MIN_VALIDITY = Duration.ofSeconds(2);
    private static final ResolvableType CONVERTER = ResolvableType
            .forType(new ParameterizedTypeReference<Converter<Jwt, ? extends Authentication>>() {});

    private final ThalwegProperties.Mcp settings;
    private final JwtDecoder decoder;
    private final Converter<Jwt, ? extends Authentication> users;

    McpTokens(ThalwegProperties.Mcp settings, BeanFactory beans) {
        this.settings = settings;
        // The application starts even if the provider is down.
        decoder = new SupplierJwtDecoder(() -> discover(settings.issuer()));
        users = beans.<Converter<Jwt, ? extends Authentication>>getBeanProvider(CONVERTER)
                .getIfAvailable(JwtAuthenticationConverter::new);
    }

    // Spring Security's builder accepts no RestClient.
    @SuppressWarnings("removal")
    private static JwtDecoder discover(String issuer) {
        var requests = new SimpleClientHttpRequestFactory();
        requests.setConnectTimeout(PROVIDER_TIMEOUT);
        requests.setReadTimeout(PROVIDER_TIMEOUT);
        // Spring's default validators refuse the type at+jwt, which RFC 9068 gives to access tokens.
        NimbusJwtDecoder decoder = NimbusJwtDecoder.withIssuerLocation(issuer)
                // Otherwise only the algorithms of the provider's first keys would count, until a restart.
                .jwsAlgorithms(algorithms -> algorithms.addAll(List.of(SignatureAlgorithm.values())))
                .restOperations(new RestTemplate(requests)).validateType(false).build();
        decoder.setJwtValidator(
                new DelegatingOAuth2TokenValidator<>(new JwtIssuerValidator(issuer), new JwtTimestampValidator()));
        return decoder;
    }

    @Override
    public Authentication authenticate(Authentication bearer) {
        Jwt token = decode(String.valueOf(bearer.getCredentials()));
        String audience = settings.audience().isEmpty() ? settings.url() : settings.audience();
        List<String> audiences = Objects.requireNonNullElse(token.getAudience(), List.of());
        if (!audiences.contains(audience)) {
            throw new InvalidBearerTokenException("The token is for " + audiences + ", and not for " + audience);
        }
        Instant expiry = token.getExpiresAt();
        if (expiry == null || expiry.isBefore(Instant.now().plus(MIN_VALIDITY))) {
            throw new InvalidBearerTokenException(expiry == null ? "The token has no expiry" : "The token has expired");
        }
        if (token.hasClaim("cnf")) {
            throw new InvalidBearerTokenException("Tokens that are bound to a key of the client are not supported");
        }
        if (!scopesOf(token).containsAll(settings.required())) {
            String scopes = String.join(" ", settings.required());
            throw new OAuth2AuthenticationException(
                    BearerTokenErrors.insufficientScope("The token needs the scopes " + scopes, scopes));
        }
        return userOf(token);
    }

    private Jwt decode(String token) {
        try {
            return decoder.decode(token);
        } catch (BadJwtException e) {
            throw new InvalidBearerTokenException(String.valueOf(e.getMessage()), e);
        } catch (JwtException | JwtDecoderInitializationException e) {
            LogFactory.getLog(McpTokens.class).warn("Cannot get the keys of " + settings.issuer(), e);
            throw refusal(HttpStatus.SERVICE_UNAVAILABLE, "temporarily_unavailable",
                    "The application cannot get the keys of its identity provider", e);
        }
    }

    /* They are read from the token, because the application's converter may drop them. */
    private static List<String> scopesOf(Jwt token) {
        return Stream.of("scope", "scp").map(token::getClaimAsStringList).filter(Objects::nonNull)
                .flatMap(List::stream).flatMap(scopes -> Stream.of(scopes.split(" "))).toList();
    }

    private Authentication userOf(Jwt token) {
        Authentication user;
        try {
            user = users.convert(token);
        } catch (AuthenticationException e) {
            // After a 401, the client would log in as the same user again.
            throw refusal(HttpStatus.FORBIDDEN, "access_denied", "The application does not admit this user", e);
        } catch (RuntimeException e) {
            LogFactory.getLog(McpTokens.class).error("Cannot convert the token of an MCP client", e);
            throw refusal(HttpStatus.INTERNAL_SERVER_ERROR, "server_error",
                    "The application has failed. Its log has the details.", e);
        }
        if (user == null || !StringUtils.hasText(user.getName())) {
            throw new InvalidBearerTokenException("The token names no user");
        }
        return user;
    }

    private static OAuth2AuthenticationException refusal(HttpStatus status, String code, String reason,
            Exception cause) {
        return new OAuth2AuthenticationException(new BearerTokenError(code, status, reason, null), cause);
    }
}
