/** What the commands of the service share: its storage and the order of its shutdown. */
@NullMarked
package dev.thalweg.service.internal;

import org.jspecify.annotations.NullMarked;
