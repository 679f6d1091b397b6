package dev.thalweg.service.access;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.DocumentPage;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.access.Tenant.User;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users with single documents, in a service with a folder. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DocumentMembersTest {
    private Node node;
    private Tenant tenant;

    Node node(Path folder) throws Exception {
        return Node.inFolder(folder);
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        node = node(folder);
    }

    @AfterAll
    void stop() throws Exception {
        node.close();
    }

    @BeforeEach
    void addTenant() throws Exception {
        tenant = new Tenant(node);
    }

    private Node.Reply invite(User inviter, String document, String role) throws Exception {
        return node.send("POST", tenant.path + "/invitations", inviter.session(),
                "{'role':'" + role + "','document':'" + document + "'}");
    }

    private Node.Reply join(User user, String invitation) throws Exception {
        return node.send("POST", "/api/accounts/join", user.session(), "{'invitation':'" + invitation + "'}");
    }

    private Node.Reply read(String document, String token) throws Exception {
        return node.send("GET", "/deltas/" + tenant.id + "/" + document, token, "");
    }

    private static void failsWith(int code, CompletableFuture<?> future) {
        assertThatThrownBy(() -> get(future)).cause().isInstanceOfSatisfying(ServiceException.class,
                e -> assertThat(e.failure().code()).as(e.getMessage()).isEqualTo(code));
    }

    @Test
    void aGuestEditsBothKindsUntilTheRoleChanges() throws Exception {
        User creator = tenant.member("member");
        User guest = tenant.user();
        try (ThalwegClient own = tenant.client(creator.session());
                ThalwegClient client = tenant.client(guest.session())) {
            SharedDocument<SharedMap> original = get(own.open("plan"));
            get(own.openText("notes"));
            tenant.share(creator.session(), "plan", guest, "member").is(200);
            tenant.share(creator.session(), "notes", guest, "member").is(200);
            SharedDocument<SharedMap> plan = get(client.open("plan"));
            SharedDocument<RichText> notes = get(client.openText("notes"));
            plan.edit(map -> map.set("by", JsonValue.of("guest")));
            notes.edit(text -> text.insert(0, "guest"));
            get(notes.synced());
            await().atMost(Node.LIMIT).until(() -> original.read(map -> map.has("by")));
            failsWith(403, client.open("budget"));
            failsWith(403, client.openText("budget"));
            failsWith(403, client.copy("plan", get(client.versions("plan")).get(0).id(), "mine"));

            for (String role : List.of("viewer", "member")) {
                tenant.share(creator.session(), "plan", guest, role).is(200);
                tenant.share(creator.session(), "notes", guest, role).is(200);
                boolean views = role.equals("viewer");
                await().atMost(Node.LIMIT).until(() -> plan.isReadOnly() == views && notes.isReadOnly() == views);
            }
            node.send("DELETE", tenant.members("plan") + "/" + guest.id(), creator.session(), "").is(200);
            node.send("DELETE", tenant.members("notes") + "/" + guest.id(), guest.session(), "").is(200);
            failsWith(403, plan.closed());
            failsWith(403, notes.closed());
        }
    }

    @Test
    void anInvitationGivesOneDocumentOnce() throws Exception {
        User creator = tenant.member("member");
        tenant.create(creator.session(), "plan");
        invite(tenant.member("member"), "plan", "viewer").is(403);
        invite(creator, "plan", "admin").is(400);
        String invitation = invite(creator, "plan", "viewer").is(201).string("invitation");
        assertThat(node.send("GET", tenant.path + "/invitations", Node.KEY, "").text())
                .contains("\"document\":\"plan\"");

        User guest = tenant.user();
        JsonObject account = join(guest, invitation).is(200).json();

        assertThat(account.array("tenants").values()).isEmpty();
        assertThat(account.array("guestOf").toJson()).contains(tenant.id);
        assertThat(tenant.requestToken(guest.session(), "plan").is(200).string("role")).isEqualTo("viewer");
        tenant.requestToken(guest.session(), "budget").is(403);
        join(tenant.user(), invitation).is(404);
        String registered = node.send("POST", "/api/accounts/register", "", "{'email':'new@example.org','password':"
                + "'correct horse','invitation':'" + invite(creator, "plan", "member").string("invitation") + "'}")
                .is(201)
                .string("session");
        assertThat(tenant.requestToken(registered, "plan").is(200).string("role")).isEqualTo("member");
    }

    @Test
    void aGuestsTokenForNoDocumentOpensNothing() throws Exception {
        String blobs = "/repos/" + tenant.id + "/git/blobs";
        String blob = node.send("POST", blobs, tenant.token(Node.KEY, ""), "{'content':'x','encoding':'utf-8'}").is(201)
                .string("sha");
        User guest = tenant.guest("plan", "member");
        String token = tenant.token(guest.session(), "");

        node.send("GET", blobs + "/" + blob, token, "").is(403);
        node.send("POST", "/documents/" + tenant.id, token, "{}").is(403);
        node.send("POST", "/documents/" + tenant.id, tenant.token(guest.session(), "plan"), "{'id':'mine'}").is(403);
        node.send("GET", tenant.path + "/documents", tenant.token(guest.session(), "plan"), "").is(403);
        for (String id : List.of("_objects", "__new__", "x".repeat(257), "a%00b")) {
            tenant.share(Node.KEY, id, guest, "member").is(400);
        }
        tenant.share(Node.KEY, "plan", new User("no%00body", ""), "member").is(404);
    }

    @Test
    void theGuestsOfAnUnusedIdReachOnlyTheDocumentOfTheirHost() throws Exception {
        User host = tenant.member("member");
        User other = tenant.member("member");
        User guest = tenant.user();
        List<String> invitations = new ArrayList<>();
        for (String document : List.of("own", "salaries", "diary")) {
            tenant.token(host.session(), document);
            tenant.share(host.session(), document, guest, "viewer").is(200);
            invitations.add(invite(host, document, "member").is(201).string("invitation"));
        }
        String earlier = tenant.token(guest.session(), "salaries");

        tenant.create(host.session(), "own");
        tenant.create(other.session(), "salaries");
        tenant.write(other.session(), "diary");

        read("own", tenant.token(guest.session(), "own")).is(200);
        join(guest, invitations.get(0)).is(200);
        read("salaries", earlier).is(403);
        for (String invitation : invitations.subList(1, 3)) {
            join(guest, invitation).is(404);
        }
    }

    @Test
    void theyReachALocalFirstDocumentThatTheirHostOrAGuestBeginsButNotThatOfABackend() throws Exception {
        User host = tenant.member("member");
        User guest = tenant.user();
        for (String document : List.of("own", "begun", "report")) {
            tenant.token(host.session(), document);
            tenant.share(host.session(), document, guest, "member").is(200);
        }
        tenant.write(host.session(), "own");
        tenant.write(guest.session(), "begun");
        try (ThalwegClient waiting = tenant.client(guest.session());
                ThalwegClient backend = ThalwegClient.at(ServiceEndpoint.at(node.server.address(), tenant.id),
                        new InsecureTokenProvider(tenant.key, "Backend"))) {
            SharedDocument<RichText> early = get(waiting.openText("report"));
            SharedDocument<RichText> report = get(backend.openText("report"));
            List<String> received = new CopyOnWriteArrayList<>();
            early.subscribe(text -> received.add(text.text()));
            report.edit(text -> text.insert(0, "Salaries"));
            get(report.synced());

            failsWith(403, early.closed());
            assertThat(received).doesNotContain("Salaries");
        }
        tenant.requestToken(guest.session(), "report").is(403);
        tenant.requestToken(guest.session(), "own").is(200);
        tenant.requestToken(guest.session(), "begun").is(200);
    }

    @Test
    void onlyTheCreatorOfAnIdManagesIt() throws Exception {
        User creator = tenant.member("member");
        User other = tenant.member("member");
        User guest = tenant.user();
        tenant.write(creator.session(), "notes");
        tenant.create(other.session(), "notes");
        tenant.token(other.session(), "plan");
        tenant.create(creator.session(), "plan");
        tenant.token(other.session(), "plan");

        for (String document : List.of("notes", "plan")) {
            tenant.share(other.session(), document, guest, "viewer").is(403);
            tenant.share(creator.session(), document, guest, "viewer").is(200);
        }
        String invitation = invite(creator, "plan", "member").is(201).string("invitation");
        node.send("PATCH", tenant.path + "/members/" + creator.id(), Node.KEY, "{'role':'viewer'}").is(200);
        tenant.share(creator.session(), "plan", creator, "member").is(403);
        join(creator, invitation).is(404);
    }

    @Test
    void theHigherRoleAppliesUntilTheUserLeavesTheTenant() throws Exception {
        tenant.create(Node.KEY, "plan");
        User viewer = tenant.member("viewer");
        User member = tenant.member("member");
        tenant.share(Node.KEY, "plan", viewer, "member").is(200);
        tenant.share(Node.KEY, "plan", member, "viewer").is(200);
        assertThat(tenant.requestToken(viewer.session(), "plan").string("role")).isEqualTo("member");
        String token = tenant.token(member.session(), "plan");

        node.send("DELETE", tenant.members("plan") + "/" + member.id(), Node.KEY, "").is(200);
        node.send("DELETE", tenant.path + "/members/" + viewer.id(), Node.KEY, "").is(200);

        read("plan", token).is(200);
        tenant.requestToken(viewer.session(), "plan").is(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"documents", "local-first", "store"})
    void aNewDocumentWithAnOldIdHasNoMembers(String deletedBy) throws Exception {
        User creator = tenant.member("member");
        User next = tenant.member("member");
        boolean localFirst = deletedBy.equals("local-first");
        if (localFirst) {
            tenant.write(creator.session(), "plan");
        } else {
            tenant.create(creator.session(), "plan");
        }
        User guest = tenant.guest("plan", "member");
        String token = tenant.token(guest.session(), "plan");
        String invitation = invite(creator, "plan", "member").is(201).string("invitation");

        if (deletedBy.equals("store")) {
            // The accounts are not told, and tell the documents apart by the time of their creation.
            node.storage.documents().delete(new DocumentKey(tenant.id, "plan"));
            long deleted = System.currentTimeMillis();
            await().pollDelay(Duration.ZERO).until(() -> System.currentTimeMillis() > deleted);
        } else {
            node.send("DELETE", "/api/console/" + deletedBy + "/" + tenant.id + "/plan", Node.KEY, "").is(200);
            read("plan", token).is(403);
        }
        if (localFirst) {
            tenant.write(next.session(), "plan");
        } else {
            tenant.create(next.session(), "plan");
        }

        read("plan", token).is(403);
        tenant.requestToken(guest.session(), "plan").is(404);
        join(guest, invitation).is(404);
        tenant.share(creator.session(), "plan", guest, "viewer").is(403);
        tenant.share(next.session(), "plan", guest, "viewer").is(200);
    }

    @Test
    void aLocalFirstDocumentIsKeptUntilItsMembersCanBeRemoved() throws Exception {
        tenant.write(Node.KEY, "notes");
        User guest = tenant.guest("notes", "member");
        String path = "/api/console/local-first/" + tenant.id + "/notes";

        node.tables.run(work -> work.update("ALTER TABLE account_document_member RENAME TO unavailable"));
        try {
            node.send("DELETE", path, Node.KEY, "").is(503);
        } finally {
            node.tables.run(work -> work.update("ALTER TABLE unavailable RENAME TO account_document_member"));
        }

        node.send("DELETE", path, Node.KEY, "").is(200);
        assertThat(node.tables.<List<String>>run(work -> work.list(row -> row.getString(1),
                "SELECT document_id FROM account_document_member WHERE user_id = ?", guest.id()))).isEmpty();
    }

    @Test
    void deletingAMissingLocalFirstDocumentRemovesNoMembers() throws Exception {
        tenant.create(Node.KEY, "plan");
        User guest = tenant.guest("plan", "member");

        node.send("DELETE", "/api/console/local-first/" + tenant.id + "/plan", Node.KEY, "").is(404);

        tenant.requestToken(guest.session(), "plan").is(200);
    }

    @Test
    void listsWhatAUserMayOpenInPages() throws Exception {
        new Tenant(node).create(Node.KEY, "foreign");
        for (String id : List.of("Z", "b", "d")) {
            tenant.create(Node.KEY, id);
        }
        for (String id : List.of("a", "b", "ü&x")) {
            tenant.write(Node.KEY, id);
        }
        User viewer = tenant.member("viewer");
        tenant.share(Node.KEY, "d", viewer, "member").is(200);
        User guest = tenant.guest("a", "viewer");
        tenant.share(Node.KEY, "d", guest, "member").is(200);
        tenant.share(Node.KEY, "later", guest, "member").is(200);

        assertThat(pages(viewer.session())).containsExactly("Z:viewer:S a:viewer:L", "b:viewer:SL d:member:S",
                "ü&x:viewer:L");
        assertThat(pages(guest.session())).containsExactly("a:viewer:L d:member:S", "later:member:");
        assertThat(pages(Node.KEY)).hasSize(3);
        for (String query : List.of("limit=0", "limit=1001", "limit=x", "after=%00")) {
            node.send("GET", tenant.path + "/documents?" + query, Node.KEY, "").is(400);
        }
        try (ThalwegClient backend = ThalwegClient.at(ServiceEndpoint.at(node.server.address(), tenant.id),
                new InsecureTokenProvider(tenant.key, "Ada"))) {
            failsWith(403, backend.documents());
        }
    }

    private List<String> pages(String session) throws Exception {
        List<String> pages = new ArrayList<>();
        try (ThalwegClient client = tenant.client(session)) {
            String after = null;
            do {
                DocumentPage page = get(client.documents(after, 2));
                pages.add(page.documents().stream().map(each -> each.id() + ":" + each.role() + ":"
                        + (each.service() ? "S" : "") + (each.localFirst() ? "L" : ""))
                        .collect(Collectors.joining(" ")));
                after = page.next();
            } while (after != null);
        }
        return pages;
    }
}
