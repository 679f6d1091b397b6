package org.example.assistant;

import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.word.OpenChangesException;
import dev.thalweg.richtext.word.WordFiles;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.*;
import org.springframework.web.multipart.MultipartFile;

/** Lists the contracts, and exchanges their Word files. The backend's client may do anything, so only staff reach /api/staff. */
@RestController
@RequestMapping("/api")
record Contracts(ThalwegClient thalweg, Access access) {
    static final WordFiles<Contract> WORD = WordFiles.of(Contract.TYPE, Contract::text)
            .withComments(Contract::comments).withOriginals();

    record User(String name, boolean staff, List<String> customers) {}

    record Created(String id, List<Omission> omissions) {}

    record Download(byte[] file, List<Omission> omissions) {
        Download(WordFiles.Export export) {
            this(export.bytes(), export.omissions());
        }
    }

    record Answer(WordFiles.Review review, List<WordFiles.Decision> decisions, Set<String> accepted, Set<String> declined) {}

    @GetMapping("/user")
    User user(Authentication user) {
        boolean staff = Access.isStaff(user);
        return new User(user.getName(), staff, staff ? AssistantApplication.CUSTOMERS : List.of());
    }

    @GetMapping("/contracts")
    List<String> list(Authentication user) {
        return named("").filter(id -> access.roleOf(user, id).isPresent()).toList();
    }

    /** Returns the ids of all customers' contracts whose names have these words. The agent's tool checks the rights itself. */
    Stream<String> named(String words) {
        List<String> wanted = List.of(words.toLowerCase(Locale.ROOT).split(" "));
        return thalweg.documents(null, 1000).join().documents().stream().map(document -> document.id())
                .filter(id -> wanted.stream().allMatch(Contract.nameOf(id).toLowerCase(Locale.ROOT)::contains));
    }

    @PostMapping("/staff/contracts")
    Created create(@RequestParam String customer, @RequestParam MultipartFile file) throws IOException {
        String id = Contract.idOf(customer, file.getOriginalFilename().replaceFirst("(?i)\\.docx$", ""));
        return new Created(id, WORD.create(thalweg, id, file.getBytes()).join());
    }

    /** Lists the changes and the omissions of the next redline. */
    @PostMapping("/staff/previews")
    WordFiles.Preview preview(@RequestParam String id, Authentication user) {
        return WORD.preview(thalweg, id, authorOf(user)).join();
    }

    /** Returns the customer's last file, with all our changes tracked. */
    @PostMapping("/staff/redlines")
    Download redline(@RequestParam String id, Authentication user) {
        return new Download(WORD.redline(thalweg, id, authorOf(user)).join());
    }

    /** Returns the file for signing, if the user has confirmed all open changes. */
    @PostMapping("/staff/clean-copies")
    Download cleanCopy(@RequestParam String id, @RequestPart List<WordFiles.Change> confirmed, Authentication user) {
        return new Download(WORD.cleanCopy(thalweg, id, authorOf(user), confirmed).join());
    }

    /** Adds the customer's changes as suggestions, and returns what they have decided on ours. */
    @PostMapping("/staff/answers")
    Answer receive(@RequestParam String id, @RequestParam MultipartFile file) throws IOException {
        String customer = Contract.customerOf(id);
        var response = WORD.receive(thalweg, id, file.getBytes(), new Author(customer, customer)).join();
        return new Answer(response.review(), response.decisions(), response.accepted(), response.declined());
    }

    /** Adds the changes of our own counsel as suggestions, and their comments as internal threads. */
    @PostMapping("/staff/advice")
    WordFiles.Review review(@RequestParam String id, @RequestParam MultipartFile file) throws IOException {
        return WORD.review(thalweg, id, file.getBytes(), new Author("counsel", "Counsel")).join();
    }

    private static Author authorOf(Authentication user) {
        return new Author(user.getName(), user.getName());
    }

    @ExceptionHandler(OpenChangesException.class)
    ProblemDetail unconfirmed() {
        return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, "The text has changed. Prepare the download again.");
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
