package org.example.customers;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.*;
import dev.thalweg.schema.*;
import dev.thalweg.spring.*;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Makes the form of a customer collaborative. The components of the records have the names of the entities' attributes. */
@Configuration
class SharedForm {
    /** The last four components are optional, so that documents from before their addition still open. */
    record CustomerForm(String name, String city, Optional<String> phone, BigDecimal creditLimit, BigDecimal balance,
            List<ContactRow> contacts, Optional<List<Long>> labels, Optional<Integer> discount,
            Optional<LocalDate> contractStart, Optional<LocalDate> contractEnd) {}

    record ContactRow(@Identifier String id, String name, String email) {}

    record Parts(TypedTree<CustomerForm> customer, SharedString notes, SharedString description, Comments comments) {}

    static final DocumentType<Parts> TYPE = DocumentType.of(parts -> new Parts(
            parts.tree("customer", TreeTypes.of("customers", CustomerForm.class)),
            parts.object("notes", SharedString.TYPE), parts.object("description", SharedString.TYPE),
            Comments.in(parts, "comments")));

    @Bean
    RowLink customerLink(CustomerService service) {
        return RowLink.of("customer-", TYPE, CustomerForm.class, Customer.class)
                .text("notes").html("description")
                .readOnly("balance", "discount").allowDeleting("contacts")
                .allowReference("labels", Label.class, (label, write) -> true)
                .around(Customer.class, (customer, edit, write) -> {
                    edit.run();
                    if (!customer.hasValidContract()) {
                        throw write.rejection(null, "A contract needs a start, and an end after it");
                    }
                    service.revised(customer);
                });
    }

    /** Each kind of document needs a branch here, because the notifications of one without a page are deleted. */
    @Bean
    Inbox inbox(Customers customers) {
        return Inbox.of("comments", (tenant, id) -> !id.startsWith("customer-") ? Optional.empty() : customers
                .findById(Long.valueOf(id.substring("customer-".length())))
                .map(customer -> new Inbox.Page(customer.getName(), "/customers/" + customer.getId())));
    }

    /** Every user who has logged in may edit every customer. The controllers ask this bean, too. */
    @Bean
    DocumentAuthorizer access() {
        return (user, id) -> id.startsWith("customer-") ? Optional.of(DocumentRole.EDITOR) : Optional.empty();
    }
}
