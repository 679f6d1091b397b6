package dev.thalweg.spring.internal.rows;

import dev.thalweg.jvm.tree.internal.RecordField;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Validator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;

/** Turns violated constraints of Bean Validation into rejections. Loaded only if the application has that library. */
final class BeanValidation {
    private final @Nullable Validator validator;

    BeanValidation(ApplicationContext context) {
        validator = context.getBeanProvider(Validator.class).getIfUnique();
    }

    /** Checks the constraints on the components of the record. Hibernate checks those of an entity. */
    void check(Difference edit) {
        if (validator == null) {
            return;
        }
        for (Difference.Cell cell : edit.entered()) {
            RecordField component = cell.column().component;
            Object value = component.accessor().getReturnType() == Optional.class ? Optional.ofNullable(cell.value())
                    : cell.value();
            validator.validateValue(component.accessor().getDeclaringClass(), component.name(), value).stream()
                    .map(ConstraintViolation::getMessage).sorted().findFirst().ifPresent(message -> {
                        throw new Rejected(cell.field(), Rejected.INVALID, message);
                    });
        }
    }

    Optional<Rejected> rejection(Throwable failure, Difference edit) {
        List<ConstraintViolation<?>> violations = new ArrayList<>(
                Failures.cause(failure, ConstraintViolationException.class)
                        .map(ConstraintViolationException::getConstraintViolations).orElse(Set.of()));
        violations.sort(Comparator.comparing(BeanValidation::describe));
        for (ConstraintViolation<?> violation : violations) {
            Optional<Difference.Cell> edited = edit.entered().stream()
                    .filter(cell -> ("." + violation.getPropertyPath()).endsWith("." + cell.column().name))
                    .max(Comparator.comparing(cell -> Row.same(cell.value(), violation.getInvalidValue())));
            if (edited.isPresent()) {
                return Optional.of(new Rejected(edited.get().field(), Rejected.INVALID, violation.getMessage()));
            }
        }
        return violations.isEmpty() ? Optional.empty() : Optional.of(new Rejected(null, Rejected.INVALID_ROW,
                violations.stream().map(BeanValidation::describe).collect(Collectors.joining("; "))));
    }

    private static String describe(ConstraintViolation<?> violation) {
        String path = violation.getPropertyPath().toString();
        return path.isEmpty() ? violation.getMessage() : path + ": " + violation.getMessage();
    }
}
