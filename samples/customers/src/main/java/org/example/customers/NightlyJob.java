package org.example.customers;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Writes the tables with plain SQL, and notifies nothing. */
@Component
record NightlyJob(JdbcClient sql) {
    /** Charges and notes a late fee for customers over their limit, and writes email addresses in lower case. */
    @Scheduled(cron = "${customers.job}")
    void run() {
        sql.sql("""
                update customer set balance = balance + 5, notes = concat('Late fee charged.', chr(10), notes), version = version + 1
                where balance > credit_limit""").update();
        sql.sql("update contact set email = lower(email)").update();
    }
}
