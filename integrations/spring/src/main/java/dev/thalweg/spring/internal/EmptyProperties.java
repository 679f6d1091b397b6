package dev.thalweg.spring.internal;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.Environment;

/**
 * Gives an empty property of the starter its default. Spring Boot converts such a number, flag or duration to null, and then
 * reports the property as unknown.
 */
final class EmptyProperties extends AbstractBindHandler {
    private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("thalweg");

    private final Environment environment;

    EmptyProperties(BindHandler parent, Environment environment) {
        super(parent);
        this.environment = environment;
    }

    @Override
    public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
        Class<?> type = target.getType().toClass();
        // An empty list is a value.
        if (PREFIX.isAncestorOf(name) && (type == Duration.class || BeanUtils.isSimpleValueType(type))
                && isEmpty(name, context)) {
            var _ = super.onSuccess(name, target, context, "");
            return null;
        }
        return super.onStart(name, target, context);
    }

    private boolean isEmpty(ConfigurationPropertyName name, BindContext context) {
        for (ConfigurationPropertySource source : context.getSources()) {
            ConfigurationProperty property = source.getConfigurationProperty(name);
            if (property != null) {
                return environment.resolvePlaceholders(property.getValue().toString()).isEmpty();
            }
        }
        return false;
    }
}
