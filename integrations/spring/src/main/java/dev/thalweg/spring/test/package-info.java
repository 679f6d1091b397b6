/** Tests of Spring Boot applications. Start with {@link dev.thalweg.spring.test.ThalwegTest}. */
@NullMarked
package dev.thalweg.spring.test;

import org.jspecify.annotations.NullMarked;
