package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.model.Table;
import jakarta.persistence.EntityListeners;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PostLoad;
import jakarta.persistence.Transient;
import jakarta.persistence.metamodel.EntityType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Interceptor;
import org.hibernate.annotations.Filter;
import org.hibernate.annotations.FilterJoinTable;
import org.hibernate.annotations.HQLSelect;
import org.hibernate.annotations.SQLSelect;
import org.hibernate.engine.spi.FilterDefinition;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.ModelPart;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the application's means to hide rows or values that do not apply to a link, because this selects columns with
 * queries of its own, in sessions of its own. Restrictions, soft deletes, tenants and discriminators do apply.
 */
final class BypassedCode {
    private static final Pattern AND = Pattern.compile("(?i)\\band\\b");
    private static final String FILTERS = "A link enables no filter, and none can depend on the user, because all users"
            + " share one document. Use autoEnabled, @SQLRestriction, @SoftDelete or tenantAttribute instead";
    private static final String LOADERS = "A link selects the columns with its own queries. Use @SQLRestriction or"
            + " @Subselect instead";
    private static final String CALLBACKS = "A link reads the columns without loading entities. Leave the attributes"
            + " that such code masks or decrypts out of the link";

    private record Finding(String what, String advice) {}

    private final LinkDefinition link;
    private final SessionFactoryImplementor factory;
    /* All by the names that allowBypassing takes. */
    private final Map<String, Finding> refused = new TreeMap<>();
    private final Map<String, Finding> doubtful = new TreeMap<>();
    private final Set<String> known = new TreeSet<>();
    private final Set<String> tenantFilters = new HashSet<>();

    /** @param mappings the root's first */
    BypassedCode(LinkDefinition link, Collection<EntityMapping> mappings, EntityManagerFactory entities) {
        this.link = link;
        factory = entities.unwrap(SessionFactoryImplementor.class);
        for (EntityMapping mapping : mappings) {
            EntityType<?> entity = mapping.entity.type();
            if (mapping.table.parent == null && link.tenantAttribute != null) {
                findTenantFilters(entity, link.tenantAttribute);
            }
            findInEntity(entity);
            withSubclasses(entity).forEach(this::findCallbacks);
            mappings.stream().filter(child -> child.table.parent == mapping.table)
                    .forEach(child -> findInCollection(entity, child.collection));
            for (Table.Column set : mapping.setQueries.keySet()) {
                findInCollection(entity, set.name);
                EntityMapping.Keyed target = mapping.references.get(set);
                if (target != null) {
                    withSubclasses(target.type()).forEach(each -> findFilters(annotations(each), each.getName(),
                            annotations(target.type())));
                }
            }
        }
        findInterceptor(factory.getSessionFactoryOptions().getInterceptor());
    }

    /** @throws IllegalArgumentException with the ways out, unless the link names all that it finds */
    void require() {
        link.bypassed.forEach(name -> Table.require(known.contains(name), name,
                "is none of the filters, loaders and callbacks of the linked entities: " + known));
        if (!refused.isEmpty()) {
            throw new IllegalArgumentException("its documents would show what the application hides with "
                    + describe(refused));
        }
    }

    /** Returns what the log must say about the callbacks that are probably harmless. */
    Stream<String> warnings() {
        return doubtful.isEmpty() ? Stream.of() : Stream.of("The documents of the link '" + link.prefix
                + "' would show what the application may hide with " + describe(doubtful));
    }

    private static String describe(Map<String, Finding> findings) {
        return findings.values().stream().map(Finding::what).collect(Collectors.joining(", and with ")) + ". "
                + findings.values().stream().map(Finding::advice).distinct().collect(Collectors.joining(". "))
                + ". If all users of a document may see and edit all that, call allowBypassing("
                + findings.keySet().stream().collect(Collectors.joining("\", \"", "\"", "\"")) + ")";
    }

    private void add(Map<String, Finding> findings, String name, String what, String advice) {
        known.add(name);
        if (!link.bypassed.contains(name)) {
            findings.putIfAbsent(name, new Finding(what, advice));
        }
    }

    private static MergedAnnotations annotations(EntityType<?> entity) {
        return MergedAnnotations.from(entity.getJavaType(), SearchStrategy.SUPERCLASS);
    }

    private Stream<EntityType<?>> withSubclasses(EntityType<?> entity) {
        return factory.getMetamodel().getEntities().stream()
                .filter(each -> entity.getJavaType().isAssignableFrom(each.getJavaType()));
    }

    private void findInEntity(EntityType<?> entity) {
        withSubclasses(entity).forEach(each -> {
            findFilters(annotations(each), each.getName(), annotations(entity));
            findLoader(MergedAnnotations.from(each.getJavaType()), each.getName());
        });
    }

    private void findInCollection(EntityType<?> owner, String name) {
        MergedAnnotations annotations = EntityMapping.annotations(owner.getAttribute(name));
        findFilters(annotations, owner.getName() + "." + name, annotations);
        findLoader(annotations, owner.getName() + "." + name);
    }

    private static Stream<MergedAnnotation<?>> filters(MergedAnnotations annotations) {
        return Stream.concat(annotations.stream(Filter.class), annotations.stream(FilterJoinTable.class));
    }

    /** @param queried those of the class or collection that the link selects. Its query lacks the filters of subclasses */
    private void findFilters(MergedAnnotations annotations, String place, MergedAnnotations queried) {
        filters(annotations).forEach(filter -> {
            String name = filter.getString("name");
            boolean isQueried = filters(queried).anyMatch(each -> each.getString("name").equals(name));
            known.add(name);
            if (!tenantFilters.contains(name) && !(isQueried && factory.getFilterDefinition(name).isAutoEnabled())) {
                add(refused, name, "the @" + filter.getType().getSimpleName() + " " + name + " of "
                        + (isQueried ? "" : "the subclass ") + place, FILTERS);
            }
        });
    }

    /* A filter that tests anything else, such as a department, hides rows of the document's own tenant. */
    private void findTenantFilters(EntityType<?> root, String attribute) {
        ModelPart tenant = factory.getMappingMetamodel().getEntityDescriptor(root.getJavaType())
                .findByPath(attribute.split("\\.", -1)[0]);
        List<String> columns = new ArrayList<>();
        tenant.forEachSelectable((_, column) -> columns.add(column.getSelectionExpression().replaceAll("[\"`]", "")));
        annotations(root).stream(Filter.class).forEach(annotation -> {
            FilterDefinition filter = factory.getFilterDefinition(annotation.getString("name"));
            String condition = annotation.getString("condition").isEmpty()
                    ? Objects.toString(filter.getDefaultFilterCondition(), "") : annotation.getString("condition");
            if (filter.getParameterNames().size() <= 1 && !AND.matcher(condition).find()
                    && columns.stream().anyMatch(column -> Pattern
                            .compile("(?i)(?<![\\w:])" + Pattern.quote(column) + "\\b").matcher(condition).find())) {
                tenantFilters.add(filter.getFilterName());
            }
        });
    }

    private void findLoader(MergedAnnotations annotations, String place) {
        Stream.of(SQLSelect.class, HQLSelect.class).filter(annotations::isPresent)
                .forEach(type -> add(refused, place, "the @" + type.getSimpleName() + " of " + place, LOADERS));
    }

    /* Most callbacks only fill transient fields, such as that for Spring Data's isNew. */
    private void findCallbacks(EntityType<?> entity) {
        Set<String> transients = new HashSet<>();
        ReflectionUtils.doWithFields(entity.getJavaType(), field -> transients.add(field.getName()),
                field -> !field.getName().startsWith("$$_hibernate")
                        && (field.isAnnotationPresent(Transient.class) || Modifier.isTransient(field.getModifiers())));
        Stream.concat(Stream.of(entity.getJavaType()), annotations(entity).stream(EntityListeners.class)
                .flatMap(listeners -> Stream.of(listeners.getClassArray("value"))))
                .flatMap(type -> Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type)))
                .filter(method -> method.isAnnotationPresent(PostLoad.class)).map(BypassedCode::nameOf)
                .forEach(name -> add(transients.isEmpty() ? refused : doubtful, name, "the @PostLoad method " + name,
                        CALLBACKS));
    }

    private void findInterceptor(Interceptor interceptor) {
        Stream.of(interceptor.getClass().getMethods())
                .filter(method -> method.getName().equals("onLoad")
                        && !method.getDeclaringClass().getName().startsWith("org.hibernate."))
                .map(BypassedCode::nameOf).forEach(name -> add(refused, name, "the interceptor " + name, CALLBACKS));
    }

    private static String nameOf(Method method) {
        return method.getDeclaringClass().getSimpleName() + "." + method.getName();
    }
}
