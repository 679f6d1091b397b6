package dev.thalweg.spring.internal.rows.jpa;

import jakarta.persistence.EntityManagerFactory;
import jakarta.validation.groups.Default;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.hibernate.boot.beanvalidation.BeanValidationEventListener;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.spi.EventType;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * The groups of constraints that a persistence unit has for new entities, or for changed ones.
 *
 * @param byHibernate whether Hibernate checks them when it flushes
 */
record ValidationGroups(List<Class<?>> groups, boolean byHibernate) {
    static ValidationGroups ofInserts(EntityManagerFactory factory) {
        return of(factory, "pre-persist", EventType.PRE_INSERT);
    }

    static ValidationGroups ofUpdates(EntityManagerFactory factory) {
        return of(factory, "pre-update", EventType.PRE_UPDATE);
    }

    private static <L> ValidationGroups of(EntityManagerFactory factory, String operation, EventType<L> event) {
        Map<String, Object> settings = factory.getProperties();
        String name = ".persistence.validation.group." + operation;
        List<Class<?>> groups = switch (settings.getOrDefault("jakarta" + name, settings.get("javax" + name))) {
            case Object[] classes -> Stream.of(classes).<Class<?>>map(each -> (Class<?>) each).toList();
            case String names -> Stream.of(StringUtils.tokenizeToStringArray(names, ","))
                    .<Class<?>>map(each -> ClassUtils.resolveClassName(each, null)).toList();
            case null, default -> List.of(Default.class);
        };
        // The mode of validation has several sources, and by default depends on the class path.
        AtomicBoolean listens = new AtomicBoolean();
        factory.unwrap(SessionFactoryImplementor.class).getEventEngine().getListenerRegistry()
                .getEventListenerGroup(event).fireEventOnEachListener(listens,
                        (listener, found) -> found.compareAndSet(false,
                                listener instanceof BeanValidationEventListener));
        // An empty list is another way to switch the validation off.
        return groups.isEmpty() ? new ValidationGroups(List.of(Default.class), false)
                : new ValidationGroups(groups, listens.get());
    }

    Class<?>[] toArray() {
        return groups.toArray(Class<?>[]::new);
    }
}
