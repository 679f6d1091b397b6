package org.example.board;

import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.core.userdetails.UsernameNotFoundException;
import org.springframework.security.crypto.factory.PasswordEncoderFactories;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Users, boards and who may open which, in the application's own database. */
@Service
class Accounts implements UserDetailsService, DocumentAuthorizer {
    enum Role { OWNER, EDITOR, REVIEWER, COMMENTER, VIEWER }

    record BoardInfo(String id, String title, Role role) {}

    record Member(String name, Role role) {}

    /** Increase this when you add a part to the document. */
    private static final int FORMAT = 2;

    private final JdbcClient sql;

    Accounts(JdbcClient sql) {
        this.sql = sql;
    }

    /** Thalweg asks this before it gives a page the token for a document. */
    @Override
    public Optional<DocumentRole> roleOf(Authentication user, String documentId) {
        return board(user.getName(), documentId).map(board -> switch (board.role()) {
            case OWNER, EDITOR -> DocumentRole.EDITOR;
            case REVIEWER, COMMENTER, VIEWER -> DocumentRole.VIEWER;
        });
    }

    /** A commenter is a viewer whose token permits edits of one part. */
    @Override
    public Set<String> writableParts(Authentication user, String documentId) {
        return board(user.getName(), documentId).filter(board -> board.role() != Role.VIEWER).isPresent()
                ? Set.of("comments")
                : Set.of();
    }

    /** A reviewer can also suggest changes to the descriptions, which are behind handles in the tree of cards. */
    @Override
    public Set<String> suggestibleParts(Authentication user, String documentId) {
        return hasRole(user.getName(), documentId, Role.REVIEWER) ? Set.of("board") : Set.of();
    }

    @Override
    public UserDetails loadUserByUsername(String name) {
        String hash = sql.sql("select password from users where name = ?").param(name).query(String.class).optional()
                .orElseThrow(() -> new UsernameNotFoundException(name));
        return new User(name, hash, List.of());
    }

    void addUser(String name, String password) {
        String hash = PasswordEncoderFactories.createDelegatingPasswordEncoder().encode(password);
        sql.sql("insert into users values (?, ?)").params(name, hash).update();
    }

    List<BoardInfo> boards(String user) {
        return sql.sql("select id, title, role from boards join members on board = id where name = ? order by title")
                .param(user).query(BoardInfo.class).list();
    }

    Optional<BoardInfo> board(String user, String id) {
        return boards(user).stream().filter(board -> board.id().equals(id)).findAny();
    }

    Optional<String> title(String id) {
        return sql.sql("select title from boards where id = ?").param(id).query(String.class).optional();
    }

    boolean hasRole(String user, String id, Role role) {
        return board(user, id).filter(board -> board.role() == role).isPresent();
    }

    /** Returns the ids of the boards whose documents may lack parts that were added later. */
    List<String> boardsToUpgrade() {
        return sql.sql("select id from boards where format < ?").param(FORMAT).query(String.class).list();
    }

    void markUpgraded(String id) {
        sql.sql("update boards set format = ? where id = ?").params(FORMAT, id).update();
    }

    @Transactional
    void addBoard(BoardInfo board, String owner) {
        sql.sql("insert into boards values (?, ?, ?)").params(board.id(), board.title(), FORMAT).update();
        setRole(board.id(), owner, Role.OWNER);
    }

    List<Member> members(String board) {
        return sql.sql("select name, role from members where board = ? order by name").param(board)
                .query(Member.class).list();
    }

    /** Returns false if there is no such user. */
    boolean setRole(String board, String user, Role role) {
        return sql.sql("merge into members select ?, name, ? from users where name = ?")
                .params(board, role.name(), user).update() > 0;
    }

    void removeMember(String board, String user) {
        sql.sql("delete from members where board = ? and name = ?").params(board, user).update();
    }
}
