package org.example.board;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.AuthenticationEntryPoint;
import org.springframework.security.web.SecurityFilterChain;

/** Starts the backend, and Thalweg's service inside it. */
@SpringBootApplication
public class BoardApplication {
    public static void main(String[] args) {
        var settings = SpringApplication.run(BoardApplication.class, args).getEnvironment();
        System.out.println("Open http://localhost:" + settings.getProperty("local.server.port") + "/");
    }

    /** The page logs in with a form and gets a session. Scripts send their password with each request. */
    @Bean
    SecurityFilterChain security(HttpSecurity http) {
        AuthenticationEntryPoint refuse = (request, response, error) -> response.setStatus(401);
        return http
                .authorizeHttpRequests(paths -> paths.requestMatchers("/api/users").permitAll()
                        .requestMatchers("/api/**", "/thalweg/**").authenticated().anyRequest().permitAll())
                .formLogin(login -> login.loginPage("/").loginProcessingUrl("/api/login")
                        .successHandler((request, response, user) -> response.setStatus(204))
                        .failureHandler(refuse::commence))
                .logout(logout -> logout.logoutUrl("/api/logout")
                        .logoutSuccessHandler((request, response, user) -> response.setStatus(204)))
                .httpBasic(basic -> basic.authenticationEntryPoint(refuse))
                .exceptionHandling(errors -> errors.authenticationEntryPoint(refuse))
                .requestCache(cache -> cache.disable())
                .csrf(csrf -> csrf.spa().ignoringRequestMatchers(request -> request.getHeader("Authorization") != null))
                .build();
    }
}
