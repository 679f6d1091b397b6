/** The addresses of documents, and the tokens that drivers request, renew and sign. */
@NullMarked
package dev.thalweg.driver.internal;

import org.jspecify.annotations.NullMarked;
