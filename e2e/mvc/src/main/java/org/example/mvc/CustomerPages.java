package org.example.mvc;

import jakarta.persistence.EntityManager;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.ui.Model;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Whole edit pages with their scripts, each as a plain form, as a shared one with a Save button, and as one without. */
@Controller
@Transactional
@RequestMapping("/customers")
class CustomerPages {
    private static final Map<String, List<String>> OPTIONS = Map.of(
            "cities-DE", List.of("Berlin", "Bonn"), "cities-FR", List.of("Lyon", "Paris"),
            "carriers-DE", List.of("Post", "Rail"), "carriers-FR", List.of("Barge", "Post"));

    private final EntityManager entities;

    CustomerPages(EntityManager entities) {
        this.entities = entities;
    }

    @InitBinder
    void useFields(WebDataBinder binder) {
        binder.initDirectFieldAccess();
    }

    @ModelAttribute("customer")
    Customer customer(@PathVariable(required = false) Long key) {
        return key == null ? new Customer() : entities.find(Customer.class, key);
    }

    /**
     * Creates a customer, and shows one of the pages for it.
     *
     * @param with the variants of that page's template
     */
    @GetMapping("/{mode:plain|save|tag}/{page}")
    String edit(@PathVariable String mode, @PathVariable String page, @RequestParam(defaultValue = "") Set<String> with,
            @ModelAttribute(name = "customer", binding = false) Customer customer, Model model) {
        for (String name : List.of("Ann", "Bob", "Cy")) {
            Contact contact = new Contact();
            contact.customer = customer;
            contact.name = name;
            contact.department = "Sales";
            contact.joined = LocalDate.of(2030, 1, 10);
            customer.contacts.add(contact);
        }
        entities.persist(customer);
        model.addAttribute("page", "customers/" + page).addAttribute("with", with)
                .addAttribute("shared", !mode.equals("plain")).addAttribute("hasSave", mode.equals("save"));
        return "customers/layout";
    }

    /** Binds the values of a plain form, if there are any. The next page shows the row as this request has read it. */
    @PostMapping("/{key}/send")
    String send(@ModelAttribute("customer") Customer customer, RedirectAttributes next) throws Exception {
        customer.contacts.forEach(contact -> contact.customer = customer);
        entities.flush();
        // The parameter keeps other pages from getting the row if the browser does not follow this redirect.
        next.addAttribute("of", customer.id).addFlashAttribute("row", row(customer));
        return "redirect:/customers/sent";
    }

    @GetMapping("/sent")
    String sent() {
        return "customers/sent";
    }

    @GetMapping("/options/{list}")
    String options(@PathVariable String list, @RequestParam String country, Model model) {
        model.addAttribute("options", OPTIONS.get(list + "-" + country));
        return "customers/responses :: options";
    }

    @GetMapping("/people")
    String people(@RequestParam String words, Model model) {
        model.addAttribute("people",
                List.of("Dora", "Dylan", "Eve").stream().filter(name -> name.toLowerCase().contains(words)).toList());
        return "customers/responses :: people";
    }

    @GetMapping("/next-invoice")
    @ResponseBody
    String nextInvoice() {
        return "R-1042";
    }

    /** Returns a line such as {@code contacts[0].name=Ann} for each value. NULL and false look like the empty text. */
    @GetMapping(path = "/{key}/row", produces = "text/plain")
    @ResponseBody
    String row(@ModelAttribute(name = "customer", binding = false) Customer customer) throws Exception {
        Map<String, String> values = new TreeMap<>();
        collect(values, "", customer, Customer.Form.class);
        return String.join("\n", values.entrySet().stream().map(Object::toString).toList());
    }

    private static void collect(Map<String, String> values, String prefix, Object entity, Class<?> form) throws Exception {
        for (RecordComponent component : form.getRecordComponents()) {
            Object stored = entity.getClass().getField(component.getName()).get(entity);
            String name = prefix + component.getName();
            switch (stored) {
                case null -> values.put(name, "");
                case Boolean ticked -> values.put(name, ticked ? "on" : "");
                case BigDecimal decimal -> values.put(name, decimal.stripTrailingZeros().toPlainString());
                case Set<?> elements -> values.put(name, new TreeSet<>(elements).toString());
                case List<?> rows -> {
                    for (int i = 0; i < rows.size(); i++) {
                        collect(values, name + "[" + i + "].", rows.get(i), Customer.ContactRow.class);
                    }
                }
                case Object value -> values.put(name, value.toString());
            }
        }
        values.remove(prefix + "id");
    }
}
