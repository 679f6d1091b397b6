package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.options.WaitForSelectorState.ATTACHED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.options.FilePayload;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.storage.GitBlob;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code thalweg/images} in browsers, with the clipboard and reloads. */
@Tag("interop")
class ImagesIT {
    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";
    private static final String PLACE = "48.3985N 9.9918E";
    private static final DocumentType<SharedString> TYPE = DocumentType
            .of(parts -> parts.object("body", SharedString.TYPE));

    private static EmbeddedService service;
    private static ThalwegClient backend;
    private static StaticServer pages;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @BeforeAll
    static void start() throws Exception {
        pages = EditorPages.serve("images");
        service = EmbeddedService.builder().inMemory().tenant(TENANT, KEY).port(0).start();
        backend = service.client("backend");
    }

    @AfterAll
    static void stop() throws Exception {
        if (pages != null) {
            pages.close();
        }
        if (service != null) {
            service.close();
        }
    }

    @Test
    void pasteDropChooseAndCopyToAnotherDocument() throws IOException {
        Page ada = visit();
        Page bob = visit();
        List<String> requests = new ArrayList<>();
        bob.onRequest(request -> requests.add(request.url()));
        open(ada, "report", "Ada", Map.of());
        open(bob, "report", "Bob", Map.of("image", Map.of("resize", Map.of("enabled", true))));

        // What is typed during the upload follows the image.
        ada.locator(".tiptap").click();
        ada.keyboard().type("Before");
        ada.evaluate("async () => (holdUploads(), navigator.clipboard.write("
                + "[new ClipboardItem({ 'image/png': await picture(31) })]))");
        ada.keyboard().press("ControlOrMeta+v");
        ada.keyboard().type("Aft");
        await("Before...Aft", ada);
        await("BeforeAft", bob);
        ada.evaluate("() => release()");
        await("Before|[31]|Aft", ada, bob);
        ada.keyboard().type("er");
        choose(ada, png(32), new FilePayload("notes.png", "image/png", "no image".getBytes(UTF_8)),
                new FilePayload("large.png", "image/png", largePng(100_001)), png(33));
        await("Before|[31]|After|[32]|[33]", ada, bob);
        ada.keyboard().type("End");
        assertThat(errors(ada)).containsExactly(
                "notes.png was not added: it is not a PNG, JPEG, GIF, WebP or AVIF image",
                "large.png was not added: it has 100001 bytes, and the limit is 100000");
        ada.evaluate("""
                async () => {
                    const dataTransfer = new DataTransfer();
                    dataTransfer.items.add(new File([await picture(34)], "dropped.png", { type: "image/png" }));
                    const { left, top } = editor.view.coordsAtPos(1);
                    editor.view.dom.dispatchEvent(new DragEvent("drop", { dataTransfer, clientX: left, clientY: top + 4, cancelable: true }));
                }""");
        String all = "[34]|Before|[31]|After|[32]|[33]|End";
        await(all, ada, bob);
        assertThat(requests).noneMatch(url -> url.contains("_blobs"));

        // Within the document, a copy has the same attachments.
        List<String> paths = attachments(ada, "report");
        press(ada, "ControlOrMeta+a", "ControlOrMeta+x");
        await("", ada, bob);
        press(ada, "ControlOrMeta+z");
        await(all, ada, bob);
        press(ada, "ControlOrMeta+a", "ControlOrMeta+x", "ControlOrMeta+v");
        await(all, ada, bob);
        assertThat(attachments(ada, "report")).hasSize(4).isEqualTo(paths);

        ada.reload();
        open(ada, "summary", "Ada", Map.of());
        ada.locator(".tiptap").click();
        press(ada, "ControlOrMeta+v");
        await(all, ada);
        assertThat(attachments(ada, "summary")).hasSize(4).doesNotContainAnyElementsOf(paths);
        ada.evaluate("path => editor.view.pasteHTML(`<p>Lost</p><img src='${path}'>`)", paths.getFirst());
        await(all + "Lost", ada);
        assertThat(errors(ada)).containsExactly("An image was not added: the clipboard does not have its bytes");

        attachments(ada, "summary");
        backend.duplicate("summary", "copy", TYPE, text -> {}).join();
        bob.reload();
        open(bob, "copy", "Bob", Map.of());
        await(all + "Lost", bob);
    }

    @Test
    void aCutImageIsPastedAfterAnErasure() throws IOException {
        Page ada = visit();
        open(ada, "permit", "Ada", Map.of());
        ada.locator(".tiptap").click();
        ada.keyboard().type("Site");
        choose(ada, png(61));
        await("Site|[61]", ada);
        ada.keyboard().type("Plan");
        List<String> paths = attachments(ada, "permit");
        press(ada, "ControlOrMeta+a", "ControlOrMeta+x");
        assertThat(attachments(ada, "permit")).isEmpty();
        Object client = ada.evaluate("container.clientId");
        backend.eraseHistory("permit").join();
        ada.waitForFunction("old => container.connectionState === 'connected' && container.clientId !== old", client);

        press(ada, "ControlOrMeta+v");
        await("Site|[61]|Plan", ada);
        assertThat(attachments(ada, "permit")).hasSize(1).doesNotContainAnyElementsOf(paths);
    }

    @Test
    void offlineAsASuggestionAndNextToAPageWithoutTheExtension() throws IOException {
        backend.open("lease", TYPE, text -> RichTexts.setMarkdown(text.collaborative(), "Plan")).join().close();
        Page ada = visit();
        Page rita = visit();
        Map<String, ?> inline = Map.of("image", Map.of("inline", true));
        open(ada, "lease", "Ada", inline);
        open(rita, "lease", "Reviewer", inline);
        rita.evaluate("() => container.stored()");
        rita.reload();
        open(rita, "lease", "Reviewer", Map.of("image", Map.of("inline", true), "offline", true));
        rita.evaluate("() => editor.commands.setTextSelection(5)");
        choose(rita, png(41));
        await("Plan[41]", rita);
        rita.evaluate("() => container.stored()");
        rita.reload();
        open(rita, "lease", "Reviewer", inline);
        await("Plan[41]", rita, ada);
        choose(rita, png(42));
        await("[42]Plan[41]", rita, ada);
        assertThat(attachments(rita, "lease")).isEmpty();
        ada.evaluate(
                "() => suggestions.list().forEach(({ id }, index) => suggestions[index ? 'accept' : 'decline'](id))");
        await("Plan[41]", rita, ada);
        assertThat(errors(rita)).isEmpty();

        // A page without the extension cannot show the image, but keeps it when it moves the paragraph.
        rita.reload();
        rita.route("**/_blobs/*", route -> route.fulfill(new Route.FulfillOptions()));
        open(rita, "lease", "Old", Map.of("image", Map.of("inline", true), "unattached", true));
        await("Plan[undefined]", rita);
        rita.locator(".tiptap").click();
        press(rita, "ControlOrMeta+a", "ControlOrMeta+x");
        rita.keyboard().type("New\n");
        press(rita, "ControlOrMeta+v");
        await("New|Plan[41]", ada);
        try (SharedDocument<SharedString> lease = backend.openExisting("lease", TYPE).join()) {
            assertThat(lease.readBlob(new Handle(attachments(ada, "lease").getFirst())).join())
                    .isEqualTo(png(41).buffer);
        }
    }

    @Test
    void undoRestoreAndTheHistoryInProseMirror() throws IOException {
        backend.open("minutes", TYPE, text -> RichTexts.setMarkdown(text.collaborative(), "One\n\nTwo")).join().close();
        Page ada = visit();
        Page bob = visit();
        open(ada, "minutes", "Ada", Map.of("plain", true));
        open(bob, "minutes", "Bob", Map.of());

        // The place of an upload follows the edits of others, and its author is asked before leaving.
        ada.evaluate("async () => (holdUploads(), navigator.clipboard.write("
                + "[new ClipboardItem({ 'image/png': await picture(51) })]))");
        press(ada, "ControlOrMeta+End");
        ada.waitForFunction("editor.view.state.selection.from === 9");
        press(ada, "ControlOrMeta+v");
        await("One|Two...", ada);
        press(bob, "N", "o", "Enter");
        await("No|One|Two...", ada);
        Dialog[] question = new Dialog[1];
        ada.onceDialog(asked -> {
            question[0] = asked;
            asked.dismiss();
        });
        ada.evaluate("() => void setTimeout(() => location.reload())");
        ada.waitForCondition(() -> question[0] != null);
        ada.evaluate("() => release()");
        String all = "No|One|Two|[51]";
        await(all, ada, bob);
        press(ada, "ControlOrMeta+z");
        await("No|One|Two", ada, bob);
        press(ada, "ControlOrMeta+y");
        await(all, ada, bob);

        int point = (int) ada.evaluate("async () => (await container.synced(), container.sequenceNumber)");
        press(bob, "ControlOrMeta+a", "Delete");
        await("", ada, bob);
        assertThat(attachments(bob, "minutes")).isEmpty();
        bob.evaluate("""
                async point => {
                    const changes = document.body.appendChild(document.createElement("article"));
                    changes.innerHTML = await client.changesHtml("minutes", point, container.sequenceNumber, "body");
                    showImages(changes, container);
                }""", point);
        bob.waitForFunction("document.querySelector('article del img')?.naturalWidth === 51");
        assertThat(backend.restore("minutes", point).join().omitted()).isEmpty();
        ada.reload();
        open(ada, "minutes", "Ada", Map.of("plain", true));
        await(all, ada, bob);

        // A page whose schema has no images keeps them, too.
        bob.reload();
        open(bob, "minutes", "Old", Map.of("unattached", true, "image", false));
        await("No|One|Two", bob);
        press(bob, "A", "Enter");
        await("A|" + all, ada);
    }

    @Test
    void anImageReachesItsPlaceAfterItsEditorIsDestroyed() throws IOException {
        Page ada = visit();
        Page bob = visit();
        open(ada, "left", "Ada", Map.of());
        open(bob, "left", "Bob", Map.of());
        press(ada, "O", "n", "e", "Enter", "T", "w", "o");
        await("One|Two", bob);
        ada.evaluate("""
                async () => {
                    holdUploads();
                    editor.commands.insertImages([await picture(31), await picture(32)], 5);
                    editor.destroy();
                }""");
        bob.evaluate("editor.commands.insertContentAt(0, '<p>Zero</p>')");
        ada.waitForFunction("container.initialObjects.body.getText().includes('Zero')");
        assertThat(ada.evaluate("saved")).isEqualTo(false);

        ada.evaluate("release()");

        await("Zero|One|[31]|[32]|Two", bob);
        ada.waitForFunction("saved");
        assertThat(errors(ada)).isEmpty();
    }

    @Test
    void undoCancelsAnUploadAndARefusedFileKeepsTheSelection() throws IOException {
        Page ada = visit();
        open(ada, "notes", "Ada", Map.of());
        press(ada, "O", "n", "e");
        ada.evaluate("async () => (holdUploads(), navigator.clipboard.write("
                + "[new ClipboardItem({ 'image/png': await picture(61) })]))");
        press(ada, "ControlOrMeta+v");
        await("One...", ada);
        press(ada, "ControlOrMeta+z");
        await("One", ada);

        // Later edits are undone first, and replaced words come back.
        ada.evaluate("() => editor.commands.setTextSelection({ from: 1, to: 3 })");
        choose(ada, png(62), png(63));
        await("......e", ada);
        ada.evaluate("() => editor.commands.setTextSelection(2)");
        press(ada, "x");
        await("......ex", ada);
        press(ada, "ControlOrMeta+z");
        await("......e", ada);
        press(ada, "ControlOrMeta+z");
        await("One", ada);

        ada.evaluate(
                """
                async () => editor.view.pasteHTML(
                    `<p>Two</p><img src="data:image/png;base64,${(await (await picture(64)).bytes()).toBase64()}">`)""");
        ada.locator("progress").waitFor();
        press(ada, "ControlOrMeta+z");
        await("One", ada);

        ada.evaluate("() => (release(), editor.commands.setTextSelection({ from: 1, to: 4 }))");
        choose(ada, new FilePayload("plan.pdf", "application/pdf", "%PDF".getBytes(UTF_8)),
                new FilePayload("large.png", "image/png", new byte[100_001]));
        // Uploads end in their order, so the cancelled ones are over by then.
        ada.waitForFunction("errors.length >= 2");
        assertThat(errors(ada)).hasSize(2).first().asString().startsWith("plan.pdf");
        await("One", ada);
        assertThat(attachments(ada, "notes")).isEmpty();
    }

    @Test
    void visibleImagesComeFirstAndATemporaryFailureIsRepeated() throws IOException {
        List<String> ids = new ArrayList<>();
        try (SharedDocument<SharedString> survey = backend.open("survey", TYPE).join()) {
            StringBuilder html = new StringBuilder();
            for (int width = 1; width <= 12; width++) {
                ids.add(new GitBlob(png(width).buffer).id());
                html.append("<img src='").append(survey.uploadBlob(png(width).buffer).join().path()).append("'>");
            }
            survey.edit(text -> RichTexts.setHtml(text.collaborative(), html.toString()));
            survey.synced().join();
        }
        Page bob = visit();
        bob.addStyleTag(new Page.AddStyleTagOptions().setContent("img[src] { display: block; height: 2000px }"));
        List<Route> held = new ArrayList<>();
        bob.route("**/git/blobs/*", held::add);
        open(bob, "survey", "Bob", Map.of("image", Map.of("inline", true)));
        bob.waitForCondition(() -> !held.isEmpty());
        assertThat(held.getFirst().request().url()).endsWith(ids.getFirst());
        held.removeFirst().resume();
        bob.waitForCondition(() -> held.size() >= 2);
        bob.evaluate("() => document.querySelectorAll('img[src]')[9].scrollIntoView({ block: 'center' })");
        bob.waitForCondition(() -> held.size() >= 3);
        assertThat(held.get(2).request().url()).endsWith(ids.get(9));

        browser.expect("502");
        held.remove(2).fulfill(
                new Route.FulfillOptions().setStatus(502).setHeaders(Map.of("Access-Control-Allow-Origin", "*")));
        bob.route("**/git/blobs/*", Route::resume);
        held.forEach(Route::resume);
        bob.waitForFunction("document.querySelectorAll('[data-attachment=loaded]').length === 12");
    }

    @Test
    void uploadsAreUnsaved() throws IOException {
        Page ada = visit();
        open(ada, "answer", "Ada", Map.of());
        List<Route> held = new ArrayList<>();
        ada.route("**/git/blobs", held::add);
        ada.evaluate("() => void container.uploadBlob(new Uint8Array(5))");
        ada.waitForCondition(() -> !held.isEmpty());
        assertThat(ada.evaluate("saved")).isEqualTo(false);
        assertThat(held.getFirst().request().postDataBuffer()).hasSize(5);
        Page otherTab = ada.context().newPage();
        otherTab.navigate(ada.url());
        for (Page tab : List.of(ada, otherTab)) {
            assertThat(tab.evaluate("() => clearStore('Ada').catch(error => error.status)")).isEqualTo(409);
        }
        otherTab.close();
        held.getFirst().resume();
        ada.waitForFunction("saved");

        browser.expect("413");
        choose(ada, png(72));
        ada.waitForCondition(() -> held.size() == 2);
        held.getLast().fulfill(new Route.FulfillOptions().setStatus(413).setBody("<html>proxy</html>")
                .setHeaders(Map.of("Access-Control-Allow-Origin", "*")));
        ada.waitForFunction("saved && errors.length > 0");
        assertThat(errors(ada)).containsExactly("72.png was not added: it is too large for the server");

        ada.evaluate("() => holdUploads()");
        choose(ada, png(71));
        await("...", ada);
        assertThat(ada.evaluate("saved")).isEqualTo(false);
        ada.evaluate("() => editor.destroy()");
        assertThat(ada.evaluate("saved")).isEqualTo(false);
        ada.unroute("**/git/blobs");
        ada.evaluate("() => release()");
        ada.waitForFunction("saved");
        ada.evaluate("() => clearStore('Ada')");
    }

    @Test
    void aPictureWithALocalPathIsReportedUnlessTheClipboardHasItsFile() {
        Page ada = visit();
        open(ada, "offer", "Ada", Map.of());
        String paste = """
                async html => {
                    const clipboardData = new DataTransfer();
                    clipboardData.setData("text/html", html);
                    clipboardData.items.add(new File([await picture(81)], "image.png", { type: "image/png" }));
                    editor.view.dom.dispatchEvent(new ClipboardEvent("paste", { clipboardData, cancelable: true }));
                }""";
        ada.evaluate(paste, "<p>Plan<img src='file:///C:/Temp/a.png'><img src='C:\\Temp\\b.png'><img src='cid:c'></p>");
        await("Plan", ada);
        ada.evaluate(paste, "<img src='file:///C:/Temp/a.png'>");
        await("Plan|[81]", ada);
        assertThat(errors(ada)).hasSize(3)
                .containsOnly("An image was not added: the clipboard does not have its bytes");
        assertThat(ada.locator(".tiptap img:not(.ProseMirror-separator)").count()).isOne();
    }

    @Test
    void imagesThatHadNotLoadedWhenTheyWereCutArriveInOtherDocuments() throws IOException {
        try (SharedDocument<SharedString> steps = backend.open("steps", TYPE).join()) {
            String image = steps.uploadBlob(png(91).buffer).join().path();
            steps.edit(text -> RichTexts.setMarkdown(text.collaborative(), "Open\n![](" + image + ")\nSave"));
            steps.synced().join();
        }
        Page ada = visit();
        List<Route> held = new ArrayList<>();
        ada.route("**/git/blobs/*", held::add);
        open(ada, "steps", "Ada", Map.of());
        await("Open |[loading]| Save", ada);
        press(ada, "ControlOrMeta+a", "ControlOrMeta+x");
        ada.evaluate("async () => void (await container.synced(), window.source = documentStatus)");
        assertThat(ada.evaluate("source.get().unsaved")).isEqualTo(true);

        // A paste in the same page waits for the download.
        open(ada, "same-page", "Ada", Map.of());
        press(ada, "ControlOrMeta+v");
        ada.locator("progress").waitFor();
        ada.route("**/git/blobs/*", Route::resume);
        held.forEach(Route::resume);
        await("Open |[91]| Save", ada);
        ada.waitForFunction("saved && !source.get().unsaved");

        ada.reload();
        open(ada, "next-page", "Ada", Map.of());
        press(ada, "ControlOrMeta+v");
        await("Open |[91]| Save", ada);
        assertThat(errors(ada)).isEmpty();
    }

    @Test
    void aPhotoLosesItsLocationAndKeepsItsSize() throws IOException {
        Page ada = visit();
        open(ada, "field", "Ada", Map.of());
        choose(ada, new FilePayload("photo.jpg", "image/jpeg", photo(400, 200, new byte[0])));
        await("[200]", ada);
        try (SharedDocument<SharedString> field = backend.openExisting("field", TYPE).join()) {
            byte[] stored = field.readBlob(new Handle(attachments(ada, "field").getFirst())).join();
            assertThat(new String(stored, ISO_8859_1)).doesNotContain(PLACE);
            assertThat(stored).as("only the bytes of the place are gone")
                    .hasSize(photo(400, 200, new byte[0]).length - PLACE.length());
        }
    }

    @Test
    void aCleanedPhotoIsUprightSmallAndWithoutItsMetadata() throws IOException {
        Page ada = visit();
        open(ada, "site", "Ada", Map.of("clean", Map.of("maxSide", 100)));
        // It is larger than the limit until it has been cleaned.
        choose(ada, new FilePayload("photo.jpg", "image/jpeg", photo(400, 200, new byte[100_000])), png(92));
        await("[50]|[92]", ada);
        assertThat(errors(ada)).isEmpty();
        try (SharedDocument<SharedString> site = backend.openExisting("site", TYPE).join()) {
            List<byte[]> stored = attachments(ada, "site").stream().map(path -> site.readBlob(new Handle(path)).join())
                    .toList();
            assertThat(new String(stored.getFirst(), ISO_8859_1)).doesNotContain("Exif", PLACE);
            BufferedImage upright = ImageIO.read(new ByteArrayInputStream(stored.getFirst()));
            assertThat(upright.getHeight()).isEqualTo(100);
            assertThat(upright.getRGB(25, 10) & 0xff).as("the white half is at the top").isGreaterThan(200);
            assertThat(stored.getLast()).as("an image without metadata").isEqualTo(png(92).buffer);
        }
        // Metadata is also removed from small images, in each format. A clean image is not drawn again.
        assertThat(ada.evaluate("""
                async ([jpeg, place]) => {
                    const canvas = new OffscreenCanvas(9, 9);
                    canvas.getContext("2d");
                    const encoded = async (type) => (await canvas.convertToBlob({ type })).bytes();
                    const webp = await encoded("image/webp");
                    webp[20] |= 4;
                    new DataView(webp.buffer).setUint32(4, webp.length + place.length, true);
                    const files = [[Uint8Array.fromBase64(jpeg)], [await encoded("image/jpeg"), place], [await encoded("image/png"), place],
                        [webp, "XMP ", new Uint32Array([place.length]), place]];
                    return Promise.all(files.map(async (parts) => {
                        const clean = await cleanImage(new Blob(parts));
                        return `${clean.type} ${(await clean.text()).includes(place)} ${await cleanImage(clean) === clean}`;
                    }));
                }""", List.of(Base64.getEncoder().encodeToString(photo(8, 8, new byte[0])), PLACE))).isEqualTo(List
                .of("image/jpeg false true", "image/jpeg false true", "image/png false true", "image/webp false true"));
    }

    @Test
    void thePolicyOfTheManualPermitsImagesAndPastesAndABlockedImageIsMissing() throws IOException {
        Path root = Path.of(System.getProperty("thalweg.root"));
        String manual = Files.readString(root.resolve("docs/security.md"));
        int start = manual.indexOf("default-src");
        String policy = manual.substring(start, manual.indexOf("```", start)).replace('\n', ' ')
                .replace("https://docs.example.org", service.address())
                .replace("wss://docs.example.org", service.address().replace("http", "ws"));
        Path folder = root.resolve("e2e/editors/target");
        try (StaticServer site = StaticServer.of(folder, Map.of("Content-Security-Policy", policy));
                StaticServer strict = StaticServer.of(folder,
                        Map.of("Content-Security-Policy", policy.replace("blob:", "")))) {
            Page ada = visit(site);
            byte[] linked = png(94).buffer;
            ada.route("https://*.googleusercontent.com/**",
                    route -> route.fulfill(new Route.FulfillOptions().setBodyBytes(linked)));
            ada.evaluate("() => addEventListener('securitypolicyviolation', (event) => errors.push(event.blockedURI))");
            open(ada, "policy", "Ada", Map.of("nonce", "RANDOM"));
            choose(ada, png(93));
            await("[93]", ada);
            ada.evaluate("html => navigator.clipboard.write([new ClipboardItem({ 'text/html': html })])", """
                    <b style="font-weight:normal" id="docs-internal-guid-1"><p><span style="font-weight:400">Take </span>\
                    <span style="font-weight:700">boots</span></p>\
                    <p><img src="https://lh7.googleusercontent.com/map" alt="Map"></p></b>""");
            press(ada, "ControlOrMeta+v");
            ada.locator("[alt=Map]").evaluate("image => image.decode()");
            assertThat(ada.locator(".tiptap strong").allTextContents()).containsExactly("boots");
            assertThat(errors(ada)).isEmpty();

            browser.expect("Content Security Policy");
            Page bob = visit(strict);
            bob.route("https://*.googleusercontent.com/**",
                    route -> route.fulfill(new Route.FulfillOptions().setBodyBytes(linked)));
            attachments(ada, "policy");
            open(bob, "policy", "Bob", Map.of("nonce", "RANDOM"));
            bob.locator("[data-attachment=missing]").waitFor(new Locator.WaitForOptions().setState(ATTACHED));
        }
    }

    /** Returns a JPEG file whose left half is white, and whose EXIF data turns it clockwise and names a place. */
    private static byte[] photo(int width, int height, byte[] trailer) throws IOException {
        BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        for (int i = 0; i < width / 2 * height; i++) {
            image.setRGB(i / height, i % height, 0xffffff);
        }
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        ImageIO.write(image, "jpeg", plain);
        // A TIFF header, and a directory with the orientation 6.
        byte[] exif = HexFormat.of().parseHex("457869660000" + "4d4d002a00000008" + "0001011200030000000100060000"
                + "00000000" + HexFormat.of().formatHex(PLACE.getBytes(UTF_8)));
        return ByteBuffer.allocate(4 + exif.length + plain.size() + trailer.length).putInt(0xffd8ffe1)
                .putShort((short) (2 + exif.length)).put(exif).put(plain.toByteArray(), 2, plain.size() - 2)
                .put(trailer).array();
    }

    private Page visit() {
        return visit(pages);
    }

    private Page visit(StaticServer site) {
        return browser.visit(site.address("/images.html"),
                new Browser.NewContextOptions().setPermissions(List.of("clipboard-read", "clipboard-write")));
    }

    private static void open(Page page, String id, String name, Map<String, ?> options) {
        String token = new TokenIssuer(TENANT, KEY).sign(id,
                JsonObject.of("id", JsonValue.of(name), "name", JsonValue.of(name)),
                name.equals("Reviewer") ? List.of(Scopes.READ, "part:suggest:body") : Scopes.ALL);
        backend.open(id, TYPE).join().close();
        page.evaluate("([own, more]) => start({ ...own, ...more })",
                List.of(Map.of("url", service.address(), "id", id, "token", token, "name", name), options));
        if (!options.containsKey("offline")) {
            page.evaluate("() => container.connected()");
        }
    }

    private static FilePayload png(int width) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(width, 20, BufferedImage.TYPE_INT_RGB), "png", bytes);
        return new FilePayload(width + ".png", "image/png", bytes.toByteArray());
    }

    /** Returns a PNG file of some size, whose last chunk of pixels is filled up with zeros. */
    private static byte[] largePng(int size) throws IOException {
        byte[] small = png(1).buffer;
        int end = small.length - 12;
        return ByteBuffer.allocate(size).put(small, 0, end).putInt(size - small.length - 12).put("IDAT".getBytes(UTF_8))
                .put(size - 12, small, end, 12).array();
    }

    private static void choose(Page page, FilePayload... files) {
        page.locator("input").setInputFiles(files);
    }

    private static void press(Page page, String... keys) {
        page.evaluate("() => editor.view.focus()");
        for (String key : keys) {
            page.keyboard().press(key);
        }
    }

    private static List<Object> errors(Page page) {
        return new ArrayList<>((List<?>) page.evaluate("() => errors"));
    }

    private static List<String> attachments(Page author, String id) {
        author.evaluate("() => container.synced()");
        return backend.read(id, TYPE, text -> RichTexts.attachments(text.collaborative())).join();
    }

    private static void await(String expected, Page... all) {
        for (Page page : all) {
            try {
                page.waitForFunction("expected => shown() === expected", expected);
            } catch (TimeoutError e) {
                assertThat(page.evaluate("() => shown()")).as("errors: %s", errors(page)).isEqualTo(expected);
            }
        }
    }
}
