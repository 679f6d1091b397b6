package dev.thalweg.spring.released;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.RowLink;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import jakarta.persistence.Version;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.springframework.context.annotation.Bean;

/**
 * The links of the {@link Kennel} with which release e9a8f026d has stored marks, deleted rows and removed markup. It ran
 * first with {@link Before}, and then with {@link After}. Keep its links and its entities as they are.
 */
final class Boarding {
    private Boarding() {}

    record ChargeRow(@Identifier String id, String label, String code) {}

    @Entity(name = "Stay")
    static class Stay {
        @Id
        String id;
        @Version
        int version;
        String name;
        int letters;
        String gateCode;
        String memo;
        String aside;
        String diet;
        String report;
        @OneToMany(cascade = CascadeType.ALL, orphanRemoval = true)
        @JoinColumn(name = "stay")
        @OrderBy("id")
        List<Charge> charges;
    }

    @Entity(name = "Charge")
    static class Charge {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        String label;
        String code = "none";
    }

    @Entity(name = "Surcharge")
    static class Surcharge extends Charge {}

    static class Before {
        record StayForm(String name, int letters, List<ChargeRow> charges, Optional<String> gateCode) {}

        record Card(TypedTree<StayForm> form, SharedString diet, SharedString report, SharedString aside,
                SharedString memo) {}

        static final DocumentType<Card> TYPE = DocumentType.of(parts -> new Card(
                parts.tree("form", TreeTypes.of("boarding", StayForm.class)), parts.object("diet", SharedString.TYPE),
                parts.object("report", SharedString.TYPE), parts.object("aside", SharedString.TYPE),
                parts.object("memo", SharedString.TYPE)));

        @Bean
        RowLink stays() {
            return link(TYPE, StayForm.class).text("aside").text("memo");
        }
    }

    static class After {
        record StayForm(String name, int letters, List<ChargeRow> charges) {}

        /** @param aside is no longer linked */
        record Card(TypedTree<StayForm> form, SharedString diet, SharedString report, SharedString aside) {}

        static final DocumentType<Card> TYPE = DocumentType.of(parts -> new Card(
                parts.tree("form", TreeTypes.of("boarding", StayForm.class)), parts.object("diet", SharedString.TYPE),
                parts.object("report", SharedString.TYPE), parts.object("aside", SharedString.TYPE)));

        @Bean
        RowLink stays() {
            return link(TYPE, StayForm.class);
        }
    }

    private static RowLink link(DocumentType<?> type, Class<?> record) {
        return RowLink.of("stay-", type, record, Stay.class).text("diet").html("report")
                .readOnly("letters", "charges.code").allowDeleting("charges")
                .around(Stay.class, (stay, edit, write) -> {
                    edit.run();
                    stay.name = stay.name.toUpperCase(Locale.ROOT);
                    stay.letters = stay.name.length();
                });
    }
}
