package dev.thalweg.spring.visits;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Version;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.boot.security.autoconfigure.SecurityAutoConfiguration;
import org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterAutoConfiguration;
import org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration;
import org.springframework.boot.thymeleaf.autoconfigure.ThymeleafAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseBody;

/**
 * The application of {@link VisitBenchmark}. It has both a plain form and a link for its suppliers. It names its
 * auto-configurations, because the class path of the tests would add metrics and further filters to each request.
 */
@ImportAutoConfiguration({ThalwegAutoConfiguration.class, DataSourceAutoConfiguration.class,
    HibernateJpaAutoConfiguration.class, AopAutoConfiguration.class, TransactionAutoConfiguration.class,
    ValidationAutoConfiguration.class, TomcatServletWebServerAutoConfiguration.class,
    DispatcherServletAutoConfiguration.class, WebMvcAutoConfiguration.class, ThymeleafAutoConfiguration.class,
    SecurityAutoConfiguration.class, ServletWebSecurityAutoConfiguration.class, SecurityFilterAutoConfiguration.class})
@EntityScan
@Import(Registry.Pages.class)
class Registry {
    @Entity(name = "Supplier")
    static class Supplier {
        @Id
        long id;
        @Version
        int version;
        @NotBlank
        String name;
        String address;
        String town;
        String phone;
        String website;
        String remark;
        int paymentDays;
        int priority;
        BigDecimal creditLimit;
        LocalDate approved;
        @OneToMany(mappedBy = "supplier", cascade = CascadeType.ALL, orphanRemoval = true)
        @OrderBy("id")
        List<Depot> depots;
    }

    @Entity(name = "Depot")
    static class Depot {
        @Id
        long id;
        @ManyToOne
        Supplier supplier;
        String town;
        int leadDays;
    }

    record SupplierForm(String name, String address, String town, String phone, String website, String remark,
            int paymentDays, int priority, BigDecimal creditLimit, LocalDate approved, List<DepotRow> depots) {}

    record DepotRow(@Identifier String id, String town, int leadDays) {}

    /** What the plain form shows and posts. Templates can read only public classes. */
    public record Fields(int version, @NotBlank String name, String address, String town, String phone, String website,
            String remark, int paymentDays, int priority, BigDecimal creditLimit,
            @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate approved, List<DepotFields> depots) {}

    /** One row of the plain form. */
    public record DepotFields(String town, int leadDays) {}

    @Controller
    static class Pages {
        private final EmbeddedService service;
        @PersistenceContext
        private EntityManager entities;

        Pages(EmbeddedService service) {
            this.service = service;
        }

        @GetMapping("/plain/{key}")
        @Transactional(readOnly = true)
        String plain(@PathVariable long key, Model model) {
            Supplier row = entities.find(Supplier.class, key);
            model.addAttribute("fields", new Fields(row.version, row.name, row.address, row.town, row.phone,
                    row.website, row.remark, row.paymentDays, row.priority, row.creditLimit, row.approved,
                    row.depots.stream().map(depot -> new DepotFields(depot.town, depot.leadDays)).toList()));
            return "plain-supplier";
        }

        @PostMapping("/plain/{key}")
        @Transactional
        String save(@PathVariable long key, @Valid Fields fields) {
            Supplier row = entities.find(Supplier.class, key);
            if (row.version != fields.version()) {
                throw new IllegalStateException("the supplier " + key + " has been changed");
            }
            row.name = fields.name();
            row.address = fields.address();
            row.town = fields.town();
            row.phone = fields.phone();
            row.website = fields.website();
            row.remark = fields.remark();
            row.paymentDays = fields.paymentDays();
            row.priority = fields.priority();
            row.creditLimit = fields.creditLimit();
            row.approved = fields.approved();
            for (int i = 0; i < row.depots.size(); i++) {
                row.depots.get(i).town = fields.depots().get(i).town();
                row.depots.get(i).leadDays = fields.depots().get(i).leadDays();
            }
            return "redirect:/";
        }

        @GetMapping("/linked/{key}")
        String linked(@PathVariable long key, Model model) {
            model.addAttribute("key", key);
            return "linked-supplier";
        }

        @GetMapping("/stored")
        @ResponseBody
        String storedBytes() throws StoreException {
            return String.valueOf(ServerAccess.usage(service.server(), service.tenant()).bytes());
        }
    }

    @Bean
    RowLink suppliers() {
        return RowLink.of("supplier-",
                DocumentType.of(parts -> parts.tree("supplier", TreeTypes.of("registry", SupplierForm.class))),
                SupplierForm.class, Supplier.class);
    }

    @Bean
    DocumentAuthorizer access() {
        return (user, id) -> Optional.of(DocumentRole.EDITOR);
    }

    @Bean
    UserDetailsService users() {
        return name -> User.withUsername(name).password("{noop}secret").build();
    }

    public static void main(String[] args) {
        SpringApplication.run(Registry.class, args);
    }
}
