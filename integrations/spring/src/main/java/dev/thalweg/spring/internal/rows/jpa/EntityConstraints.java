package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Rejected;
import dev.thalweg.spring.internal.rows.model.Difference;
import dev.thalweg.spring.internal.rows.model.Merge;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.Table;
import jakarta.persistence.EntityManagerFactory;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Path;
import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import jakarta.validation.groups.Default;
import jakarta.validation.metadata.BeanDescriptor;
import jakarta.validation.metadata.ConstraintDescriptor;
import jakarta.validation.metadata.PropertyDescriptor;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.hibernate.Hibernate;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Checks those constraints of entities that Hibernate does not. Without its validation, the tables can have invalid values,
 * so only what an edit changes counts. Violations are thrown as Hibernate would throw them.
 */
final class EntityConstraints {
    private static final System.Logger LOG = SafeLog.of(RowLink.class);

    private final BeanValidation validation;
    private final Validator validator;
    private final ValidationGroups inserts;
    private final ValidationGroups updates;

    private EntityConstraints(BeanValidation validation, Validator validator, EntityManagerFactory factory) {
        this.validation = validation;
        this.validator = validator;
        inserts = ValidationGroups.ofInserts(factory);
        updates = ValidationGroups.ofUpdates(factory);
    }

    /** Returns null if the application has no validator. */
    static @Nullable EntityConstraints of(BeanValidation validation, EntityManagerFactory factory) {
        return validation.validator == null ? null : new EntityConstraints(validation, validation.validator, factory);
    }

    /** Logs the constraints that would reject the first keys of a text, or throws an {@link IllegalArgumentException}. */
    void requireTypable(Class<?> entity, String text) {
        PropertyDescriptor property = validator.getConstraintsForClass(entity).getConstraintsForProperty(text);
        if (property == null) {
            return;
        }
        for (ConstraintDescriptor<?> constraint : property.findConstraints()
                .unorderedAndMatchingGroups(updates.toArray()).getConstraintDescriptors()) {
            if (parts(constraint).anyMatch(part -> refusesBeginning(part, 1))) {
                String problem = "has @" + constraint.getAnnotation().annotationType().getSimpleName()
                        + ", but a shared text can have neither a pattern nor a minimum length above 1";
                // Applications with other groups or several validators have always started with such a text.
                Table.require(!(updates.byHibernate() && validation.isUnique
                        && constraint.getGroups().contains(Default.class)), text, problem);
                LOG.log(Level.WARNING, entity.getSimpleName() + "." + text + " " + problem
                        + (updates.byHibernate() ? ". Hibernate will reject typing" : ". The link skips these"));
            }
        }
    }

    private static Stream<ConstraintDescriptor<?>> parts(ConstraintDescriptor<?> constraint) {
        return Stream.concat(Stream.of(constraint),
                constraint.getComposingConstraints().stream().flatMap(EntityConstraints::parts));
    }

    private static boolean refusesBeginning(ConstraintDescriptor<?> constraint, int length) {
        return constraint.getAttributes().containsKey("regexp")
                || (constraint.getAttributes().get("min") instanceof Integer min && min > 1 && length < min);
    }

    private static boolean isTooLong(ConstraintDescriptor<?> constraint, int length) {
        return constraint.getAttributes().get("max") instanceof Integer max && length > max;
    }

    /** Checks a changed collection, which Hibernate skips unless it also updates the entity's own row. */
    void checkSet(Object entity, Difference.Cell set, List<Object> added, Locale locale) {
        ValidationGroups groups = set.row().key == null ? inserts : updates;
        validator.validateProperty(entity, set.column().name, groups.toArray()).stream()
                .filter(each -> groups.byHibernate() || !isInCollection(each) || added.contains(each.getInvalidValue()))
                .map(each -> validation.message(each, locale)).sorted().findFirst().ifPresent(message -> {
                    throw new Rejected(set.field(), Rejected.INVALID, message);
                });
    }

    /** Checks a new entity before it is persisted. Attributes that the form lacks may get their values later. */
    void checkNew(Object entity, Row row, EntityMapping mapping) {
        if (!inserts.byHibernate()) {
            reject(row.table.columns.stream().filter(column -> column.insertable)
                    .flatMap(column -> ofValue(entity, column.name, inserts)));
            reject(ofSeveralValues(entity, Set.of(), inserts)
                    .filter(each -> isOnClass(each) || !mapping.has(each.getPropertyPath().toString())));
        }
    }

    /** Notes the state of the entities before an edit, and returns the check that must run before it is flushed. */
    Runnable beforeEdit(Merge merge, Function<Row, Object> entities) {
        if (updates.byHibernate()) {
            return () -> {};
        }
        List<Runnable> checks = new ArrayList<>();
        for (Difference.Cell cell : merge.updates) {
            Object entity = entities.apply(cell.row());
            String name = cell.column().name;
            checks.add(cell.column().text == null ? () -> reject(ofValue(entity, name, updates))
                    : beforeTyping(entity, name));
        }
        if (!merge.changesOnlyTexts()) {
            Set<Difference.RowList> resized = merge.resized();
            merge.locked().stream().filter(row -> row.key != null && !merge.deletes.contains(row))
                    .forEach(row -> checks.add(beforeChange(entities.apply(row),
                            resized.stream().filter(list -> list.owner() == row)
                                    .map(list -> StringUtils.unqualify(list.table().path))
                                    .collect(Collectors.toSet()))));
        }
        return () -> checks.forEach(Runnable::run);
    }

    /* A text is invalid while it is being typed, and an invalid one is corrected key by key. */
    private Runnable beforeTyping(Object entity, String name) {
        Object earlier = Attributes.get(entity, name);
        return () -> reject(ofValue(entity, name, updates).filter(violation -> {
            ConstraintDescriptor<?> constraint = violation.getConstraintDescriptor();
            int length = Objects.toString(violation.getInvalidValue(), "").length();
            if (parts(constraint).anyMatch(part -> isTooLong(part, length))) {
                return length > Objects.toString(earlier, "").length();
            }
            return parts(constraint).noneMatch(part -> refusesBeginning(part, length))
                    && validator.validateValue(entity.getClass(), name, earlier, updates.toArray()).stream()
                            .noneMatch(old -> old.getConstraintDescriptor().equals(constraint));
        }));
    }

    /* A constraint on several values counts only if the entity has met it before. */
    private Runnable beforeChange(Object entity, Set<String> lists) {
        // The validator skips what is not loaded.
        lists.forEach(name -> Hibernate.initialize(Attributes.get(entity, name)));
        Set<List<Object>> earlier;
        try {
            earlier = ofSeveralValues(entity, lists, updates).map(EntityConstraints::identity)
                    .collect(Collectors.toSet());
        } catch (ValidationException e) {
            LOG.log(Level.DEBUG, "A validator fails on the stored values of a " + entity.getClass().getName(), e);
            return () -> {};
        }
        return () -> reject(ofSeveralValues(entity, lists, updates).filter(each -> !earlier.contains(identity(each))));
    }

    private static List<Object> identity(ConstraintViolation<?> violation) {
        return List.of(violation.getPropertyPath().toString(), violation.getConstraintDescriptor().getAnnotation());
    }

    /* As in a controller, the constraints inside an embeddable count only with @Valid. */
    private Stream<ConstraintViolation<Object>> ofValue(Object entity, String path, ValidationGroups groups) {
        List<ConstraintViolation<Object>> violations = new ArrayList<>();
        Object owner = entity;
        String reached = "";
        for (String name : path.split("\\.", -1)) {
            PropertyDescriptor property = owner == null ? null
                    : validator.getConstraintsForClass(owner.getClass()).getConstraintsForProperty(name);
            if (owner == null || property == null) {
                break;
            }
            reached = Table.join(reached, name);
            violations.addAll(validator.validateProperty(entity, reached, groups.toArray()));
            owner = property.isCascaded() ? Attributes.get(owner, name) : null;
        }
        return violations.stream();
    }

    /* Returns the violations of constraints on a class, on a method with @AssertTrue, and on some lists of children. */
    private Stream<ConstraintViolation<Object>> ofSeveralValues(Object entity, Set<String> lists,
            ValidationGroups groups) {
        BeanDescriptor bean = validator.getConstraintsForClass(entity.getClass());
        if (!bean.hasConstraints() && bean.getConstrainedProperties().stream()
                .noneMatch(property -> property.isCascaded() || lists.contains(property.getPropertyName())
                        || ClassUtils.isAssignable(Boolean.class, property.getElementClass()))) {
            return Stream.empty();
        }
        return validator.validate(entity, groups.toArray()).stream().filter(each -> !isInCollection(each)
                && (isOnClass(each) || each.getInvalidValue() instanceof Boolean
                        || lists.contains(each.getPropertyPath().toString())));
    }

    private static boolean isOnClass(ConstraintViolation<?> violation) {
        return violation.getInvalidValue() == violation.getLeafBean();
    }

    private static boolean isInCollection(ConstraintViolation<?> violation) {
        return StreamSupport.stream(violation.getPropertyPath().spliterator(), false).anyMatch(Path.Node::isInIterable);
    }

    private static void reject(Stream<ConstraintViolation<Object>> violations) {
        Set<ConstraintViolation<Object>> found = violations.collect(Collectors.toSet());
        if (!found.isEmpty()) {
            throw new ConstraintViolationException(found);
        }
    }
}
