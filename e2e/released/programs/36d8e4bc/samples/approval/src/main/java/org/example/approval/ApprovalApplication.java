package org.example.approval;

import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;

/** Starts the backend, and Thalweg's service inside it. */
@SpringBootApplication
public class ApprovalApplication {
    /** Those whom a comment can mention. */
    static final List<String> USERS = List.of("ada", "bob", "grace");

    public static void main(String[] args) {
        var settings = SpringApplication.run(ApprovalApplication.class, args).getEnvironment();
        System.out.println("Open http://localhost:" + settings.getProperty("local.server.port") + "/");
    }

    /** Replace these users by your own. */
    @Bean
    UserDetailsService users(@Value("${approval.password}") String password) {
        System.out.println("Log in as ada, bob or grace with the password " + password);
        var user = User.builder().password("{noop}" + password);
        return new InMemoryUserDetailsManager(user.username("ada").build(), user.username("bob").build(),
                user.username("grace").roles("APPROVER").build());
    }
}
