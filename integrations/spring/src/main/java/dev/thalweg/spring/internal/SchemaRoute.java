package dev.thalweg.spring.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.DocumentTokens.Refusal;
import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.LinkModule;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.security.core.Authentication;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/** Gives {@code thalweg-document} the schema of a linked document, if its user may open that. */
final class SchemaRoute implements PageFeature {
    static final String PATH = "/schema";
    private static final MediaType JAVASCRIPT = new MediaType("text", "javascript", StandardCharsets.UTF_8);

    private final List<LinkDefinition> links;
    private final DocumentTokens tokens;
    /* By prefix. A type that JavaScript cannot have must not keep an application without such pages from starting. */
    private final Map<String, byte[]> modules = new ConcurrentHashMap<>();
    private final Map<String, JsonObject> descriptions = new ConcurrentHashMap<>();

    SchemaRoute(List<RowLink> links, DocumentTokens tokens) {
        this.links = links.stream().map(LinkDefinition::of).toList();
        this.tokens = tokens;
    }

    @Override
    public List<Route> routes() {
        return links.isEmpty() ? List.of() : List.of(new Route(HttpMethod.GET, PATH, this::schema));
    }

    private ServerResponse schema(ServerRequest request, Authentication user, @Nullable String tenantId)
            throws Refusal {
        String id = request.param("document").orElse("");
        if (tokens.decide(user, tenantId, id).tenantId() != null && tenantId == null) {
            // After a switch in another tab, the page would open the row with the same key in another tenant.
            throw new Refusal(400,
                    "The application has a TenantResolver, so thalweg-document needs the attribute tenant");
        }
        LinkDefinition link = links.stream().filter(each -> id.startsWith(each.prefix)).findFirst()
                .orElseThrow(() -> new Refusal(404, "The id '" + id + "' does not begin with the prefix of a RowLink"));
        String format = request.param("format").orElse("");
        return switch (format) {
            case "" -> ServerResponse.ok().cacheControl(CacheControl.noStore()).contentType(JAVASCRIPT)
                    .body(modules.computeIfAbsent(link.prefix,
                            prefix -> LinkModule.of(link).getBytes(StandardCharsets.UTF_8)));
            case "json" ->
                    PageRoutes.json(200, descriptions.computeIfAbsent(link.prefix, prefix -> LinkModule.json(link)));
            default -> throw new Refusal(400, "The parameter format must be json or missing, was '" + format + "'");
        };
    }
}
