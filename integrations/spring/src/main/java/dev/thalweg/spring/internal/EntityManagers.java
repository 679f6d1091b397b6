package dev.thalweg.spring.internal;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.function.Supplier;
import org.springframework.context.ApplicationContext;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Gives threads without a request the entity manager that Spring Boot's open-in-view gives a request. */
final class EntityManagers {
    private EntityManagers() {}

    /** Returns a function that opens one for its thread if requests have one, and returns how to close it. */
    static Supplier<Runnable> openInView(ApplicationContext context) {
        ClassLoader loader = EntityManagers.class.getClassLoader();
        boolean enabled = ClassUtils.isPresent("org.springframework.orm.jpa.EntityManagerHolder", loader)
                && ClassUtils.isPresent("jakarta.persistence.EntityManagerFactory", loader)
                && context.getEnvironment().getProperty("spring.jpa.open-in-view", Boolean.class, true);
        return () -> enabled ? Jpa.open(context) : () -> {};
    }

    /* A class of its own, which is loaded only with JPA. */
    private static final class Jpa {
        static Runnable open(ApplicationContext context) {
            EntityManagerFactory factory = context.getBeanProvider(EntityManagerFactory.class).getIfUnique();
            if (factory == null) {
                return () -> {};
            }
            EntityManager entities = factory.createEntityManager();
            TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(entities));
            return () -> {
                TransactionSynchronizationManager.unbindResource(factory);
                EntityManagerFactoryUtils.closeEntityManager(entities);
            };
        }
    }
}
