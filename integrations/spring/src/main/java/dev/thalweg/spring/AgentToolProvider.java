package dev.thalweg.spring;

import org.springframework.ai.tool.ToolCallbackProvider;
import org.springframework.security.core.Authentication;

/**
 * The tools of all {@link dev.thalweg.agents.AgentTools} beans, for Spring AI. The starter provides this bean if the
 * application has such beans and Spring AI. Each call of a tool asks the {@link DocumentAuthorizer}.
 *
 * <p>Its own tools act for the user who is logged in on the calling thread, as Spring AI's MCP server needs it. For a
 * model, name the user, because a streaming call runs tools on other threads:
 *
 * <pre>{@code
 * chat.prompt(question).tools(agents.actingFor(authentication)).call().content();
 * }</pre>
 */
public interface AgentToolProvider extends ToolCallbackProvider {
    /** Returns tools that act for a user on any thread, in the tenant that the {@link TenantResolver} names, if any. */
    ToolCallbackProvider actingFor(Authentication user);

    /** Does the same in a tenant that {@link TenantResolver#permits} must permit at each call. */
    ToolCallbackProvider actingFor(Authentication user, String tenantId);
}
