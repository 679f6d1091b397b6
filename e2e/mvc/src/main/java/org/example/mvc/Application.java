package org.example.mvc;

import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import jakarta.persistence.EntityManager;
import java.util.Optional;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.format.FormatterRegistry;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** An application in which the same rows can be edited with a plain form and with a shared one. */
@SpringBootApplication
class Application {
    public static void main(String[] arguments) {
        SpringApplication.run(Application.class, arguments);
        System.out.println("Ready");
    }

    @Bean
    RowLink samples() {
        var type = DocumentType.of(parts -> parts.tree("sample", TreeTypes.of("mvc", Sample.Form.class)));
        return RowLink.of("sample-", type, Sample.Form.class, Sample.class)
                .allowReference("reference", Label.class, (label, write) -> true)
                .allowReference("referenceSet", Label.class, (label, write) -> true);
    }

    @Bean
    RowLink customers() {
        var type = DocumentType.of(parts -> parts.tree("customer", TreeTypes.of("mvc", Customer.Form.class)));
        return RowLink.of("customer-", type, Customer.Form.class, Customer.class);
    }

    /** Spring Data would do the same for an entity with a repository. */
    @Bean
    WebMvcConfigurer labels(EntityManager entities) {
        return new WebMvcConfigurer() {
            @Override
            public void addFormatters(FormatterRegistry registry) {
                registry.addConverter(String.class, Label.class,
                        key -> key.isEmpty() ? null : entities.find(Label.class, Long.valueOf(key)));
                registry.addConverter(Label.class, String.class, Label::toString);
            }
        };
    }

    @Bean
    DocumentAuthorizer access() {
        return (user, id) -> Optional.of(DocumentRole.EDITOR);
    }

    @Bean
    UserDetailsService users() {
        return name -> User.withUsername(name).password("{noop}secret").build();
    }
}
