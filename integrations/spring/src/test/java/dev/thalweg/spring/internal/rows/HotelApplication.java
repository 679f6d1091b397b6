package dev.thalweg.spring.internal.rows;

import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import dev.thalweg.spring.hotel.Hotel;
import dev.thalweg.spring.test.TestClients;
import java.util.Optional;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** An application with the entities of {@link Hotel} and a second-level cache. Tests add its links. */
@ImportAutoConfiguration({ThalwegAutoConfiguration.class, DataSourceAutoConfiguration.class,
    HibernateJpaAutoConfiguration.class, ValidationAutoConfiguration.class})
@EntityScan(basePackageClasses = Hotel.class)
@Import(TestClients.class)
public class HotelApplication {
    @Bean
    DocumentAuthorizer access() {
        return (user, id) -> Optional.of(DocumentRole.EDITOR);
    }

    public static ConfigurableApplicationContext start(Class<?> links, String database, String... properties) {
        return new SpringApplicationBuilder(links, HotelApplication.class).web(WebApplicationType.NONE)
                .properties("spring.config.name=none", "spring.main.banner-mode=off", "logging.level.root=error",
                        "logging.level.org.hibernate=off", "logging.level.dev.thalweg.spring.RowLink=warn",
                        "spring.datasource.url=" + database, "spring.jpa.hibernate.ddl-auto=update",
                        "spring.jpa.properties.jakarta.persistence.sharedCache.mode=ALL",
                        "spring.jpa.properties.hibernate.cache.region.factory_class=" + MapCache.class.getName(),
                        "thalweg.tenant=acme", "thalweg.embedded.port=0", "thalweg.embedded.in-memory=true",
                        "thalweg.key=" + Clinic.KEY)
                .properties(properties).run();
    }
}
