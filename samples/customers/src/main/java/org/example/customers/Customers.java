package org.example.customers;

import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Query;

interface Customers extends JpaRepository<Customer, Long> {
    @Query("select label.id from Customer customer join customer.labels label where customer.id = ?1")
    List<Long> labelsOf(long id);

    @Query("select contact from Contact contact where contact.customer.id = ?1 order by contact.id")
    List<Contact> contactsOf(long id);
}
