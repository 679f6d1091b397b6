package dev.thalweg.spring.internal;

import dev.thalweg.agents.AgentTools;
import dev.thalweg.spring.AgentToolProvider;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The tools for agents, in an application that has both optional libraries. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = {"dev.thalweg.agents.AgentTools", "org.springframework.ai.tool.ToolCallbackProvider"})
public final class AgentBeans {
    AgentBeans() {}

    /* Chat models ask for all tools when they are created, and an authorizer or a rule may need a chat model. */
    @Bean
    @ConditionalOnBean(AgentTools.class)
    AgentToolProvider thalwegAgentTools(List<AgentTools> beans, ObjectProvider<DocumentTokens> tokens,
            ObjectProvider<Service> service, ThalwegProperties properties) {
        return new AgentCallbacks(beans, tokens::getObject, service::getObject, properties.tenant());
    }

    @Bean
    @ConditionalOnBean(AgentTools.class)
    static McpAnnotations thalwegMcpAnnotations(ObjectProvider<AgentTools> beans) {
        return new McpAnnotations(() -> beans.stream().flatMap(bean -> bean.tools().stream()));
    }
}
