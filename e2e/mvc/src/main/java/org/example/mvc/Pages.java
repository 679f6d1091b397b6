package org.example.mvc;

import static java.util.stream.Collectors.joining;

import jakarta.persistence.EntityManager;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.ui.Model;
import org.springframework.validation.BindingResult;
import org.springframework.validation.FieldError;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;

/** The two forms, and below {@code /rows} what tests need to know. */
@Controller
@Transactional
class Pages {
    /** @param kind the type of an input, or another case of the template */
    public record Control(String field, String kind, boolean required, List<String> choices) {
        /** @param description such as {@code radio|1|0} or {@code required select||SMALL} */
        static Control of(String field, String description) {
            List<String> parts = Arrays.asList(description.split("\\|", -1));
            return new Control(field, parts.getFirst().replace("required ", ""), description.startsWith("required "),
                    parts.subList(1, parts.size()));
        }
    }

    private final EntityManager entities;

    Pages(EntityManager entities) {
        this.entities = entities;
    }

    @InitBinder
    void useFields(WebDataBinder binder) {
        binder.initDirectFieldAccess();
    }

    @ModelAttribute("sample")
    Sample sample(@PathVariable(required = false) Long key) {
        return key == null ? new Sample() : entities.find(Sample.class, key);
    }

    /** @param controls their descriptions by the names of their fields */
    @GetMapping("/{mode:plain|shared}/{key}")
    String form(@PathVariable String mode, @PathVariable long key, @RequestParam Map<String, String> controls,
            @ModelAttribute(name = "sample", binding = false) Sample sample, Model model) {
        model.addAttribute("key", key).addAttribute("shared", mode.equals("shared")).addAttribute("controls",
                controls.entrySet().stream().map(each -> Control.of(each.getKey(), each.getValue())).toList());
        return "form";
    }

    /** Saves the values that Spring has bound, and returns the names of the others. */
    @PostMapping(path = "/save/{key}", produces = "text/plain")
    @ResponseBody
    String save(@ModelAttribute("sample") Sample sample, BindingResult result) {
        return "refused: " + result.getFieldErrors().stream().map(FieldError::getField).collect(joining(" "));
    }

    /** Creates a row from the parameters. It uses GET, so that tests need no CSRF token. */
    @GetMapping("/rows/new")
    @ResponseBody
    String create(@ModelAttribute("sample") Sample sample) {
        entities.persist(sample);
        return sample.id.toString();
    }

    @GetMapping("/rows/{key}")
    @ResponseBody
    Map<String, String> row(@PathVariable long key) throws IllegalAccessException {
        Map<String, String> values = new HashMap<>();
        for (Field field : Sample.class.getDeclaredFields()) {
            values.put(field.getName(), textOf(field.get(sample(key))));
        }
        return values;
    }

    private static String textOf(Object value) {
        return switch (value) {
            case null -> "NULL";
            case BigDecimal decimal -> decimal.toPlainString();
            case Collection<?> elements -> elements.stream().map(Pages::textOf).sorted().collect(joining(","));
            default -> value.toString();
        };
    }
}
