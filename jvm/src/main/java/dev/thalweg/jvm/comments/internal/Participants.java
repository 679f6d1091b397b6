package dev.thalweg.jvm.comments.internal;

import java.util.Set;

/** The users who have written in a thread, those whom it mentions, and the author of the suggestion that it is about. */
public record Participants(Set<String> userIds) {}
