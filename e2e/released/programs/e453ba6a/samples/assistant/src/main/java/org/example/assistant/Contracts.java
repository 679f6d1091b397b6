package org.example.assistant;

import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.word.WordFiles;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.*;
import org.springframework.web.multipart.MultipartFile;

/** Lists the contracts, and exchanges their Word files. The backend's client may do anything, so only staff reach /api/staff. */
@RestController
@RequestMapping("/api")
record Contracts(ThalwegClient thalweg, Access access) {
    private static final WordFiles<Contract> WORD =
            WordFiles.of(Contract.TYPE, Contract::text).withComments(Contract::comments).withOriginals();

    record User(String name, boolean staff, List<String> customers) {}

    record Created(String id, List<Omission> omissions) {}

    record Redline(byte[] file, List<Omission> omissions) {}

    record Answer(WordFiles.Review review, Set<String> accepted, Set<String> declined) {}

    @GetMapping("/user")
    User user(Authentication user) {
        boolean staff = Access.isStaff(user);
        return new User(user.getName(), staff, staff ? AssistantApplication.CUSTOMERS : List.of());
    }

    @GetMapping("/contracts")
    List<String> list(Authentication user) {
        return thalweg.documents(null, 1000).join().documents().stream().map(document -> document.id())
                .filter(id -> access.roleOf(user, id).isPresent()).toList();
    }

    @PostMapping("/staff/contracts")
    Created create(@RequestParam String customer, @RequestParam MultipartFile file) throws IOException {
        String id = Contract.idOf(customer, file.getOriginalFilename().replaceFirst("(?i)\\.docx$", ""));
        return new Created(id, WORD.create(thalweg, id, file.getBytes()).join());
    }

    /** Returns the customer's last file, with all our changes tracked. */
    @PostMapping("/staff/redlines")
    Redline redline(@RequestParam String id, Authentication user) {
        var redline = WORD.redline(thalweg, id, new Author(user.getName(), user.getName())).join();
        return new Redline(redline.bytes(), redline.omissions());
    }

    /** Adds the customer's changes as suggestions, and returns what they have decided on ours. */
    @PostMapping("/staff/answers")
    Answer receive(@RequestParam String id, @RequestParam MultipartFile file) throws IOException {
        String customer = Contract.customerOf(id);
        var response = WORD.receive(thalweg, id, file.getBytes(), new Author(customer, customer)).join();
        return new Answer(response.review(), response.accepted(), response.declined());
    }

    @ExceptionHandler
    ProblemDetail badFile(IllegalArgumentException cause) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, cause.getMessage());
    }

    @ExceptionHandler
    ProblemDetail refused(ServiceException cause) {
        HttpStatus status = HttpStatus.resolve(cause.failure().code());
        return ProblemDetail.forStatusAndDetail(status == null ? HttpStatus.SERVICE_UNAVAILABLE : status, cause.getMessage());
    }
}
