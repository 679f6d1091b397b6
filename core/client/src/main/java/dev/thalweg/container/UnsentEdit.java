package dev.thalweg.container;

import dev.thalweg.json.JsonValue;

/**
 * An edit that was not added to the document.
 *
 * @param path      the path of the channel or data store, as in handles; {@code /} for acknowledged edits that the
 *                  service has lost, which cannot be listed
 * @param operation the encoded operation of the DDS, {@code null} in JSON for the creation of a channel, data store or blob;
 *                  for a blob that was added offline, an object whose {@code bytes} are its content in Base64
 * @param reason    a description for people
 */
public record UnsentEdit(String path, JsonValue operation, String reason) {}
