package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.jvm.tree.internal.RecordField;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.spring.internal.rows.Author;
import dev.thalweg.spring.internal.rows.Rejected;
import dev.thalweg.spring.internal.rows.model.Difference;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.transaction.Failures;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationContext;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContext;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.util.ClassUtils;
import org.springframework.validation.DirectFieldBindingResult;
import org.springframework.validation.Errors;
import org.springframework.validation.SmartValidator;
import org.springframework.validation.beanvalidation.SpringValidatorAdapter;

/**
 * Turns violated constraints of Bean Validation into rejections, in the locale of the {@link Author}. Loaded only if the
 * application has that library.
 */
public final class BeanValidation {
    private static final String OF_CONTROLLERS = "mvcValidator";

    /** Null if the application has no provider of Bean Validation. */
    final @Nullable Validator validator;
    /** Whether the application has one validator bean, or a primary one. */
    final boolean isUnique;
    private final MessageSource messages;

    public BeanValidation(ApplicationContext context) {
        ObjectProvider<Validator> beans = context.getBeanProvider(Validator.class);
        Validator unique = beans.getIfUnique();
        isUnique = unique != null;
        validator = unique != null ? unique : ofControllers(context)
                .or(() -> beans.orderedStream().filter(BeanValidation::hasProvider).findFirst()).orElse(null);
        messages = context;
    }

    private static Optional<Validator> ofControllers(ApplicationContext context) {
        try {
            return context.containsBean(OF_CONTROLLERS) && context.getBean(OF_CONTROLLERS) instanceof SmartValidator mvc
                    ? Optional.ofNullable(mvc.unwrap(Validator.class)).filter(BeanValidation::hasProvider)
                    : Optional.empty();
        } catch (ValidationException | IllegalStateException noProvider) {
            return Optional.empty();
        }
    }

    /* Spring MVC also creates its validator if only the API is on the class path. */
    private static boolean hasProvider(Validator candidate) {
        try {
            var _ = candidate.getConstraintsForClass(Object.class);
            return true;
        } catch (IllegalStateException e) {
            return false;
        }
    }

    /** Checks the constraints on the components of the record. {@link EntityConstraints} has those of an entity. */
    public void check(Difference edit, @Nullable Locale locale) {
        Validator validator = this.validator;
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
            Class<?> record = component.accessor().getDeclaringClass();
            in(locale, () -> validator.validateValue(record, component.name(), value)).stream()
                    .map(ConstraintViolation::getMessage).sorted().findFirst().ifPresent(message -> {
                        throw new Rejected(cell.field(), Rejected.INVALID, message);
                    });
        }
    }

    public Optional<Rejected> rejection(Throwable failure, Difference edit, @Nullable Locale locale) {
        List<ConstraintViolation<?>> violations = new ArrayList<>(
                Failures.cause(failure, ConstraintViolationException.class)
                        .map(ConstraintViolationException::getConstraintViolations).orElse(Set.of()));
        violations.sort(Comparator.comparing(each -> each.getPropertyPath() + ": " + each.getMessage()));
        for (ConstraintViolation<?> violation : violations) {
            Optional<Difference.Cell> edited = edit.entered().stream()
                    .filter(cell -> ("." + violation.getPropertyPath()).endsWith("." + cell.column().name))
                    .max(Comparator.comparing(cell -> Row.same(cell.value(), violation.getInvalidValue())));
            if (edited.isPresent()) {
                return Optional.of(new Rejected(edited.get().field(), Rejected.INVALID, message(violation, locale)));
            }
        }
        return violations.isEmpty() ? Optional.empty()
                : Optional.of(new Rejected(null, Rejected.INVALID_ROW, reason(violations, edit, locale)));
    }

    /* The arguments are the field and the message of each violation. */
    private Reason reason(List<ConstraintViolation<?>> violations, Difference edit, @Nullable Locale locale) {
        List<String> parts = new ArrayList<>();
        List<String> arguments = new ArrayList<>();
        for (ConstraintViolation<?> violation : violations) {
            String path = violation.getPropertyPath().toString();
            String message = message(violation, locale);
            parts.add(path.isEmpty() ? message : path + ": " + message);
            arguments.add(fieldOf(violation, edit));
            arguments.add(message);
        }
        return Reason.of(String.join("; ", parts), "linkRowInvalid", arguments.toArray(String[]::new));
    }

    /* An entity does not tell its row, so this is the one with the invalid value. Those that are written come first. */
    private static String fieldOf(ConstraintViolation<?> violation, Difference edit) {
        String name = violation.getPropertyPath().toString();
        Object invalid = violation.getInvalidValue();
        List<Difference.Cell> cells = Stream.concat(edit.entered().stream().map(Difference.Cell::row),
                edit.after.values().stream()).distinct()
                .flatMap(row -> row.table.columns.stream().filter(column -> column.name.equals(name))
                        .map(column -> new Difference.Cell(row, column)))
                .toList();
        // An attribute can have another type than its component.
        return cells.stream().filter(cell -> Row.same(cell.value(), invalid)).findFirst()
                .or(() -> cells.stream().filter(cell -> !(invalid instanceof String)).findFirst())
                .map(Difference.Cell::field).orElse("");
    }

    String message(ConstraintViolation<?> violation, @Nullable Locale locale) {
        return in(locale, () -> message(violation));
    }

    /* Spring's validators take their locale from this holder. The application's hooks must find it as they have left it. */
    private static <T> T in(@Nullable Locale locale, Supplier<T> validation) {
        LocaleContext earlier = LocaleContextHolder.getLocaleContext();
        if (locale != null) {
            LocaleContextHolder.setLocale(locale);
        }
        try {
            return validation.get();
        } finally {
            LocaleContextHolder.setLocaleContext(earlier);
        }
    }

    /* Hibernate's validator lacks the application's bundles, so the entity is validated again as Spring MVC does it. */
    private String message(ConstraintViolation<?> violation) {
        Object entity = violation.getRootBean();
        if (validator == null || entity == null) {
            return violation.getMessage();
        }
        try {
            Errors errors = new DirectFieldBindingResult(entity, ClassUtils.getShortNameAsProperty(entity.getClass()));
            new SpringValidatorAdapter(validator).validate(entity, errors,
                    violation.getConstraintDescriptor().getGroups().toArray());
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
