package org.example.organizations;

import dev.thalweg.embedded.TenantQuota;
import dev.thalweg.embedded.ThalwegTenants;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.TenantResolver;
import java.util.Optional;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The application of SpringTenantsIT. Its user works in one organization at a time, and is a guest of "partner". */
@SpringBootApplication(exclude = DataSourceAutoConfiguration.class)
@RestController
public class Organizations {
    private static volatile String current;

    private final ThalwegTenants tenants;

    Organizations(ThalwegTenants tenants) {
        this.tenants = tenants;
    }

    @Bean
    static TenantResolver resolver() {
        return new TenantResolver() {
            @Override
            public Optional<String> tenantOf(Authentication user) {
                return Optional.ofNullable(current);
            }

            @Override
            public boolean permits(Authentication user, String tenantId) {
                return tenantId.equals(current) || tenantId.equals("partner");
            }
        };
    }

    @Bean
    static DocumentAuthorizer access() {
        return (user, id) -> Optional.of(DocumentRole.EDITOR);
    }

    // GET, so that the test needs no CSRF token.

    @GetMapping("/switch/{tenant}")
    void switchTo(@PathVariable String tenant) throws Exception {
        tenants.create(tenant);
        current = tenant;
    }

    @GetMapping("/quota/{bytes}/{documents}/{sockets}")
    void limit(@PathVariable long bytes, @PathVariable long documents, @PathVariable long sockets) throws Exception {
        tenants.get(current).setQuota(TenantQuota.DEFAULT.withBytes(bytes).withDocuments(documents).withSockets(sockets));
    }
}
