package dev.thalweg.embedded;

import static dev.thalweg.embedded.Services.builder;
import static dev.thalweg.embedded.Services.get;
import static dev.thalweg.embedded.Services.set;
import static dev.thalweg.embedded.Services.text;
import static dev.thalweg.embedded.Services.type;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.ServerAccess;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class TenantsTest {
    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));

    @TempDir
    Path folder;

    @Test
    void existingDocumentsAndTokensRemainAndTenantsSurviveARestart() throws Exception {
        try (var service = builder().folder(folder).start()) {
            set(get(service.client("backend").open("plan")), "before");
            assertThatThrownBy(service::tenants).hasMessageContaining("multiTenant()");
        }
        TenantQuota quota = TenantQuota.DEFAULT.withDocuments(1).withBytes(5_000_000_000L);
        TokenIssuer tokens;
        try (var service = builder().folder(folder).multiTenant().start();
                var ada = Services.remote(service, "ada")) {
            assertThat(get(ada.read("plan", SharedMap::keys))).containsExactly("before");
            tokens = service.tenants().create("north", quota).tokenIssuer();
            service.tenants().create("south").suspend();
        }
        try (var service = builder().folder(folder).tenant("acme", "n".repeat(32)).previousKey(Services.KEY)
                .multiTenant().start(); var ada = remote(service, "north", tokens)) {
            assertThat(service.tenants().ids()).containsExactly("acme", "north", "south");
            assertThat(service.tenants().create("north").quota()).isEqualTo(quota);
            assertThat(service.tenants().get("south").isSuspended()).isTrue();
            set(get(ada.open("plan")), "north");
            assertThatThrownBy(() -> get(service.tenants().get("north").client().open("second")))
                    .hasMessageContaining("quota");
        }
    }

    @Test
    void invalidIdsAreRefused() throws Exception {
        try (var service = builder().tenant("eu/vendor", Services.KEY).inMemory().multiTenant().start()) {
            for (String id : List.of("", "a/b", "..", "a b", "x".repeat(101), "eu")) {
                assertThatThrownBy(() -> service.tenants().create(id)).isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("'" + id + "'");
            }
            assertThatThrownBy(() -> service.client(DocumentAccess.writer("north", "ada")))
                    .hasMessageContaining("no tenant 'north'");
            assertThatThrownBy(service.tenants().get("eu/vendor")::delete).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void aTemplateIsDuplicatedWithItsAttachmentsUnderTheRulesOfTheTarget() throws Exception {
        try (var service = builder().inMemory().multiTenant().rule(EditRule.of(TYPE, id -> true, edit -> {
            if (edit.tenantId().equals("south")) {
                edit.reject("not in the south");
            }
        })).start()) {
            ThalwegClient vendor = service.client("vendor");
            var template = get(vendor.open("offer"));
            Handle logo = get(template.uploadBlob(new byte[] {1, 2, 3}));
            template.edit(map -> map.set("logo", logo.toJson()));
            get(template.synced());
            ThalwegClient north = service.tenants().create("north").client();
            ThalwegClient south = service.tenants().create("south").client();

            get(vendor.duplicate("offer", north, "offer", TYPE, map -> map.set("to", JsonValue.of("north"))));

            assertThatThrownBy(() -> get(vendor.duplicate("offer", south, "offer", TYPE, map -> {})))
                    .hasMessageContaining("not in the south");
            get(vendor.delete("offer"));
            var copy = get(north.openExisting("offer", TYPE));
            assertThat(get(north.read("offer", SharedMap::keys))).containsExactlyInAnyOrder("logo", "to");
            assertThat(get(copy.readBlob(logo))).containsExactly(1, 2, 3);
        }
    }

    @Test
    void aDeletedTenantIsRestoredFromItsExportAndItsOldHandleIsUseless() throws Exception {
        try (var service = builder().folder(folder).multiTenant().settings(settings -> settings
                .withLimits(settings.limits().with(Limit.MAX_RECORDS, 3))).start()) {
            Tenant old = service.tenants().create("north");
            ThalwegClient oldClient = old.client();
            set(get(oldClient.open("plan:1.json")), "kept");
            var notes = get(oldClient.openText("ä/b c"));
            List.of("e", "d", "c", "b", "a").forEach(letter -> type(notes, letter));
            byte[] zip = export(old);

            old.delete();
            Tenant again = service.tenants().create("north");
            assertThat(get(again.client().documents()).documents()).isEmpty();
            again.importFrom(new ByteArrayInputStream(zip));
            again.importFrom(new ByteArrayInputStream(zip));
            old.delete();

            assertThatThrownBy(old::client).hasMessageContaining("was deleted");
            assertThatThrownBy(old::suspend).hasMessageContaining("was deleted");
            assertThatThrownBy(() -> get(oldClient.open("plan:1.json"))).hasMessageContaining("closed");
            var restored = get(again.client().openText("ä/b c"));
            type(restored, ">");
            assertThat(text(restored)).isEqualTo(">abcde");
            set(get(again.client().open("plan:1.json")), "later");
            assertThatThrownBy(() -> again.importFrom(new ByteArrayInputStream(zip))).isInstanceOfSatisfying(
                    ServiceException.class, refusal -> assertThat(refusal.failure().code()).isEqualTo(409));
            assertThat(get(again.client().read("plan:1.json", SharedMap::keys))).containsExactly("kept", "later");
        }
    }

    @Test
    void anIncompleteOrDamagedFileImportsNothing() throws Exception {
        try (var service = builder().inMemory().multiTenant().start()) {
            type(get(service.client("ada").openText("notes")), "The tide is high at six");
            byte[] zip = export(service.tenants().get("acme"));
            byte[] changed = zip.clone();
            changed[80] ^= 1;
            Tenant north = service.tenants().create("north");
            for (byte[] file : List.of(new byte[0], Arrays.copyOf(zip, zip.length - 30), changed)) {
                assertThatThrownBy(() -> north.importFrom(new ByteArrayInputStream(file)))
                        .isInstanceOf(IOException.class).hasMessageContaining("damaged");
            }
            assertThat(get(north.client().documents()).documents()).isEmpty();
        }
    }

    @Test
    void anExportThatWasPackedAgainIsImported() throws Exception {
        try (var service = builder().inMemory().multiTenant().start()) {
            set(get(service.client("ada").open("thalweg-tenant")), "kept");
            type(get(service.client("ada").openText("notes")), "tide");
            byte[] zip = export(service.tenants().get("acme"));
            List<UnaryOperator<String>> layouts = List.of(name -> "acme (1)/" + name, name -> name.replace('/', '\\'),
                    name -> ("Müller/export/" + name).replace('/', '\\'));
            for (UnaryOperator<String> layout : layouts) {
                Tenant tenant = service.tenants().create("north-" + layouts.indexOf(layout));
                tenant.importFrom(
                        repack(zip, List.of(layout, name -> "__MACOSX/" + name.replaceAll("[^/]+$", "._$0"))));
                assertThat(get(tenant.client().read("thalweg-tenant", SharedMap::keys))).containsExactly("kept");
                assertThat(text(get(tenant.client().openText("notes")))).isEqualTo("tide");
            }
            assertThatThrownBy(() -> service.tenants().create("south")
                    .importFrom(repack(zip, List.of(name -> "a/" + name, name -> "b/" + name))))
                    .hasMessageContaining("one export, but has 2");
        }
    }

    @Test
    void theAttributeFilesOfMacOsAreNoDocuments() throws Exception {
        try (var service = builder().inMemory().multiTenant().start()) {
            set(get(service.client("ada").open("plan")), "kept");
            set(get(service.client("ada").open("._draft")), "kept");
            type(get(service.client("ada").openText("notes")), "tide");
            Tenant north = service.tenants().create("north");
            north.importFrom(repack(export(service.tenants().get("acme")),
                    List.of(name -> name, name -> name.replaceAll("[^/]+$", "._$0"))));
            assertThat(north.usage().documents()).isEqualTo(2);
            assertThat(get(north.client().read("._draft", SharedMap::keys))).containsExactly("kept");
            assertThat(text(get(north.client().openText("notes")))).isEqualTo("tide");
        }
    }

    @Test
    void damagedBytesAreReportedWithTheirFile() throws Exception {
        try (var service = builder().inMemory().multiTenant().start()) {
            set(get(service.client("ada").open("plan")), "kept");
            InputStream damaged = repack(export(service.tenants().get("acme")), List.of(name -> name),
                    content -> new String(content, StandardCharsets.UTF_8).replace("\"base64\":\"", "\"base64\":\"?")
                            .getBytes(StandardCharsets.UTF_8));
            assertThatThrownBy(() -> service.tenants().create("north").importFrom(damaged))
                    .isInstanceOf(IOException.class).hasMessageContaining("documents/plan.json: the file is damaged");
        }
    }

    private static InputStream repack(byte[] zip, List<UnaryOperator<String>> names) throws IOException {
        return repack(zip, names, content -> content);
    }

    private static InputStream repack(byte[] zip, List<UnaryOperator<String>> names, UnaryOperator<byte[]> change)
            throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (var input = new ZipInputStream(new ByteArrayInputStream(zip));
                var output = new ZipOutputStream(packed, Charset.forName("IBM437"))) {
            for (ZipEntry entry = input.getNextEntry(); entry != null; entry = input.getNextEntry()) {
                byte[] content = change.apply(input.readAllBytes());
                for (UnaryOperator<String> name : names) {
                    output.putNextEntry(new ZipEntry(name.apply(entry.getName())));
                    output.write(content);
                }
            }
        }
        return new ByteArrayInputStream(packed.toByteArray());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it deletes the file when the process ends")
    void aRunningExportHasNoFileThatAKillWouldLeave() throws Exception {
        try (var service = builder().inMemory().multiTenant().start()) {
            byte[] scan = new byte[100_000];
            new Random(1).nextBytes(scan);
            get(get(service.client("ada").open("plan")).uploadBlob(scan));
            List<String> before = temporaryFiles();
            service.tenants().get("acme").exportTo(new ByteArrayOutputStream() {
                @Override
                public synchronized void write(byte[] bytes, int offset, int length) {
                    assertThat(before).containsAll(temporaryFiles());
                }
            });
        }
    }

    /* The empty ones may be those of another process that has not opened them yet. */
    private static List<String> temporaryFiles() {
        return Stream.of(new File(System.getProperty("java.io.tmpdir")).listFiles())
                .filter(file -> file.getName().startsWith("thalweg-export") && file.length() > 0).map(File::getName)
                .toList();
    }

    @Test
    void withMoreThreadsASlowListenerDelaysOnlyItsTenant() throws Exception {
        List<String> begun = new CopyOnWriteArrayList<>();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        try (var service = builder().inMemory().multiTenant().listenerThreads(3).onEdit(event -> {
            begun.add(event.tenantId() + "/" + event.documentId());
            var unused = event.tenantId().equals("north") && released.join();
        }).start()) {
            ThalwegClient north = service.tenants().create("north").client();
            List.of("a", "b", "c").forEach(id -> set(get(north.open(id)), "edited"));
            set(get(service.client("ada").open("a")), "edited");
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(begun).containsExactlyInAnyOrder("north/a", "acme/a"));
            released.complete(true);
        }
        assertThat(begun).endsWith("north/b", "north/c").hasSize(4);
        assertThatThrownBy(() -> builder().listenerThreads(0)).hasMessageContaining("from 1 to 256, were 0");
    }

    @Test
    void aSuspensionWaitsForAnEditThatTheServiceHasReceived() throws Exception {
        AtomicBoolean armed = new AtomicBoolean();
        CompletableFuture<Boolean> received = new CompletableFuture<>();
        try (var service = builder().inMemory().multiTenant().rule(EditRule.of(TYPE, id -> true, edit -> {
            if (armed.get() && received.complete(true)) {
                new CompletableFuture<>().completeOnTimeout(null, 600, TimeUnit.MILLISECONDS).join();
            }
        })).start()) {
            Tenant north = service.tenants().create("north");
            try (var ada = remote(service, "north", north.tokenIssuer())) {
                var notes = get(north.client().openText("notes"));
                type(get(ada.openText("notes")), "tide");
                var plan = get(ada.open("plan", TYPE));
                armed.set(true);
                plan.edit(map -> map.set("slow", JsonValue.of(1)));
                get(received);

                north.suspend();

                assertThat(ServerAccess.connections(service.server()).withTokens("north")).isEmpty();
                assertThat(get(north.client().read("plan", SharedMap::keys))).containsExactly("slow");
                type(notes, ">");
                assertThat(text(notes)).isEqualTo(">tide");
                north.resume();
                get(plan.synced());
            }
        }
    }

    @Test
    void aDeletionContinuesAfterARestartAndKeepsTheRevocationsOfOthers() throws Exception {
        TokenIssuer revoked;
        try (var service = builder().folder(folder).multiTenant().start()) {
            Tenant north = service.tenants().create("north");
            Tenant south = service.tenants().create("south");
            revoked = south.tokenIssuer().withClock(InstantSource.fixed(Instant.now()));
            south.revoke("ada");
            north.revoke("confidential");
            set(get(north.client().open("plan")), "confidential");
            Thread deleting = Thread.ofVirtual().uncaughtExceptionHandler((thread, interrupted) -> {})
                    .start(north::delete);
            await().pollInterval(Duration.ofMillis(1)).until(north::isDeleted);
            deleting.interrupt();
            deleting.join();
            assertThatThrownBy(() -> service.tenants().create("north")).hasMessageContaining("still being deleted");
        }
        try (var service = builder().folder(folder).multiTenant().start()) {
            await().atMost(Duration.ofMinutes(1)).until(() -> service.tenants().find("north").isEmpty());
            assertThat(service.tenants().create("north").usage().documents()).isZero();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(Files::isRegularFile)).isNotEmpty().allSatisfy(
                    file -> assertThat(file).content(StandardCharsets.ISO_8859_1).doesNotContain("confidential"));
        }
        try (var service = builder().folder(folder).multiTenant().start();
                var ada = remote(service, "south", revoked)) {
            assertThatThrownBy(() -> get(ada.open("plan"))).hasMessageContaining("revoked");
        }
    }

    @Test
    void unsentEditsOfADeletedTenantDoNotReachANewOneWithItsId() throws Exception {
        try (var service = builder().inMemory().multiTenant().start()) {
            Tenant old = service.tenants().create("north");
            try (var ada = remote(service, "north", old.tokenIssuer())) {
                for (String id : List.of("recreated", "missing")) {
                    var plan = get(ada.open(id, TYPE, folder));
                    set(plan, "sent");
                    plan.disconnect();
                    plan.edit(map -> map.set("unsent", JsonValue.of(1)));
                    get(plan.stored());
                }
                var notes = get(ada.openText("notes", folder));
                type(notes, "sent");
                notes.disconnect();
                notes.edit(text -> text.insert(0, "unsent"));
                get(notes.stored());
            }
            old.delete();
            Tenant again = service.tenants().create("north");
            set(get(again.client().open("recreated")), "new");

            try (var ada = remote(service, "north", again.tokenIssuer())) {
                for (var opening : List.of(ada.open("recreated", TYPE, folder), ada.open("missing", TYPE, folder),
                        ada.openText("notes", folder))) {
                    assertThatThrownBy(() -> get(get(opening).synced())).satisfiesAnyOf(
                            refused -> assertThat(refused).hasCauseInstanceOf(ServiceException.class),
                            refused -> assertThat(refused).hasMessageContaining("is closed"));
                }
            }
            assertThat(get(again.client().documents()).documents()).hasSize(1);
            assertThat(get(again.client().read("recreated", SharedMap::keys))).containsExactly("new");
        }
    }

    private static byte[] export(Tenant tenant) throws IOException {
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        tenant.exportTo(zip);
        return zip.toByteArray();
    }

    private static ThalwegClient remote(EmbeddedService service, String tenant, TokenIssuer tokens) {
        return ThalwegClient.at(ServiceEndpoint.at(service.address(), tenant),
                tokens.provider(JsonObject.of("id", JsonValue.of("ada")), Scopes.ALL));
    }
}
