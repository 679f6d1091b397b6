package org.example.customers;

import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;

/** Starts the application, and Thalweg's service inside it. */
@SpringBootApplication
@EnableScheduling
public class CustomersApplication {
    static final List<String> USERS = List.of("ada", "bob");

    public static void main(String[] args) {
        var settings = SpringApplication.run(CustomersApplication.class, args).getEnvironment();
        System.out.println("Open http://localhost:" + settings.getProperty("local.server.port") + "/");
    }

    /** Replace these users by your own. */
    @Bean
    UserDetailsService users(@Value("${customers.password}") String password) {
        System.out.println("Log in as ada or bob with the password " + password);
        var user = User.builder().password("{noop}" + password);
        return new InMemoryUserDetailsManager(USERS.stream().map(name -> user.username(name).build()).toList());
    }
}
