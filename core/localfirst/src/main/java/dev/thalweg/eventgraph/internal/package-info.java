/** The JSON of events and changes, and what sessions and stores need from documents. */
@NullMarked
package dev.thalweg.eventgraph.internal;

import org.jspecify.annotations.NullMarked;
