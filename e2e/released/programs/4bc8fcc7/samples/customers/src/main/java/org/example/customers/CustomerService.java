package org.example.customers;

import org.springframework.stereotype.Service;

/** What the application does after each change of a customer. */
@Service
record CustomerService(Customers customers) {
    /** Adds up the discounts of its labels. */
    void revised(Customer customer) {
        customer.setDiscount(customer.getLabels().stream().mapToInt(Label::getDiscount).sum());
        customers.save(customer);
    }
}
