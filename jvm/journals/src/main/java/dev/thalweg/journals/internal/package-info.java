/** What the service needs to know about the tables of journals. Not API. */
@NullMarked
package dev.thalweg.journals.internal;

import org.jspecify.annotations.NullMarked;
