package org.example.approval;

import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TypeScriptSchema;
import dev.thalweg.spring.DocumentRole;
import java.security.Principal;
import java.util.UUID;
import org.example.approval.Request.Purchase;
import org.example.approval.Request.Status;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.*;
import org.springframework.web.server.ResponseStatusException;

/** Serves the pages. Edits in the form do not pass through it: they go to Thalweg's service. */
@Controller
record Pages(ThalwegClient thalweg, Requests requests) {
    private record Values(Purchase purchase, String reason) {}

    @GetMapping("/")
    String list(Model model) {
        model.addAttribute("rows", requests.all());
        return "list";
    }

    @PostMapping("/requests")
    String create(Principal user) {
        String id = UUID.randomUUID().toString();
        Purchase draft = Purchase.draft(user.getName());
        thalweg.open(id, Request.TYPE, request -> request.purchase().initialize(draft)).join().close();
        requests.save(id, draft);
        return "redirect:/requests/" + id;
    }

    /** The page contains the values, so it checks the access itself. Spring Security sends it with no-store. */
    @GetMapping("/requests/{id}")
    String request(@PathVariable String id, Authentication user, Model model) {
        var role = requests.roleOf(user, id).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
        var row = requests.find(id).orElseThrow();
        Values values = thalweg.read(id, Request.TYPE,
                request -> new Values(request.purchase().root().value(), request.reason().getText())).join();
        model.addAttribute("purchase", values.purchase()).addAttribute("reason", values.reason());
        model.addAttribute("mayEdit", role == DocumentRole.EDITOR && values.purchase().status() == Status.DRAFT);
        boolean approver = AuthorityUtils.authorityListToSet(user.getAuthorities()).contains("ROLE_APPROVER");
        model.addAttribute("row", row).addAttribute("mayApprove", approver && !user.getName().equals(row.requester()));
        model.addAttribute("users", ApprovalApplication.USERS);
        return "request";
    }

    @GetMapping("/leave")
    String leave() {
        return "leave";
    }

    /** The page gets its schema from the records in Request.java. */
    @GetMapping(path = "/schema.js", produces = "text/javascript")
    @ResponseBody
    String schema() {
        return TypeScriptSchema.of(Request.TYPE).importing("thalweg/app").withFormats().asJavaScript().text();
    }

    @ModelAttribute("user")
    String user(Principal user) {
        return user.getName();
    }
}
