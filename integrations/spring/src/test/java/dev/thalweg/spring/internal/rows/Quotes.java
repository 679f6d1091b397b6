package dev.thalweg.spring.internal.rows;

import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.RowLink;
import jakarta.persistence.CascadeType;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.Temporal;
import jakarta.persistence.TemporalType;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.hibernate.annotations.SoftDelete;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.StaticMessageSource;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

/** Entities with sets, older types and a total, and their link, whose hook and principal are the application's own. */
class Quotes {
    static final DocumentType<TypedTree<QuoteForm>> TYPE = DocumentType
            .of(parts -> parts.tree("quote", TreeTypes.of("quotes", QuoteForm.class)));

    record QuoteForm(String code, long total, @Nullable Instant sent, @Nullable LocalDate due, @Nullable String account,
            List<Long> labels, List<String> tags, List<LineRow> lines, List<RemarkRow> remarks) {}

    record LineRow(@Identifier String id, int quantity, int amount, List<String> suppliers) {}

    record RemarkRow(@Identifier String id, String title) {}

    record Clerk(String login) {}

    @Entity(name = "Quote")
    static class Quote {
        @Id
        long id;
        String tenant;
        @Size(max = 5, message = "{code.long}")
        @NotBlank
        String code;
        boolean approved;
        long total;
        String clerk;
        Date sent;
        @Temporal(TemporalType.DATE)
        Date due;
        Long account;
        @ManyToMany
        Set<Label> labels;
        @ElementCollection
        List<@Size(max = 5, message = "{code.long}") String> tags;
        @OneToMany(mappedBy = "quote", cascade = CascadeType.ALL, orphanRemoval = true)
        List<Line> lines;
        @OneToMany(mappedBy = "quote", cascade = CascadeType.ALL, orphanRemoval = true)
        List<Remark> remarks;
        @ElementCollection
        @OrderColumn
        List<String> steps;

        void setCode(String code) {
            this.code = code.toUpperCase(Locale.ROOT);
        }
    }

    @Entity(name = "Line")
    static class Line {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        @ManyToOne
        Quote quote;
        int quantity;
        int amount;
        @ManyToMany(mappedBy = "offers")
        Set<Supplier> suppliers;
    }

    @Entity(name = "Remark")
    @SoftDelete
    static class Remark {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        @ManyToOne
        Quote quote;
        String title;
    }

    @Entity(name = "Label")
    static class Label {
        @Id
        long id;
        String tenant;
    }

    @Entity(name = "Supplier")
    static class Supplier {
        @Id
        long id;
        @ManyToMany
        List<Line> offers;
    }

    /** The inner hook, which tests replace. */
    volatile RowLink.Around<Quote> hook = (quote, edit, write) -> edit.run();

    static RowLink link(String prefix) {
        return RowLink.of(prefix, TYPE, QuoteForm.class, Quote.class).tenantAttribute("tenant");
    }

    @Bean
    RowLink quoteLink(EntityManagerFactory factory) {
        EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
        return link("quote-").readOnly("total", "lines.amount").allowDeleting("lines", "remarks")
                .allowReference("labels", Label.class, (label, write) -> label.tenant.equals(write.tenantId()))
                .allowReference("lines.suppliers", Supplier.class, (supplier, write) -> true)
                .author(token -> UsernamePasswordAuthenticationToken.authenticated(new Clerk(token.getName()), "",
                        token.getAuthorities()))
                .around(Quote.class, (quote, edit, write) -> {
                    if (quote.approved) {
                        throw write.rejection(null, "This quote is approved");
                    }
                    edit.run();
                    quote.lines.forEach(line -> line.amount = 10 * line.quantity);
                    quote.total = entities
                            .createQuery("select coalesce(sum(amount), 0) from Line where quote = ?1", Long.class)
                            .setParameter(1, quote).getSingleResult();
                    quote.clerk = ((Clerk) SecurityContextHolder.getContext().getAuthentication().getPrincipal()).login;
                }).around(Quote.class, (quote, edit, write) -> hook.write(quote, edit, write));
    }

    @Bean
    RowLink draftLink() {
        return link("draft-");
    }

    @Bean
    static MessageSource messageSource() {
        Properties texts = new Properties();
        texts.putAll(Map.of("code.long", "Use at most {max} letters", "NotBlank.quote.code", "Enter a code"));
        StaticMessageSource messages = new StaticMessageSource();
        messages.setCommonMessages(texts);
        return messages;
    }
}
