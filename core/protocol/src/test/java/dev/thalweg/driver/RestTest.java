package dev.thalweg.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.driver.ManualMachine.Exchange;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.RawJson;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.internal.BinaryHttp;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.Blobs;
import dev.thalweg.storage.internal.CopiedSummary;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The requests of the driver and its handling of responses. */
class RestTest {
    private final ManualMachine machine = new ManualMachine();
    private final List<TokenProvider.Request> tokenRequests = new ArrayList<>();
    private final SocketIoServiceFactory factory = new SocketIoServiceFactory(machine.platform(),
            new ServiceEndpoint("http://orderer/", "http://storage", "ws://socket", "ten ant"), (request, outcome) -> {
                tokenRequests.add(request);
                outcome.succeeded("token" + tokenRequests.size());
            });
    private final DocumentService document = factory.open("d/1");

    @Test
    void createsADocumentWithItsSummary() {
        Result<String> id = new Result<>();
        factory.create("mine", new SummaryBuilder().text("a b", "{}").build(), id);
        Exchange exchange = machine.requests.get(0);
        assertThat(exchange.request.method()).isEqualTo("POST");
        assertThat(exchange.request.url()).isEqualTo("http://orderer/documents/ten%20ant");
        assertThat(exchange.request.headers()).containsEntry("Authorization", "Basic token1")
                .containsEntry("Content-Type", "application/json");
        assertThat(exchange.request.body()).isEqualTo("{\"id\":\"mine\",\"summary\":{\"type\":\"tree\",\"entries\":["
                + "{\"value\":{\"type\":\"blob\",\"content\":\"{}\",\"encoding\":\"utf-8\"},\"path\":\"a%20b\","
                + "\"type\":\"blob\"}]},\"sequenceNumber\":0,\"values\":[[\"code\",{\"key\":\"code\",\"value\":"
                + "{\"package\":\"no-dynamic-package\",\"config\":{}},\"approvalSequenceNumber\":0,"
                + "\"commitSequenceNumber\":0,\"sequenceNumber\":0}]],\"enableDiscovery\":false,"
                + "\"generateToken\":false,\"isEphemeralContainer\":false,"
                + "\"enableAnyBinaryBlobOnFirstSummary\":true}");
        assertThat(tokenRequests).containsExactly(new TokenProvider.Request("ten ant", "", false));
        exchange.answer(201, "\"mine\"");
        assertThat(id.value).isEqualTo("mine");
    }

    @Test
    void createsWithTheTokenOfTheIdIfTheProviderRefusesOneForAllDocuments() {
        var strict = new SocketIoServiceFactory(machine.platform(), ServiceEndpoint.at("http://service", "acme"),
                (request, outcome) -> {
                    if (request.documentId().equals("mine")) {
                        outcome.succeeded("token of mine");
                    } else {
                        outcome.failed(Failure.permanent(403, "no access"));
                    }
                });
        for (String refused : List.of("", "theirs")) {
            Result<String> id = new Result<>();
            strict.create(refused, SummaryNode.Tree.EMPTY, id);
            assertThat(id.failure.code()).isEqualTo(403);
        }
        strict.create("mine", SummaryNode.Tree.EMPTY, new Result<>());
        assertThat(machine.requests).singleElement().satisfies(
                exchange -> assertThat(exchange.request.headers()).containsEntry("Authorization",
                        "Basic token of mine"));
    }

    @Test
    void aTemporary404ForTheEmptyIdCountsAsARefusal() {
        for (int status : List.of(503, 404)) {
            assertThat(machine.requests).isEmpty();
            new SocketIoServiceFactory(machine.platform(), ServiceEndpoint.at("http://service", "acme"),
                    (request, outcome) -> {
                        if (request.documentId().isEmpty()) {
                            outcome.failed(Failure.temporary(status, "no token"));
                        } else {
                            outcome.succeeded("token of mine");
                        }
                    }).create("mine", SummaryNode.Tree.EMPTY, new Result<>());
        }
        assertThat(machine.requests).singleElement().satisfies(
                exchange -> assertThat(exchange.request.headers()).containsEntry("Authorization",
                        "Basic token of mine"));
    }

    @Test
    void authenticatesToTheStorageWithTheToken() {
        document.latestSummary(new Result<>());
        assertThat(machine.requests.get(0).request.url())
                .isEqualTo("http://storage/repos/ten%20ant/commits?count=1&sha=d%2F1");
        assertThat(machine.requests.get(0).request.headers().get("Authorization")).isEqualTo("Basic "
                + Base64.getEncoder().encodeToString("ten ant:token1".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void replacesARejectedTokenOnce() {
        Result<List<SequencedMessage>> result = new Result<>();
        document.deltas(0, 3, result);
        machine.requests.get(0).answer(401, "{\"message\":\"expired\"}");
        assertThat(tokenRequests).hasSize(2).last().isEqualTo(new TokenProvider.Request("ten ant", "d/1", true));
        assertThat(machine.requests.get(1).request.headers()).containsEntry("Authorization", "Basic token2");
        machine.requests.get(1).answer(401, "{\"message\":\"still expired\"}");
        assertThat(machine.requests).hasSize(2);
        assertThat(result.failure).satisfies(failure -> {
            assertThat(failure.code()).isEqualTo(401);
            assertThat(failure.retryable()).isTrue();
            assertThat(failure.message()).endsWith("gave 401: still expired");
        });
    }

    @Test
    void concurrentRejectionsRequestOneToken() {
        document.deltas(0, 3, new Result<>());
        document.deltas(3, 6, new Result<>());
        machine.requests.get(0).answer(401, "");
        machine.requests.get(1).answer(401, "");
        assertThat(tokenRequests).hasSize(2);
        assertThat(machine.open()).extracting(exchange -> exchange.request.headers().get("Authorization"))
                .containsExactly("Basic token2", "Basic token2");
    }

    @Test
    void failuresStateWhetherAndWhenToRetry() {
        assertThat(failure(429, "{\"message\":\"slow down\",\"retryAfter\":3}", 0))
                .isEqualTo(new Failure(429, "GET http://orderer/deltas/ten%20ant/d%2F1?from=0&to=3 gave 429: slow down",
                        true, 3_000));
        assertThat(failure(503, "", 7).retryAfterMillis()).isEqualTo(7_000);
        assertThat(failure(429, "{\"retryAfter\":\"soon\"}", 0).retryAfterMillis()).isZero();
        assertThat(failure(500, "x", 0).retryable()).isTrue();
        assertThat(failure(403, "x", 0).retryable()).isTrue();
        assertThat(failure(404, "<html>", 0).retryable()).isTrue();
        assertThat(failure(200, "<html>", 0).retryable()).isTrue();
        assertThat(failure(200, "{}", 0).retryable()).isFalse();
        assertThat(failure(200, "{}", 0).message()).contains("cannot be read", "expected an array");
        assertThat(failure(400, "y".repeat(9_000), 0).message().length()).isLessThan(500);
        Result<List<SequencedMessage>> lost = new Result<>();
        document.deltas(0, 3, lost);
        machine.open().remove().lose();
        assertThat(lost.failure).isEqualTo(Failure.temporary(0, "the wire is cut"));
    }

    @Test
    void readsDeltasInPagesWithExclusiveBounds() {
        Result<List<SequencedMessage>> result = new Result<>();
        document.deltas(10, Integer.MAX_VALUE, result);
        assertThat(machine.open().peek().request.url()).endsWith("?from=10&to=2011");
        machine.open().remove().answer(200, messages(11, 2010));
        assertThat(result.value).hasSize(2000).last().extracting(SequencedMessage::sequenceNumber).isEqualTo(2010);
        document.deltas(2010, 2100, result);
        assertThat(machine.open().peek().request.url()).endsWith("?from=2010&to=2100");
        machine.open().remove().answer(200, "[]");
        assertThat(result.value).isEmpty();
        assertThat(machine.open()).isEmpty();
    }

    @Test
    void ignoresEmptyRangesAndDuplicates() {
        Result<List<SequencedMessage>> empty = new Result<>();
        document.deltas(4, 5, empty);
        assertThat(empty.value).isEmpty();
        assertThat(machine.requests).isEmpty();
        Result<List<SequencedMessage>> result = new Result<>();
        document.deltas(4, 7, result);
        machine.open().remove().answer(200,
                "[" + message(5) + "," + message(5) + "," + message(6) + "," + message(9) + "]");
        assertThat(result.value).extracting(SequencedMessage::sequenceNumber).containsExactly(5, 6);
        assertThat(machine.open()).isEmpty();
        assertThatThrownBy(() -> document.deltas(-1, 5, result)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void reducesThePageSizeForLargeMessages() {
        Result<List<SequencedMessage>> result = new Result<>();
        document.deltas(0, Integer.MAX_VALUE, result);
        String large = message(1).replace("\"{}\"", "\"" + "x".repeat(70_000_000) + "\"");
        machine.open().remove().answer(200, "[" + large + "," + message(2) + "]");
        assertThat(result.value).hasSize(2);
        document.deltas(2, Integer.MAX_VALUE, result);
        assertThat(machine.open().peek().request.url()).endsWith("?from=2&to=4");
        for (int i = 0; i < 11; i++) {
            machine.open().remove().answer(200, "[" + message(3) + "]");
            document.deltas(2, Integer.MAX_VALUE, result);
        }
        assertThat(machine.open().peek().request.url()).endsWith("?from=2&to=2003");
        machine.open().remove().lose();
        document.deltas(2, Integer.MAX_VALUE, result);
        assertThat(machine.open().peek().request.url()).endsWith("?from=2&to=1003");
    }

    @Test
    void ignoresNotFoundResponsesOfProxies() {
        Result<@Nullable StoredSummary> result = new Result<>();
        document.latestSummary(result);
        machine.open().remove().answer(200, "[{\"sha\":\"c1\",\"commit\":{\"tree\":{\"sha\":\"t1\"}}}]");
        machine.open().remove().answer(200, "{\"tree\":[" + leaf("header", "one", "") + "]}");
        machine.open().remove().answer(404, "default backend - 404");
        assertThat(result.value).isNull();
        assertThat(result.failure.code()).isEqualTo(404);
    }

    @Test
    void returnsNullWithoutASummary() {
        for (int status : new int[] {400, 404, 200}) {
            Result<@Nullable StoredSummary> result = new Result<>();
            document.latestSummary(result);
            machine.open().remove().answer(status, status == 200 ? "[]" : "{\"code\":\"NotFoundError\"}");
            assertThat(result.count).isEqualTo(1);
            assertThat(result.value).isNull();
            assertThat(result.failure).isNull();
        }
    }

    @Test
    void listsVersionsInPages() {
        Result<List<SummaryVersion>> result = new Result<>();
        document.versions(101, result);
        assertThat(machine.open().peek().request.url())
                .isEqualTo("http://storage/repos/ten%20ant/commits?count=100&sha=d%2F1");
        machine.open().remove().answer(200, "[" + commit("c4", "Summary @83:72\\n", "c3") + ","
                + commit("c3", "Service Summary @40", "c2") + "]");
        assertThat(machine.open().peek().request.url()).endsWith("/commits?count=99&sha=c2");
        machine.open().remove().answer(200, "[" + commit("c2", "unusual", "c1") + ","
                + "{\"sha\":\"c1\",\"commit\":{\"message\":\"New document\"}}]");
        double time = 1_795_198_255_000.0;
        assertThat(result.value).containsExactly(new SummaryVersion("c4", time, 83), new SummaryVersion("c3", time, 40),
                new SummaryVersion("c2", time, null), new SummaryVersion("c1", null, 0));
        document.versions(1, result);
        machine.open().remove().answer(200, "[" + commit("c4", "Summary @83:72", "c3") + ","
                + commit("c3", "", "c2") + "]");
        assertThat(result.value).extracting(SummaryVersion::id).containsExactly("c4");
        assertThat(machine.open()).isEmpty();
    }

    private static String commit(String id, String message, String parent) {
        return "{\"sha\":\"" + id + "\",\"commit\":{\"message\":\"" + message
                + "\",\"committer\":{\"date\":\"2026-11-20T18:10:55.000Z\"}},\"parents\":[{\"sha\":\"" + parent
                + "\"}]}";
    }

    @Test
    void readsEachBlobOnceWithLimitedConcurrency() {
        Result<@Nullable StoredSummary> result = new Result<>();
        document.latestSummary(result);
        machine.open().remove().answer(200,
                "[{\"sha\":\"c1\",\"commit\":{\"author\":{\"date\":\"x\"},\"tree\":{\"sha\":\"t1\",\"url\":\"\"}}}]");
        assertThat(machine.open().peek().request.url())
                .isEqualTo("http://storage/repos/ten%20ant/git/trees/t1?recursive=1&blobs=1");
        StringBuilder tree = new StringBuilder("{\"sha\":\"t1\",\"tree\":[{\"path\":\"a%20b\",\"type\":\"tree\","
                + "\"sha\":\"f\",\"mode\":\"40000\",\"size\":0,\"url\":\"\"}");
        for (int i = 0; i < 40; i++) {
            tree.append(",{\"path\":\"a%20b/").append(i).append("\",\"type\":\"blob\",\"sha\":\"")
                    .append(Blobs.id(bytes("text " + i % 20))).append("\"}");
        }
        machine.open().remove().answer(200, tree + "]}");
        int blobs = 0;
        while (!machine.open().isEmpty()) {
            Exchange exchange = machine.open().removeLast();
            for (int i = 0; i < 20; i++) {
                if (exchange.request.url().endsWith("/git/blobs/" + Blobs.id(bytes("text " + i)))) {
                    exchange.answer(200, "{\"content\":\"" + Blobs.encode(bytes("text " + i))
                            + "\",\"encoding\":\"base64\"}");
                    blobs++;
                }
            }
        }
        assertThat(blobs).isEqualTo(20);
        assertThat(machine.mostOpen()).isEqualTo(DriverOptions.DEFAULT.concurrentRequests());
        assertThat(result.value).isNotNull();
        assertThat(result.value.handle()).isEqualTo("c1");
        assertThat(result.value.tree().tree("a b").entries()).hasSize(40);
        assertThat(result.value.tree().tree("a b").text("37")).isEqualTo("text 17");
    }

    @Test
    void doesNotRequestIncludedBlobs() {
        Result<@Nullable StoredSummary> result = new Result<>();
        document.latestSummary(result);
        machine.open().remove().answer(200, "[{\"sha\":\"c1\",\"commit\":{\"tree\":{\"sha\":\"t1\"}}}]");
        machine.open().remove().answer(200,
                "{\"tree\":[" + leaf("here", "one", ",\"content\":\"one\",\"encoding\":\"utf-8\"")
                        + "," + leaf("again", "one", "") + "," + leaf("there", "two", "") + "]}");
        assertThat(machine.open()).hasSize(1);
        assertThat(machine.open().peek().request.url()).endsWith("/git/blobs/" + Blobs.id(bytes("two")));
        machine.open().remove().answer(200, "{\"content\":\"two\",\"encoding\":\"utf-8\"}");
        assertThat(result.value.tree().text("here")).isEqualTo("one");
        assertThat(result.value.tree().text("again")).isEqualTo("one");
        assertThat(result.value.tree().text("there")).isEqualTo("two");
    }

    @Test
    void rejectsDamagedIncludedBlobs() {
        Result<@Nullable StoredSummary> result = new Result<>();
        document.latestSummary(result);
        machine.open().remove().answer(200, "[{\"sha\":\"c1\",\"commit\":{\"tree\":{\"sha\":\"t1\"}}}]");
        machine.open().remove().answer(200,
                "{\"tree\":[" + leaf("here", "one", ",\"content\":\"won\",\"encoding\":\"utf-8\"")
                        + "," + leaf("there", "two", "") + "]}");
        assertThat(result.failure.message()).contains("damaged");
        assertThat(machine.open()).isEmpty();
        assertThat(result.count).isEqualTo(1);
    }

    @Test
    void lastOfTwoEntriesWithTheSameNameWins() {
        Result<@Nullable StoredSummary> result = new Result<>();
        document.latestSummary(result);
        machine.open().remove().answer(200, "[{\"sha\":\"c1\",\"commit\":{\"tree\":{\"sha\":\"t1\"}}}]");
        String folder = "{\"path\":\".logTail\",\"type\":\"tree\",\"sha\":\"f\"}";
        machine.open().remove().answer(200, "{\"tree\":[" + folder + ","
                + leaf(".logTail/logTail", "[1]", ",\"content\":\"[1]\",\"encoding\":\"utf-8\"") + ","
                + leaf(".logTail/old", "[1]", "") + "," + folder + ","
                + leaf(".logTail/logTail", "[1,2]", ",\"content\":\"[1,2]\",\"encoding\":\"utf-8\"") + "]}");
        assertThat(result.value.tree().entries()).containsOnlyKeys(".logTail");
        assertThat(result.value.tree().tree(".logTail").entries()).containsOnlyKeys("logTail");
        assertThat(result.value.tree().tree(".logTail").text("logTail")).isEqualTo("[1,2]");
    }

    private static String leaf(String path, String text, String more) {
        return "{\"path\":\"" + path + "\",\"type\":\"blob\",\"sha\":\"" + Blobs.id(bytes(text)) + "\"" + more + "}";
    }

    @Test
    void rejectsDamagedBlobsAndTrees() {
        assertThat(readOne("\"path\":\"x\",\"type\":\"blob\"", "other", "base64").message()).contains("damaged");
        assertThat(readOne("\"path\":\"x/y\",\"type\":\"blob\"", "text", "base64").message()).contains("x/y");
        assertThat(readOne("\"path\":\"%zz\",\"type\":\"blob\"", "text", "base64").message()).contains("%zz");
        assertThat(readOne("\"path\":\"x\",\"type\":\"blob\"", "text", "rot13").message()).contains("rot13");
    }

    @Test
    void representsAttachmentsAndMissingBlobsByTheirIds() {
        Result<@Nullable StoredSummary> result = new Result<>();
        document.latestSummary(result);
        machine.open().remove().answer(200, "[{\"sha\":\"c1\",\"commit\":{\"tree\":{\"sha\":\"t1\"}}}]");
        machine.open().remove().answer(200, "{\"tree\":[{\"path\":\".blobs\",\"type\":\"tree\",\"sha\":\"f\"},"
                + "{\"path\":\".blobs/0\",\"type\":\"blob\",\"sha\":\"large\"},"
                + "{\"path\":\".blobs/.redirectTable\",\"type\":\"blob\",\"sha\":\"" + Blobs.id(bytes("[]")) + "\"},"
                + "{\"path\":\"lost\",\"type\":\"blob\",\"sha\":\"gone\"}]}");
        assertThat(machine.open()).hasSize(2);
        machine.open().remove().answer(200, "{\"content\":\"W10=\",\"encoding\":\"base64\"}");
        machine.open().remove().answer(404, "{\"code\":404,\"message\":\"no blob\"}");
        assertThat(result.value).isNotNull();
        SummaryNode.Tree tree = result.value.tree();
        assertThat(tree.tree(".blobs").get("0")).isEqualTo(new SummaryNode.Attachment("large"));
        assertThat(tree.tree(".blobs").text(".redirectTable")).isEqualTo("[]");
        assertThat(tree.get("lost")).isEqualTo(new SummaryNode.Attachment("gone"));
    }

    /* A client that can send bytes, to a service that responds with text. */
    private ServiceFactory withBytes() {
        return new SocketIoServiceFactory(new Platform(machine, machine, machine, new BinaryHttp() {
            @Override
            public void send(Request request, Outcome<Response> outcome) {
                machine.send(request, outcome);
            }

            @Override
            public void transfer(Request request, byte @Nullable [] bytes, Outcome<Received> outcome) {
                send(request, Outcome.then(outcome, response -> outcome.succeeded(new Received(response, null))));
            }
        }), ServiceEndpoint.at("http://service", "acme"), (request, outcome) -> outcome.succeeded("token"));
    }

    @Test
    void uploadsJsonToAServiceThatDoesNotAnnounceOrUnderstandBytes() {
        for (boolean announced : List.of(false, true)) {
            Result<String> stored = new Result<>();
            withBytes().open("d").createBlob(bytes("abc"), stored);
            machine.open().remove().answer(200, announced ? "[{\"maxAttachment\":3}]" : "[{}]");
            if (announced) {
                assertThat(machine.open().peek().request.headers()).containsEntry("Content-Type", BinaryHttp.TYPE);
                machine.open().remove().answer(400, "{\"code\":400}");
            }
            assertThat(machine.open().peek().request.body()).contains("YWJj");
            machine.open().remove().answer(201, "{\"sha\":\"s\"}");
            assertThat(stored.value).isEqualTo("s");
        }
    }

    @Test
    void readsFourAttachmentsAtATimeAlsoAsJson() {
        DocumentService report = withBytes().open("d");
        Result<byte[]> last = new Result<>();
        for (int i = 1; i <= 6; i++) {
            report.readBlob("s" + i, i == 6 ? last : new Result<>());
        }
        for (int left = 6; left > 0; left--) {
            assertThat(machine.open()).hasSize(Math.min(4, left));
            machine.open().remove().answer(left == 6 ? 502 : 200, "{\"content\":\"YWJj\",\"encoding\":\"base64\"}");
        }
        assertThat(last.value).isEqualTo(bytes("abc"));
    }

    @Test
    void doesNotAskOtherServicesToCopyAttachments() {
        Result<String> created = new Result<>();
        factory.createCopy("copy", "d", SummaryNode.Tree.EMPTY, created);
        machine.open().remove().answer(200, "[{}]");
        assertThat(created.failure).isEqualTo(CopiedSummary.UNSUPPORTED);
    }

    @Test
    void storesAndReadsAttachmentBlobs() {
        Result<String> stored = new Result<>();
        document.createBlob(bytes("abc"), stored);
        assertThat(machine.open().peek().request.url()).isEqualTo("http://storage/repos/ten%20ant/git/blobs");
        assertThat(machine.open().peek().request.body())
                .isEqualTo("{\"content\":\"YWJj\",\"encoding\":\"base64\"}");
        machine.open().remove().answer(201, "{\"sha\":\"s\"}");
        assertThat(stored.value).isEqualTo("s");
        Result<byte[]> read = new Result<>();
        document.readBlob("s", read);
        assertThat(machine.open().peek().request.url()).isEqualTo("http://storage/repos/ten%20ant/git/blobs/s");
        machine.open().remove().answer(200, "{\"content\":\"YWJj\",\"encoding\":\"base64\"}");
        assertThat(read.value).isEqualTo(bytes("abc"));
    }

    @Test
    void uploadsOnlyNewBlobsAndEachOnce() {
        Result<String> result = new Result<>();
        SummaryNode.Tree tree = new SummaryBuilder().text("new", "new").text("again", "new").text("old", "old")
                .put("kept", new SummaryNode.Handle("/.channels/a%20b", false))
                .put("leaf", new SummaryNode.Handle("/.channels/a%20b/header", true))
                .put("folder", new SummaryBuilder().text("deep", "new").put("blob", new SummaryNode.Attachment("b9"))
                        .build())
                .build();
        document.uploadSummary(tree, "c1", result);
        assertThat(machine.open().peek().request.url()).endsWith("/commits?count=1&sha=c1");
        machine.open().remove().answer(200, "[{\"sha\":\"c1\",\"commit\":{\"tree\":{\"sha\":\"t1\"}}}]");
        String old = Blobs.id(bytes("old"));
        machine.open().remove().answer(200, "{\"tree\":[{\"path\":\".channels\",\"type\":\"tree\",\"sha\":\"f1\"},"
                + "{\"path\":\".channels/a%20b\",\"type\":\"tree\",\"sha\":\"f2\"},"
                + "{\"path\":\".channels/a%20b/header\",\"type\":\"blob\",\"sha\":\"" + old + "\"}]}");
        assertThat(machine.open()).singleElement().satisfies(exchange -> {
            assertThat(exchange.request.url()).isEqualTo("http://storage/repos/ten%20ant/git/blobs");
            assertThat(exchange.request.body()).isEqualTo("{\"content\":\"new\",\"encoding\":\"utf-8\"}");
        });
        String fresh = Blobs.id(bytes("new"));
        machine.open().remove().answer(201, "{\"sha\":\"" + fresh + "\",\"url\":\"\"}");
        assertThat(machine.open().peek().request.body()).isEqualTo("{\"tree\":[{\"mode\":\"100644\",\"path\":\"deep\","
                + "\"sha\":\"" + fresh + "\",\"type\":\"blob\"},{\"mode\":\"100644\",\"path\":\"blob\",\"sha\":\"b9\","
                + "\"type\":\"blob\"}]}");
        machine.open().remove().answer(201, "{\"sha\":\"f3\"}");
        assertThat(machine.open().peek().request.body()).contains(
                "{\"mode\":\"40000\",\"path\":\"kept\",\"sha\":\"f2\",\"type\":\"tree\"}",
                "{\"mode\":\"100644\",\"path\":\"leaf\",\"sha\":\"" + old + "\",\"type\":\"blob\"}",
                "{\"mode\":\"40000\",\"path\":\"folder\",\"sha\":\"f3\",\"type\":\"tree\"}");
        machine.open().remove().answer(201, "{\"sha\":\"root\"}");
        assertThat(result.value).isEqualTo("root");
        assertThat(machine.requests).hasSize(5);
    }

    @Test
    void uploadStopsAfterAFailure() {
        Result<String> result = new Result<>();
        SummaryBuilder tree = new SummaryBuilder();
        for (int i = 0; i < 50; i++) {
            tree.text("n" + i, "text " + i);
        }
        document.uploadSummary(tree.build(), null, result);
        machine.open().remove().answer(500, "full");
        while (!machine.open().isEmpty()) {
            machine.open().remove().answer(500, "full");
        }
        assertThat(result.count).isEqualTo(1);
        assertThat(result.failure.code()).isEqualTo(500);
        assertThat(machine.requests).hasSize(DriverOptions.DEFAULT.concurrentRequests());
    }

    @Test
    void rejectsUnexpectedBlobIds() {
        Result<String> result = new Result<>();
        document.uploadSummary(new SummaryBuilder().text("a", "b").build(), null, result);
        machine.open().remove().answer(201, "{\"sha\":\"0000000000000000000000000000000000000000\"}");
        assertThat(result.failure.message()).contains(Blobs.id(bytes("b")));
    }

    @Test
    void uploadsAnEmptyTree() {
        Result<String> result = new Result<>();
        document.uploadSummary(SummaryNode.Tree.EMPTY, null, result);
        assertThat(machine.open().peek().request.body()).isEqualTo("{\"tree\":[]}");
        machine.open().remove().answer(201, "{\"sha\":\"e\"}");
        assertThat(result.value).isEqualTo("e");
    }

    private Failure readOne(String entry, String content, String encoding) {
        Result<@Nullable StoredSummary> result = new Result<>();
        document.latestSummary(result);
        machine.open().remove().answer(200, "[{\"sha\":\"c1\",\"commit\":{\"tree\":{\"sha\":\"t1\"}}}]");
        machine.open().remove().answer(200,
                "{\"tree\":[{" + entry + ",\"sha\":\"" + Blobs.id(bytes("text")) + "\"}]}");
        machine.open().remove().answer(200,
                "{\"content\":\"" + Blobs.encode(bytes(content)) + "\",\"encoding\":\"" + encoding + "\"}");
        assertThat(result.count).isEqualTo(1);
        assertThat(result.failure).isNotNull();
        return result.failure;
    }

    private Failure failure(int status, String body, double retryAfterSeconds) {
        Result<List<SequencedMessage>> result = new Result<>();
        document.deltas(0, 3, result);
        machine.open().remove().answer(status, body, retryAfterSeconds);
        if (status == 403) {
            // The token may have been revoked, and a new one be valid.
            assertThat(tokenRequests).last().extracting(TokenProvider.Request::refresh).isEqualTo(true);
            machine.open().remove().answer(status, body, retryAfterSeconds);
        }
        assertThat(result.failure).isNotNull();
        return result.failure;
    }

    private static String messages(int first, int last) {
        StringBuilder text = new StringBuilder("[");
        for (int sn = first; sn <= last; sn++) {
            text.append(sn == first ? "" : ",").append(message(sn));
        }
        return text.append(']').toString();
    }

    private static String message(int sn) {
        JsonWriter writer = new JsonWriter();
        new SequencedMessage("c", sn, 0, sn, 0, MessageType.OP, new RawJson("\"{}\""), null, null, null, 1)
                .write(writer);
        return writer.toString();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static final class Result<T extends @Nullable Object> implements Outcome<T> {
        @Nullable
        T value;
        @Nullable
        Failure failure;
        int count;

        @Override
        public void succeeded(T result) {
            value = result;
            count++;
        }

        @Override
        public void failed(Failure reason) {
            failure = reason;
            count++;
        }
    }
}
