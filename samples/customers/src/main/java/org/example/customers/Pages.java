package org.example.customers;

import dev.thalweg.spring.RowLink;
import java.util.Objects;
import org.jsoup.Jsoup;
import org.jsoup.safety.Safelist;
import org.springframework.data.domain.Sort;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.Authentication;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.*;
import org.springframework.web.server.ResponseStatusException;

/** Ordinary pages, which read and write the entities. */
@Controller
record Pages(Customers customers, Labels labels, NightlyJob job, RowLink forms, Permissions permissions) {
    @GetMapping("/")
    String list(Model model, Authentication user) {
        model.addAttribute("customers", customers.findAll(Sort.by("id")).stream()
                .filter(customer -> permissions.roleOf(user, customer.getId()).isPresent()).toList());
        return "list";
    }

    @GetMapping("/leave")
    String leave() {
        return "leave";
    }

    @GetMapping("/customers/{id}")
    String customer(@PathVariable long id, Model model, Authentication user) {
        permissions.requireReader(user, id);
        model.addAttribute("labels", labels.findAll(Sort.by("id")));
        Customer customer = customers.findById(id).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
        model.addAttribute("customer", customer);
        model.addAttribute("ticked", customers.labelsOf(id));
        model.addAttribute("contacts", customers.contactsOf(id));
        model.addAttribute("users", CustomersApplication.USERS);
        // Other code may have written a script into the column. The address only lets jsoup check relative links.
        model.addAttribute("safeDescription", Jsoup.clean(Objects.toString(customer.getDescription(), ""),
                "https://localhost/", Safelist.relaxed().addTags("s", "hr").preserveRelativeLinks(true)));
        return "customer";
    }

    @PostMapping("/customers/{id}/delete")
    String delete(@PathVariable long id, Authentication user) {
        permissions.requireEditor(user, id);
        customers.deleteById(id);
        // The document has the comments and all earlier values.
        forms.deleteDocument(id);
        return "redirect:/";
    }

    /** For trying the sample. It changes all customers, so remove it in your application. */
    @PostMapping("/job")
    String runJob() {
        job.run();
        return "redirect:/";
    }
}
