/** The beans of the starter. */
@NullMarked
package dev.thalweg.spring.internal;

import org.jspecify.annotations.NullMarked;
