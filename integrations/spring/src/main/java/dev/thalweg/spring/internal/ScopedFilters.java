package dev.thalweg.spring.internal;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;

/** Runs the rest of a filter chain with scoped values. */
final class ScopedFilters {
    private ScopedFilters() {}

    /* A carrier passes on only one type of checked exception, and a chain has two. */
    static void proceed(ScopedValue.Carrier values, FilterChain chain, ServletRequest request, ServletResponse response)
            throws IOException, ServletException {
        try {
            values.call(() -> {
                chain.doFilter(request, response);
                return null;
            });
        } catch (IOException | ServletException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }
}
