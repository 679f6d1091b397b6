/** What the service needs to know about the tables of journals. */
@NullMarked
package dev.thalweg.journals.internal;

import org.jspecify.annotations.NullMarked;
