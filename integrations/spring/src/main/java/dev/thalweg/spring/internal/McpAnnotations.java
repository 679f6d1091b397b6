package dev.thalweg.spring.internal;

import dev.thalweg.agents.AgentTool;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.ReflectionUtils;

/**
 * Adds MCP's annotations to the tools in the list that Spring AI builds from all callbacks, which cannot have any. The
 * SDK's records are copied by the names of their components, because their constructors differ between its versions.
 */
final class McpAnnotations implements BeanPostProcessor {
    private static final Pattern SPECIFICATION = Pattern.compile("io\\.modelcontextprotocol\\..*ToolSpecification");

    private final Supplier<Stream<AgentTool>> tools;

    McpAnnotations(Supplier<Stream<AgentTool>> tools) {
        this.tools = tools;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!name.equals("syncTools") || !(bean instanceof List<?> list) || !list.stream().allMatch(
                each -> each instanceof Record && SPECIFICATION.matcher(each.getClass().getName()).matches())) {
            return bean;
        }
        Map<String, AgentTool> byName = tools.get()
                .collect(Collectors.toMap(AgentTool::name, tool -> tool, (first, second) -> first));
        return list.stream().map(each -> annotate(each, byName)).toList();
    }

    private static Object annotate(Object specification, Map<String, AgentTool> byName) {
        if (!(components(specification).get("tool") instanceof Record listed)) {
            return specification;
        }
        AgentTool tool = byName.get(String.valueOf(components(listed).get("name")));
        var accessor = ReflectionUtils.findMethod(listed.getClass(), "annotations");
        if (tool == null || accessor == null || components(listed).get("annotations") != null) {
            return specification;
        }
        Object annotations = create(accessor.getReturnType(), Map.of("readOnlyHint", tool.readOnly(),
                "destructiveHint", tool.destructive(), "idempotentHint", tool.idempotent(), "openWorldHint", false));
        return with(specification, "tool", with(listed, "annotations", annotations));
    }

    private static Object with(Object original, String component, Object value) {
        Map<String, @Nullable Object> values = components(original);
        values.put(component, value);
        return create(original.getClass(), values);
    }

    private static Map<String, @Nullable Object> components(Object record) {
        Map<String, @Nullable Object> values = new HashMap<>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            values.put(component.getName(), ReflectionUtils.invokeMethod(component.getAccessor(), record));
        }
        return values;
    }

    private static Object create(Class<?> type, Map<String, ? extends @Nullable Object> values) {
        return BeanUtils.instantiateClass(BeanUtils.getResolvableConstructor(type),
                Stream.of(type.getRecordComponents()).map(component -> values.get(component.getName())).toArray());
    }
}
