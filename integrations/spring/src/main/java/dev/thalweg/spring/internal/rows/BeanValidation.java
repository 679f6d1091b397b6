package dev.thalweg.spring.internal.rows;

import dev.thalweg.jvm.tree.internal.RecordField;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Validator;
import jakarta.validation.groups.Default;
import jakarta.validation.metadata.ConstraintDescriptor;
import jakarta.validation.metadata.PropertyDescriptor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.util.ClassUtils;
import org.springframework.validation.DirectFieldBindingResult;
import org.springframework.validation.Errors;
import org.springframework.validation.beanvalidation.SpringValidatorAdapter;

/** Turns violated constraints of Bean Validation into rejections. Loaded only if the application has that library. */
final class BeanValidation {
    private final @Nullable Validator validator;
    private final MessageSource messages;

    BeanValidation(ApplicationContext context) {
        validator = context.getBeanProvider(Validator.class).getIfUnique();
        messages = context;
    }

    /** Checks the constraints on the components of the record. Hibernate checks those of an entity. */
    void check(Difference edit) {
        if (validator == null) {
            return;
        }
        for (Difference.Cell cell : edit.entered()) {
            RecordField component = cell.column().component;
            if (component == null) {
                continue;
            }
            Object value = component.accessor().getReturnType() == Optional.class ? Optional.ofNullable(cell.value())
                    : cell.value();
            validator.validateValue(component.accessor().getDeclaringClass(), component.name(), value).stream()
                    .map(ConstraintViolation::getMessage).sorted().findFirst().ifPresent(message -> {
                        throw new Rejected(cell.field(), Rejected.INVALID, message);
                    });
        }
    }

    /** Checks the constraints on a collection, which Hibernate skips unless it also updates the entity's own row. */
    void check(Object entity, Difference.Cell set) {
        if (validator != null) {
            validator.validateProperty(entity, set.column().name).stream().map(this::message).sorted().findFirst()
                    .ifPresent(message -> {
                        throw new Rejected(set.field(), Rejected.INVALID, message);
                    });
        }
    }

    /** Throws an {@link IllegalArgumentException} if a constraint would reject the first keys of a text. */
    void requireTypable(Class<?> entity, String text) {
        PropertyDescriptor property = validator == null ? null
                : validator.getConstraintsForClass(entity).getConstraintsForProperty(text);
        if (property != null) {
            requireTypable(property.findConstraints().unorderedAndMatchingGroups(Default.class)
                    .getConstraintDescriptors(), text);
        }
    }

    private static void requireTypable(Set<ConstraintDescriptor<?>> constraints, String text) {
        for (ConstraintDescriptor<?> constraint : constraints) {
            Map<String, Object> values = constraint.getAttributes();
            Table.require(!values.containsKey("regexp") && !(values.get("min") instanceof Integer min && min > 1), text,
                    "has @" + constraint.getAnnotation().annotationType().getSimpleName()
                            + ", but a shared text can have neither a pattern nor a minimum length above 1");
            requireTypable(constraint.getComposingConstraints(), text);
        }
    }

    Optional<Rejected> rejection(Throwable failure, Difference edit) {
        List<ConstraintViolation<?>> violations = new ArrayList<>(
                Failures.cause(failure, ConstraintViolationException.class)
                        .map(ConstraintViolationException::getConstraintViolations).orElse(Set.of()));
        violations.sort(Comparator.comparing(each -> each.getPropertyPath() + ": " + each.getMessage()));
        for (ConstraintViolation<?> violation : violations) {
            Optional<Difference.Cell> edited = edit.entered().stream()
                    .filter(cell -> ("." + violation.getPropertyPath()).endsWith("." + cell.column().name))
                    .max(Comparator.comparing(cell -> Row.same(cell.value(), violation.getInvalidValue())));
            if (edited.isPresent()) {
                return Optional.of(new Rejected(edited.get().field(), Rejected.INVALID, message(violation)));
            }
        }
        return violations.isEmpty() ? Optional.empty() : Optional.of(new Rejected(null, Rejected.INVALID_ROW,
                violations.stream().map(this::describe).collect(Collectors.joining("; "))));
    }

    private String describe(ConstraintViolation<?> violation) {
        String path = violation.getPropertyPath().toString();
        return path.isEmpty() ? message(violation) : path + ": " + message(violation);
    }

    /* Hibernate's validator lacks the application's bundles, so the entity is validated again as Spring MVC does it. */
    private String message(ConstraintViolation<?> violation) {
        Object entity = violation.getRootBean();
        if (validator == null || entity == null) {
            return violation.getMessage();
        }
        try {
            Errors errors = new DirectFieldBindingResult(entity, ClassUtils.getShortNameAsProperty(entity.getClass()));
            new SpringValidatorAdapter(validator).validate(entity, errors);
            return errors.getAllErrors().stream().filter(error -> {
                ConstraintViolation<?> again = error.unwrap(ConstraintViolation.class);
                return again.getPropertyPath().toString().equals(violation.getPropertyPath().toString())
                        && again.getMessageTemplate().equals(violation.getMessageTemplate());
            }).map(error -> messages.getMessage(error, LocaleContextHolder.getLocale())).findFirst()
                    .orElse(violation.getMessage());
        } catch (RuntimeException e) {
            // A validator may fail after the failed flush. The value is invalid in any case.
            return violation.getMessage();
        }
    }
}
