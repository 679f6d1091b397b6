package dev.thalweg.spring.lost;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.internal.FileDocuments;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.HotelApplication;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.MapsId;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OneToOne;
import jakarta.persistence.SequenceGenerator;
import jakarta.persistence.Version;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.client.RestClient;

/** The tables lose rows, as in a restore, while their documents stay. New rows then get the same keys. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class LostRowsTest {
    @Entity(name = "Client")
    static class Client {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        @Version
        int version;
        String name = "New";
        @OneToMany(cascade = CascadeType.ALL)
        @JoinColumn(name = "client")
        List<Call> calls = new ArrayList<>();
    }

    @Entity(name = "PhoneCall")
    static class Call {
        @Id
        @GeneratedValue
        Long id;
        @Version
        int version;
        String topic;
    }

    /* Hibernate inserts it only in the flush of the commit. */
    @Entity(name = "Bid")
    static class Bid {
        @Id
        @GeneratedValue(generator = "bids")
        @SequenceGenerator(name = "bids", sequenceName = "bids", allocationSize = 1)
        Long id;
        @Version
        int version;
        String name = "New";
    }

    @Entity(name = "Article")
    static class Article {
        @Id
        long id = 1;
        @Version
        int version;
        String name = "New";
    }

    @Entity(name = "Profile")
    static class Profile {
        @Id
        Long id;
        @Version
        int version;
        @MapsId
        @OneToOne
        Article article;
        String name = "New";
    }

    record CallRow(@Identifier String id, String topic) {}

    record ClientForm(String name, List<CallRow> calls) {}

    record Named(String name) {}

    static final DocumentType<TypedTree<Named>> NAMED = DocumentType
            .of(parts -> parts.tree("form", TreeTypes.of("firm", Named.class)));
    private static final DocumentType<TypedTree<ClientForm>> CLIENT = DocumentType
            .of(parts -> parts.tree("form", TreeTypes.of("firm", ClientForm.class)));
    private static final DocumentType<SharedMap> MAP = DocumentType.of(parts -> parts.object("files", SharedMap.TYPE));
    private static final String KEY = "l".repeat(32);
    private static final String LOST = "thalweg#lost:";

    @EntityScan(basePackageClasses = LostRowsTest.class)
    static class Links {
        @Bean
        RowLink clients() {
            return RowLink.of("client-", CLIENT, ClientForm.class, Client.class);
        }

        @Bean
        RowLink bids() {
            return RowLink.of("bid-", NAMED, Named.class, Bid.class);
        }

        @Bean
        RowLink articles() {
            return RowLink.of("article-", NAMED, Named.class, Article.class);
        }

        @Bean
        RowLink profiles() {
            return RowLink.of("profile-", NAMED, Named.class, Profile.class);
        }
    }

    private static ConfigurableApplicationContext application;
    private static JdbcTemplate sql;
    private static EmbeddedService service;
    private static ThalwegClient backend;
    private static ManagedStore store;
    private static RowLink clients;
    private static RowLink bids;

    @BeforeAll
    static void startApplication(@TempDir Path folder) {
        application = HotelApplication.start(Links.class, "jdbc:h2:mem:lost", "thalweg.embedded.in-memory=false",
                "thalweg.embedded.data=" + folder, "thalweg.key=" + KEY,
                "spring.jpa.properties.jakarta.persistence.sharedCache.mode=NONE");
        sql = new JdbcTemplate(application.getBean(DataSource.class));
        service = application.getBean(EmbeddedService.class);
        backend = application.getBean(ThalwegClient.class);
        store = ServerAccess.replicas(service.server()).store().managed();
        clients = application.getBean("clients", RowLink.class);
        bids = application.getBean("bids", RowLink.class);
    }

    @AfterAll
    static void stopApplication() {
        application.close();
    }

    @BeforeEach
    void deleteEverything() throws StoreException {
        loseRows();
        for (DocumentKey document : store.documents(null, 10_000)) {
            result(service.server().disconnect(document, "The test has ended"));
            store.delete(document);
        }
    }

    private static void loseRows() {
        List.of("phone_call", "client", "bid", "profile", "article")
                .forEach(table -> sql.update("delete from " + table));
        sql.execute("alter table client alter column id restart with 1");
        sql.execute("alter sequence bids restart with 1");
    }

    private static void inTransaction(boolean commits, Consumer<EntityManager> work) {
        new TransactionTemplate(application.getBean(PlatformTransactionManager.class)).executeWithoutResult(status -> {
            work.accept(SharedEntityManagerCreator
                    .createSharedEntityManager(application.getBean(EntityManagerFactory.class)));
            if (!commits) {
                status.setRollbackOnly();
            }
        });
    }

    private static void persist(Object entity) {
        inTransaction(true, entities -> entities.persist(entity));
    }

    private static void writeSecret(RowLink link, long key) {
        try (var form = result(backend.openExisting(link.prepare(key).orElseThrow(), NAMED))) {
            save(form, tree -> tree.root().set("name", "Secret"));
        }
    }

    /* Leaves the document bid-1 without its row. */
    private static void loseBid() {
        persist(new Bid());
        writeSecret(bids, 1);
        loseRows();
    }

    private static String history(String id) throws StoreException {
        return store.messages(new DocumentKey("acme", id), 0, Integer.MAX_VALUE, 1000).stream().map(LoggedMessage::json)
                .collect(Collectors.joining());
    }

    private static List<String> ids(String prefix) throws StoreException {
        return store.documents(null, 10_000).stream().map(DocumentKey::documentId).filter(id -> id.startsWith(prefix))
                .toList();
    }

    @Test
    void theNewRowHasNothingOfTheLostOneAndNothingIsDeleted(CapturedOutput log) throws Exception {
        persist(new Client());
        String id = clients.prepare(1).orElseThrow();
        try (var form = result(backend.openExisting(id, CLIENT));
                var internal = result(Internal.open(backend, id, MAP));
                var files = result(FileDocuments.opener().open(backend, id, MAP, FileDocuments.Mode.CREATE))) {
            save(form, tree -> tree.root().array("calls", CallRow.class).add(new CallRow("first", "Secret")));
            save(internal, map -> map.set("note", JsonValue.of("Secret")));
            save(files, map -> map.set("file", JsonValue.of("Secret")));
        }
        assertThat(sql.queryForList("select * from thalweg_row_keys")).isNotEmpty();
        String token = new TokenIssuer("acme", KEY).sign(id, JsonObject.of("id", JsonValue.of("ada")),
                List.of(Scopes.READ));
        assertThat(status(id, token)).isEqualTo(200);
        loseRows();

        persist(new Client());
        assertThat(clients.prepare(1)).contains(id);

        assertThat(history(id)).doesNotContain("Secret");
        ClientForm shown = result(backend.read(id, CLIENT, tree -> tree.root().value()));
        assertThat(shown).isEqualTo(new ClientForm("New", List.of()));
        assertThat(sql.queryForList("select * from thalweg_row_keys")).isEmpty();
        assertThat(status(id, token)).isEqualTo(403);
        List<String> moved = ids("thalweg#");
        assertThat(moved).map(each -> each.replaceFirst("#\\d+", "#TIME")).containsExactly(LOST + "client-1#TIME",
                LOST + "client-1#TIME:files", LOST + "client-1#TIME:internal");
        for (String each : moved) {
            assertThat(history(each)).contains("Secret");
        }
        assertThat(log).contains("is now " + moved.getFirst());
    }

    private static int status(String id, String token) {
        return RestClient.create().get().uri(service.address() + "deltas/acme/" + id + "?from=0")
                .header("Authorization", "Bearer " + token).exchange((_, response) -> response.getStatusCode().value());
    }

    @Test
    void oneTransactionMovesAllDocumentsOfItsKeysAndNoOthers() throws StoreException {
        inTransaction(true, entities -> LongStream.range(0, 12).forEach(_ -> entities.persist(new Bid())));
        LongStream.of(1, 2, 10, 12).forEach(key -> writeSecret(bids, key));
        loseRows();

        inTransaction(true, entities -> LongStream.range(0, 11).forEach(_ -> entities.persist(new Bid())));

        soon().until(() -> ids("bid-").equals(List.of("bid-12")));
        assertThat(ids(LOST)).hasSize(3);
    }

    @Test
    void aStatelessSessionCountsToo() throws StoreException {
        loseBid();
        application.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class)
                .inStatelessTransaction(session -> session.insert(new Bid()));
        assertThat(history(bids.prepare(1).orElseThrow())).doesNotContain("Secret");
    }

    @Test
    void aRollbackMovesNothing() throws StoreException {
        loseBid();
        inTransaction(false, entities -> {
            entities.persist(new Bid());
            entities.flush();
        });
        assertThat(bids.prepare(1)).isEmpty();
        assertThat(history("bid-1")).contains("Secret");
    }

    @Test
    void aRowThatAJobInsertsAgainWithItsKeyKeepsItsDocument() throws StoreException {
        Consumer<EntityManager> job = entities -> {
            Profile profile = new Profile();
            profile.article = new Article();
            entities.persist(profile.article);
            entities.persist(profile);
        };
        List<RowLink> links = List.of(application.getBean("articles", RowLink.class),
                application.getBean("profiles", RowLink.class));
        inTransaction(true, job);
        links.forEach(link -> writeSecret(link, 1));
        loseRows();
        inTransaction(true, job);
        for (RowLink link : links) {
            assertThat(history(link.prepare(1).orElseThrow())).contains("Secret");
        }
    }

    @Test
    void aStandbyCommitsTheRowAndMovesTheDocumentWhenItHasTakenOver(CapturedOutput log) throws StoreException {
        loseBid();
        ServerAccess.standBy(service.server(), true);
        try {
            persist(new Bid());
            soon().until(() -> log.getAll().contains("acme/bid-1 may show the comments and the history of a lost row"));
            assertThat(sql.queryForList("select * from bid")).hasSize(1);
            assertThatThrownBy(() -> bids.prepare(1)).isInstanceOf(ServiceException.class);
            assertThat(ids(LOST)).isEmpty();
        } finally {
            ServerAccess.standBy(service.server(), false);
        }
        assertThat(history(bids.prepare(1).orElseThrow())).doesNotContain("Secret");
    }

    enum Removal {
        DELETE_DOCUMENT, ERASE_HISTORY, ERASE_HISTORY_OF_LINK, ERASE
    }

    private static void remove(Removal removal) {
        switch (removal) {
            case DELETE_DOCUMENT -> bids.deleteDocument(1);
            case ERASE_HISTORY -> result(backend.eraseHistory("bid-1"));
            case ERASE_HISTORY_OF_LINK -> assertThat(bids.eraseHistory()).isEqualTo(1);
            case ERASE -> result(backend.cleanup().eraseDocument("bid-1"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRemovalReachesWhatWasMovedWithOrWithoutANewDocument(Removal removal) throws StoreException {
        for (boolean opened : List.of(false, true)) {
            loseRows();
            loseBid();
            persist(new Bid());
            soon().until(() -> !ids(LOST).isEmpty());
            if (opened) {
                assertThat(bids.prepare(1)).isPresent();
            }
            remove(removal);
            assertThat(ids(LOST)).isEmpty();
        }
    }
}
