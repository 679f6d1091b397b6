package dev.thalweg.rules.internal;

import dev.thalweg.json.JsonObject;
import java.util.List;

/** The user and the scopes in the token of an edit's author. */
public record EditAuthor(JsonObject user, List<String> scopes) {}
