package org.example.shop;

import com.nimbusds.jose.jwk.source.ImmutableSecret;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.RowLink;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.jose.jws.MacAlgorithm;
import org.springframework.security.oauth2.jwt.JwsHeader;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtEncoder;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.CrossOrigin;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.multipart.MultipartFile;

/** The resource server of the guide to single-page applications. Below {@code /test}, it has what tests need. */
@SpringBootApplication
@RestController
class Shop {
    @Entity(name = "Product")
    static class Product {
        @Id
        @GeneratedValue
        Long id;
        String name = "Pump";
        BigDecimal price;
        LocalDate launch;
        @Column(length = 100_000)
        String description = "<p>Quiet</p>";
    }

    record ProductForm(String name, Optional<BigDecimal> price, Optional<LocalDate> launch) {}

    private static final SecretKey KEY = new SecretKeySpec(new byte[32], "HmacSHA256");

    private final EntityManager entities;
    private final Map<String, byte[]> pictures = new ConcurrentHashMap<>();

    Shop(EntityManager entities) {
        this.entities = entities;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
        System.out.println("Ready");
    }

    @Bean
    static RowLink products() {
        var type = DocumentType.of(parts -> List.of(parts.tree("form", TreeTypes.of("shop", ProductForm.class)),
                parts.object("description", SharedString.TYPE), Comments.in(parts, "comments")));
        return RowLink.of("product-", type, ProductForm.class, Product.class).html("description");
    }

    @Bean
    static DocumentAuthorizer access() {
        return new DocumentAuthorizer() {
            @Override
            public Optional<DocumentRole> roleOf(Authentication user, String documentId) {
                return user.getName().equals("nora") ? Optional.empty() : Optional.of(DocumentRole.EDITOR);
            }

            @Override
            public JsonObject user(Authentication user) {
                String name = user.getPrincipal() instanceof Jwt token ? token.getClaimAsString("name") : null;
                return JsonObject.builder().put("id", user.getName())
                        .put("name", Objects.requireNonNullElse(name, user.getName())).build();
            }
        };
    }

    @Bean
    static Inbox inbox() {
        return Inbox.of("comments",
                (tenant, id) -> Optional.of(new Inbox.Page(id, "/products/" + id.substring("product-".length()))));
    }

    @Bean
    static JwtDecoder decoder() {
        return NimbusJwtDecoder.withSecretKey(KEY).build();
    }

    @Bean
    SecurityFilterChain api(HttpSecurity http, @Value("${shop.origin}") String origin) throws Exception {
        CorsConfiguration rules = new CorsConfiguration();
        rules.setAllowedOrigins(List.of(origin));
        rules.setAllowedMethods(List.of("GET", "POST"));
        rules.setAllowedHeaders(List.of("Authorization", "X-Requested-With"));
        rules.setExposedHeaders(List.of("WWW-Authenticate", "Location"));
        return http.cors(cors -> cors.configurationSource(request -> rules))
                .authorizeHttpRequests(all -> all.requestMatchers(HttpMethod.GET, "/pictures/*").permitAll()
                        .anyRequest().authenticated())
                .oauth2ResourceServer(server -> server.jwt(Customizer.withDefaults())).build();
    }

    @Bean
    @Order(0)
    SecurityFilterChain tests(HttpSecurity http) {
        return http.securityMatcher("/test/**").build();
    }

    @PostMapping("/pictures")
    ResponseEntity<Void> upload(@RequestParam MultipartFile file) throws IOException {
        String name = UUID.randomUUID().toString();
        pictures.put(name, file.getBytes());
        return ResponseEntity.created(URI.create("/pictures/" + name)).build();
    }

    @GetMapping(path = "/pictures/{name}", produces = MediaType.IMAGE_PNG_VALUE)
    byte[] picture(@PathVariable String name) {
        return pictures.get(name);
    }

    @CrossOrigin
    @GetMapping("/test/token")
    String token(@RequestParam String user, @RequestParam int seconds) {
        JwtClaimsSet claims = JwtClaimsSet.builder().subject(user).claim("name", "Dr. " + user)
                .id(UUID.randomUUID().toString()).expiresAt(Instant.now().plusSeconds(seconds)).build();
        return new NimbusJwtEncoder(new ImmutableSecret<>(KEY))
                .encode(JwtEncoderParameters.from(JwsHeader.with(MacAlgorithm.HS256).build(), claims)).getTokenValue();
    }

    @GetMapping("/test/rows/new")
    @Transactional
    String create() {
        Product product = new Product();
        entities.persist(product);
        return product.id.toString();
    }

    @GetMapping("/test/rows/{id}")
    @Transactional
    String row(@PathVariable long id) {
        Product product = entities.find(Product.class, id);
        return product.name + "|" + product.price + "|" + product.description;
    }
}
