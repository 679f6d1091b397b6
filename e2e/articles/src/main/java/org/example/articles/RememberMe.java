package org.example.articles;

import org.springframework.context.annotation.Profile;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.stereotype.Component;

/** Adds "Remember me" to the login page. */
@Component
@Profile("remember-me")
class RememberMe implements Customizer<HttpSecurity> {
    @Override
    public void customize(HttpSecurity http) {
        http.rememberMe(remember -> remember.key("the same in all instances"));
    }
}
