/**
 * Tools with which AI agents read and change service documents with the rights of their users. Start with
 * {@link dev.thalweg.agents.AgentTools}.
 */
@NullMarked
package dev.thalweg.agents;

import org.jspecify.annotations.NullMarked;
