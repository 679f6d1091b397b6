/**
 * Compatibility with clients of Levee, another Fluid service: its WebSocket protocol, which is Phoenix Channels. Start
 * with {@link dev.thalweg.service.internal.levee.Levee}.
 */
@org.jspecify.annotations.NullMarked
package dev.thalweg.service.internal.levee;
