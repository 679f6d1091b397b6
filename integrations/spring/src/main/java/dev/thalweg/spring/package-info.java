/** Thalweg in a Spring Boot application. Start with {@link dev.thalweg.spring.DocumentAuthorizer}. */
@NullMarked
package dev.thalweg.spring;

import org.jspecify.annotations.NullMarked;
