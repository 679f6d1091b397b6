package org.example.board;

import dev.thalweg.jvm.ServiceException;
import dev.thalweg.spring.AccessRevoker;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.example.board.Accounts.BoardInfo;
import org.example.board.Accounts.Member;
import org.example.board.Accounts.Role;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.util.Assert;
import org.springframework.web.bind.annotation.*;
import org.springframework.web.server.ResponseStatusException;

/** The REST API. Edits in the page do not pass through it: they go to Thalweg's service. */
@RestController
@RequestMapping("/api")
class BoardApi {
    record NewUser(String username, String password) {}

    record NewCard(String column, String title, String description) {}

    private final Accounts accounts;
    private final BoardDocuments documents;
    private final Search search;
    private final Export export;
    private final Archive archive;
    private final AccessRevoker revoker;

    BoardApi(Accounts accounts, BoardDocuments documents, Search search, Export export, Archive archive,
            AccessRevoker revoker) {
        this.accounts = accounts;
        this.documents = documents;
        this.search = search;
        this.export = export;
        this.archive = archive;
        this.revoker = revoker;
    }

    @PostMapping("/users")
    void register(@RequestBody NewUser user) {
        Assert.isTrue(matches(user.username(), "[a-z0-9-]{2,30}"),
                "A name has 2 to 30 lowercase letters, digits or hyphens.");
        Assert.isTrue(matches(user.password(), ".{8,64}"), "A password has 8 to 64 characters.");
        try {
            accounts.addUser(user.username(), user.password());
        } catch (DuplicateKeyException taken) {
            throw new ResponseStatusException(HttpStatus.CONFLICT, "The name " + user.username() + " is taken.");
        }
    }

    @GetMapping("/user")
    Map<String, Object> user(Principal user) {
        return Map.of("name", user.getName(), "boards", accounts.boards(user.getName()));
    }

    @PostMapping("/boards")
    BoardInfo create(Principal user, @RequestBody BoardInfo wanted) {
        var board = new BoardInfo(UUID.randomUUID().toString(), title(wanted.title()), Role.OWNER);
        documents.create(board.id());
        accounts.addBoard(board, user.getName());
        return board;
    }

    @GetMapping("/boards/{id}/members")
    List<Member> members(Principal user, @PathVariable String id) {
        return accounts.members(require(user, id, Role.VIEWER).id());
    }

    @PutMapping("/boards/{id}/members/{name}")
    List<Member> share(Principal user, @PathVariable String id, @PathVariable String name, @RequestBody Member wanted) {
        require(user, id, Role.OWNER);
        Assert.isTrue(wanted.role() != null && wanted.role() != Role.OWNER,
                "The role is EDITOR, REVIEWER, COMMENTER or VIEWER.");
        Assert.isTrue(!name.equals(user.getName()), "You own this board.");
        Assert.isTrue(accounts.setRole(id, name, wanted.role()), "There is no user " + name + ".");
        revoker.revoke(name, id); // Open pages reconnect with the new role.
        return accounts.members(id);
    }

    @DeleteMapping("/boards/{id}/members/{name}")
    List<Member> unshare(Principal user, @PathVariable String id, @PathVariable String name) {
        require(user, id, Role.OWNER);
        Assert.isTrue(!name.equals(user.getName()), "You own this board.");
        accounts.removeMember(id, name);
        revoker.revoke(name, id); // Open pages are disconnected, and get no new token.
        return accounts.members(id);
    }

    @PostMapping("/boards/{id}/cards")
    Map<String, String> addCard(Principal user, @PathVariable String id, @RequestBody NewCard card) {
        require(user, id, Role.EDITOR);
        String description = Objects.requireNonNullElse(card.description(), "");
        return Map.of("id", documents.addCard(id, card.column(), title(card.title()), description));
    }

    @GetMapping("/boards/{id}/export")
    void export(Principal user, @PathVariable String id, HttpServletResponse response) throws IOException {
        BoardInfo board = require(user, id, Role.VIEWER);
        response.setContentType("application/zip");
        export.write(board, response.getOutputStream());
    }

    @GetMapping("/boards/{id}/archive")
    List<Archive.Entry> archive(Principal user, @PathVariable String id) {
        return archive.list(require(user, id, Role.VIEWER).id());
    }

    @GetMapping(path = "/boards/{id}/archive/{card}", produces = "application/zip")
    ResponseEntity<byte[]> archivedCard(Principal user, @PathVariable String id, @PathVariable String card) {
        return ResponseEntity.of(archive.zip(require(user, id, Role.VIEWER).id(), card));
    }

    @GetMapping("/search")
    List<Search.Hit> search(Principal user, @RequestParam String query) {
        return search.find(user.getName(), query.strip());
    }

    @ExceptionHandler
    ProblemDetail invalid(IllegalArgumentException error) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, error.getMessage());
    }

    /** Thalweg responds with 403 if a rule rejects an edit. */
    @ExceptionHandler
    ProblemDetail failed(ServiceException error) {
        HttpStatus status = error.failure().code() == 403 ? HttpStatus.CONFLICT : HttpStatus.SERVICE_UNAVAILABLE;
        return ProblemDetail.forStatusAndDetail(status, error.failure().message());
    }

    /** Returns a board on which the user has at least a role. */
    private BoardInfo require(Principal user, String id, Role role) {
        return accounts.board(user.getName(), id).filter(board -> board.role().compareTo(role) <= 0)
                .orElseThrow(() ->
                        new ResponseStatusException(HttpStatus.FORBIDDEN, "This needs the role " + role + "."));
    }

    private static String title(String title) {
        Assert.isTrue(matches(title, ".{1,200}") && !title.isBlank(), "A title is one line of 1 to 200 characters.");
        return title.strip();
    }

    private static boolean matches(String text, String pattern) {
        return text != null && text.matches(pattern);
    }
}
