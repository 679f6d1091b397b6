package org.example.products;

import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.Rows;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;

/** An application with one linked product, for {@code SpringRecordsIT}. None of its releases has a number or a migration. */
public final class Products {
    public static final List<Class<?>> RELEASES = List.of(First.class, AddedField.class, ChangedType.class);

    static class First {
        record Product(String name, String note, Integer weight, Integer height) {}

        @Bean
        RowLink link(JdbcClient sql) {
            return linkOf(Product.class, sql);
        }
    }

    static class AddedField {
        record Product(String name, String note, Integer weight, Integer height, @Nullable String sku) {}

        @Bean
        RowLink link(JdbcClient sql) {
            return linkOf(Product.class, sql);
        }
    }

    static class ChangedType {
        record Product(String name, String note, BigDecimal weight, BigDecimal height, @Nullable String sku) {}

        @Bean
        RowLink link(JdbcClient sql) {
            return linkOf(Product.class, sql);
        }
    }

    /** The beans of all releases. */
    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    public static class Access {
        @Bean
        UserDetailsService users() {
            return name -> User.withUsername(name).password("{noop}secret").build();
        }

        @Bean
        DocumentAuthorizer authorizer() {
            return (user, id) -> Optional.of(DocumentRole.EDITOR);
        }
    }

    private Products() {}

    private static <R> RowLink linkOf(Class<R> record, JdbcClient sql) {
        var type = DocumentType.of(
                parts -> List.of(parts.tree("form", TreeTypes.of("shop", record)), Comments.in(parts, "comments")));
        String assignments = Stream.of(record.getRecordComponents()).map(RecordComponent::getName)
                .map(name -> name + " = :" + name).collect(Collectors.joining(", "));
        return RowLink.of("product-", type, record, Integer.class, new Rows<>() {
            @Override
            public Map<Integer, R> load(Load<Integer> load) {
                return Map.of(1, sql.sql("SELECT * FROM product" + (load.forUpdate() ? " FOR UPDATE" : "")).query(record)
                        .single());
            }

            @Override
            public void write(R before, R after, Write<Integer> write) {
                sql.sql("UPDATE product SET " + assignments).paramSource(after).update();
                sql.sql("INSERT INTO written SELECT * FROM product").update();
            }
        });
    }
}
