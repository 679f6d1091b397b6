package dev.thalweg.spring.internal;

import dev.thalweg.agents.AgentTool;
import dev.thalweg.agents.AgentTools;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.spring.AgentToolProvider;
import dev.thalweg.spring.internal.DocumentTokens.Grant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.ai.tool.ToolCallback;
import org.springframework.ai.tool.ToolCallbackProvider;
import org.springframework.ai.tool.definition.DefaultToolDefinition;
import org.springframework.ai.tool.definition.ToolDefinition;
import org.springframework.ai.tool.execution.ToolExecutionException;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;

/** Runs the tools of agents for Spring AI, with the rights that the token of their user would have. */
final class AgentCallbacks implements AgentToolProvider {
    private final List<AgentTool> tools;
    private final Supplier<DocumentTokens> tokens;
    private final Supplier<Service> service;
    private final String defaultTenant;

    AgentCallbacks(List<AgentTools> beans, Supplier<DocumentTokens> tokens, Supplier<Service> service,
            String defaultTenant) {
        this.defaultTenant = defaultTenant;
        this.tokens = tokens;
        this.service = service;
        tools = beans.stream().flatMap(bean -> bean.tools().stream()).toList();
        Set<String> names = new HashSet<>();
        for (AgentTool tool : tools) {
            if (!names.add(tool.name())) {
                throw new SetupException("Two AgentTools beans have the tool " + tool.name() + ".",
                        "Pass different names to AgentTools.of.");
            }
        }
    }

    @Override
    public ToolCallback[] getToolCallbacks() {
        return callbacks(() -> SecurityContextHolder.getContext().getAuthentication(), null).getToolCallbacks();
    }

    @Override
    public ToolCallbackProvider actingFor(Authentication user) {
        return callbacks(() -> user, null);
    }

    @Override
    public ToolCallbackProvider actingFor(Authentication user, String tenantId) {
        return callbacks(() -> user, Objects.requireNonNull(tenantId, "tenantId"));
    }

    private ToolCallbackProvider callbacks(Supplier<@Nullable Authentication> user, @Nullable String tenantId) {
        return ToolCallbackProvider.from(
                tools.stream().map(tool -> new Callback(tool, user, tenantId)).toArray(ToolCallback[]::new));
    }

    private String run(AgentTool tool, String arguments, @Nullable Authentication user, @Nullable String tenantId) {
        // An authorizer, a resolver or a finder may look the user up, as it can on the thread of a request.
        SecurityContext outer = SecurityContextHolder.getContext();
        SecurityContextHolder.setContext(user == null ? outer : new SecurityContextImpl(user));
        try {
            return tool.call(arguments, () -> caller(user, tenantId), id -> Optional.of(access(user, tenantId, id)));
        } finally {
            SecurityContextHolder.setContext(outer);
        }
    }

    private AgentTool.Caller caller(@Nullable Authentication user, @Nullable String requested) {
        try {
            String tenantId = tokens.get().tenant(user, requested);
            return new AgentTool.Caller(tokens.get().user(user, tenantId), tenantId == null ? defaultTenant : tenantId);
        } catch (DocumentTokens.Refusal refusal) {
            throw new ServiceException(refusal.failure());
        }
    }

    private AgentTool.Access access(@Nullable Authentication user, @Nullable String tenantId, String documentId) {
        try {
            Grant grant = tokens.get().grant(user, tenantId, documentId);
            return new AgentTool.Access(grant.user(), grant.scopes(),
                    (agent, scopes) -> service.get()
                            .client(new Grant(grant.tenantId(), agent, scopes, grant.signer())));
        } catch (DocumentTokens.Refusal refusal) {
            throw new ServiceException(refusal.failure());
        }
    }

    private final class Callback implements ToolCallback {
        private final AgentTool tool;
        private final Supplier<@Nullable Authentication> user;
        private final @Nullable String tenantId;

        Callback(AgentTool tool, Supplier<@Nullable Authentication> user, @Nullable String tenantId) {
            this.tool = tool;
            this.user = user;
            this.tenantId = tenantId;
        }

        @Override
        public ToolDefinition getToolDefinition() {
            return new DefaultToolDefinition(tool.name(), tool.description(), tool.inputSchema());
        }

        @Override
        public String call(String arguments) {
            try {
                return run(tool, arguments, user.get(), tenantId);
            } catch (ServiceException e) {
                throw new ToolExecutionException(getToolDefinition(), e);
            } catch (RuntimeException e) {
                // Its message can have details of the application, and would reach the client.
                LogFactory.getLog(AgentCallbacks.class).error("The tool " + tool.name() + " has failed", e);
                throw new ToolExecutionException(getToolDefinition(),
                        new IllegalStateException("The application has failed. Its log has the details."));
            }
        }
    }
}
