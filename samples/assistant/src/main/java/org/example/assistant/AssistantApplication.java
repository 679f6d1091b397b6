package org.example.assistant;

import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import java.util.Optional;
import org.springframework.ai.tool.ToolCallbackProvider;
import org.springframework.ai.tool.method.MethodToolCallbackProvider;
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
    public static void main(String[] args) {
        var settings = SpringApplication.run(AssistantApplication.class, args).getEnvironment();
        System.out.println("Open http://localhost:" + settings.getProperty("local.server.port") + "/");
    }

    /** Spring AI's MCP server offers the tools of such beans at /mcp. */
    @Bean
    ToolCallbackProvider mcpTools(NotesTools tools) {
        return MethodToolCallbackProvider.builder().toolObjects(tools).build();
    }

    @Bean
    DocumentAuthorizer access() {
        return (user, documentId) -> documentId.equals(Notes.ID) ? Optional.of(DocumentRole.EDITOR) : Optional.empty();
    }

    /** Replace these users by your own. */
    @Bean
    UserDetailsService users(@Value("${assistant.password}") String password) {
        System.out.println("Log in as ada or grace with the password " + password);
        return new InMemoryUserDetailsManager(User.withUsername("ada").password("{noop}" + password).build(),
                User.withUsername("grace").password("{noop}" + password).build());
    }

    /** The page logs in with a form and gets a session. MCP clients send their password with each request. */
    @Bean
    SecurityFilterChain security(HttpSecurity http) {
        return http.authorizeHttpRequests(paths -> paths.requestMatchers("/error").permitAll().anyRequest().authenticated())
                .formLogin(login -> login.defaultSuccessUrl("/", true))
                .httpBasic(Customizer.withDefaults())
                .csrf(csrf -> csrf.spa().ignoringRequestMatchers(request -> request.getHeader("Authorization") != null))
                .build();
    }
}
