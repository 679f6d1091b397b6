package org.example.assistant;

import dev.thalweg.agents.AgentTools;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

/** Starts the backend, with Thalweg's service and an MCP server inside it. */
@SpringBootApplication
public class AssistantApplication {
    static final List<String> STAFF = List.of("ada", "grace");
    static final List<String> CUSTOMERS = List.of("carl", "dora");

    public static void main(String[] args) {
        var settings = SpringApplication.run(AssistantApplication.class, args).getEnvironment();
        System.out.println("Open http://localhost:" + settings.getProperty("local.server.port") + "/");
    }

    /** The tools for MCP clients and for the application's own model. They suggest, comment and propose, and edit nothing. */
    @Bean
    AgentTools contractTools(Contracts contracts) {
        return AgentTools.of("contract", Contract.TYPE, id -> true)
                .describe("A contract under negotiation with a customer, and its key terms")
                .comments("comments").richText("text")
                .finder((caller, words) -> contracts.named(words)
                        .map(id -> new AgentTools.Found(caller.tenantId(), id, Contract.nameOf(id))).toList());
    }

    /** Replace these users by your own. */
    @Bean
    UserDetailsService users(@Value("${assistant.password}") String password) {
        System.out.println("Log in as staff " + STAFF + " or as a customer " + CUSTOMERS + " with the password " + password);
        var users = new InMemoryUserDetailsManager();
        var user = User.builder().password("{noop}" + password);
        STAFF.forEach(name -> users.createUser(user.username(name).roles("STAFF").build()));
        CUSTOMERS.forEach(name -> users.createUser(user.username(name).roles("CUSTOMER").build()));
        return users;
    }

    /** The page logs in with a form and gets a session. MCP clients send their password with each request. */
    @Bean
    SecurityFilterChain security(HttpSecurity http) {
        return http.authorizeHttpRequests(paths -> paths.requestMatchers("/error").permitAll()
                        .requestMatchers("/api/staff/**").hasRole("STAFF").anyRequest().authenticated())
                .formLogin(login -> login.defaultSuccessUrl("/", true))
                .httpBasic(Customizer.withDefaults())
                .csrf(csrf -> csrf.spa().ignoringRequestMatchers(request -> request.getHeader("Authorization") != null))
                .build();
    }
}
