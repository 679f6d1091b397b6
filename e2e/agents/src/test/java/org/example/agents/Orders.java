package org.example.agents;

import dev.thalweg.agents.AgentTools;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.embedded.ThalwegTenants;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.TenantResolver;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.web.SecurityFilterChain;

/** An application with two tenants, whose only code for agents is the first bean. Zoe belongs to south, all others to north. */
@SpringBootApplication
class Orders {
    record Order(String requester, int amount, boolean approved) {}

    record Parts(TypedTree<Order> order, SharedString terms, Comments comments) {}

    static final DocumentType<Parts> TYPE = DocumentType.of(parts -> new Parts(
            parts.tree("order", TreeTypes.of("shop", Order.class)), parts.object("terms", SharedString.TYPE),
            Comments.in(parts, "comments")));

    final Set<String> revoked = ConcurrentHashMap.newKeySet();
    final Set<String> guests = ConcurrentHashMap.newKeySet();
    final Map<String, Instant> invited = new ConcurrentHashMap<>();

    @Bean
    AgentTools tools() {
        return AgentTools.of("order", TYPE, id -> true).comments("comments").richText("terms").mayEdit("order")
                .finder((caller, words) -> Stream.of("north", "south").map(tenant -> new AgentTools.Found(tenant, words,
                        tenant + " for " + SecurityContextHolder.getContext().getAuthentication().getName())).toList());
    }

    @Bean
    EditRule<Parts> approvals() {
        return EditRule.of(TYPE, id -> true, edit -> {
            Order order = edit.after().order().root().value();
            if (order.amount() > 500 && !edit.authorities().contains("ROLE_MANAGER")) {
                edit.reject("Only managers order more than 500");
            } else if (order.amount() == 13 && edit.authorities().contains("AGENT")) {
                edit.reject("Agents do not order 13");
            } else if (order.approved() && edit.userId().equals(order.requester())) {
                edit.reject("Nobody approves their own order");
            } else if (order.approved() && edit.concurrent()) {
                edit.reject("The order has changed");
            }
        });
    }

    @Bean
    EditRule<Comments> authors() {
        return Comments.rule("comments", id -> true);
    }

    @Bean
    TenantResolver resolver() {
        return new TenantResolver() {
            @Override
            public Optional<String> tenantOf(Authentication user) {
                return Optional.of(user.getName().equals("zoe") ? "south" : "north");
            }

            @Override
            public boolean permits(Authentication user, String tenantId) {
                return guests.contains(user.getName()) || TenantResolver.super.permits(user, tenantId);
            }
        };
    }

    @Bean
    DocumentAuthorizer access() {
        return DocumentAuthorizer.perTenant(tenant -> new DocumentAuthorizer() {
            @Override
            public Optional<DocumentRole> roleOf(Authentication user, String id) {
                String name = SecurityContextHolder.getContext().getAuthentication().getName();
                if (id.equals("broken")) {
                    throw new IllegalStateException("the table MEMBERS is missing");
                }
                Set<String> editors = tenant.equals("north") ? Set.of("ada", "grace") : Set.of("zoe");
                return name.equals("nils") || revoked.contains(name) ? Optional.empty()
                        : Optional.of(editors.contains(name) ? DocumentRole.EDITOR : DocumentRole.VIEWER);
            }

            @Override
            public Set<String> writableParts(Authentication user, String id) {
                return user.getName().equals("cleo") ? Set.of("comments") : Set.of();
            }

            @Override
            public Set<String> suggestibleParts(Authentication user, String id) {
                return user.getName().equals("sue") ? Set.of("terms") : Set.of();
            }

            @Override
            public Optional<Instant> historySince(Authentication user, String id) {
                return Optional.ofNullable(invited.get(id));
            }

            @Override
            public JsonObject user(Authentication user) {
                return JsonObject.builder().put("id", user.getName()).put("name", user.getName().toUpperCase()).build();
            }
        }).withInternal((user, id) -> Optional.of(DocumentRole.EDITOR));
    }

    @Bean
    UserDetailsService users() {
        return name -> User.withUsername(name).password("{noop}secret").roles(name.equals("grace") ? "MANAGER" : "USER")
                .build();
    }

    /* Without a login, the tools themselves must refuse. */
    @Bean
    SecurityFilterChain security(HttpSecurity http) {
        return http.httpBasic(Customizer.withDefaults()).csrf(csrf -> csrf.disable()).build();
    }

    /** Creates an order with one id in both tenants, and returns that id. */
    static String create(ThalwegTenants tenants) {
        String id = UUID.randomUUID().toString();
        for (String tenant : Set.of("north", "south")) {
            tenants.find(tenant).orElseGet(() -> tenants.create(tenant)).client().open(id, TYPE, parts -> {
                parts.order().initialize(new Order("ada", 1, false));
                RichTexts.setMarkdown(parts.terms().collaborative(), "Delivery is on Monday at the " + tenant + " gate.");
            }).join().close();
        }
        return id;
    }
}
