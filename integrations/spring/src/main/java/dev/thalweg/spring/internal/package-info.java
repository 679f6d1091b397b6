/** The beans of the starter. It is not API. */
@NullMarked
package dev.thalweg.spring.internal;

import org.jspecify.annotations.NullMarked;
