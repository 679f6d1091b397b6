/** Types that other packages of Thalweg need from {@code eventgraph}. They are not part of the API. */
@NullMarked
package dev.thalweg.eventgraph.internal;

import org.jspecify.annotations.NullMarked;
