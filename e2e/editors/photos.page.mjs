// Cleans the files of the folder photos, and variants of them. PhotosIT sets `files`, and runs each of the `cases`.
import { cleanImage } from "thalweg/images";

const PLACE = "Blaubeuren";
const TYPES = { jpg: "image/jpeg", png: "image/png", webp: "image/webp", gif: "image/gif" };

// A file is a string with one character for each byte.
const read = (name) => atob(window.files[name]);
const blobOf = (file) => new Blob([Uint8Array.from(file, (each) => each.charCodeAt(0))], { type: "image/svg+xml" });
const textOf = async (blob) => atob((await blob.bytes()).toBase64());
const cleaned = async (file, options) => textOf(await cleanImage(blobOf(file), options));
const failure = (file) => cleanImage(blobOf(file)).then(() => "accepted", (error) => (error instanceof TypeError ? error.message : `${error}`));
const inserted = (file, at, part) => file.slice(0, at) + part + file.slice(at);
const little = (value) => String.fromCharCode(...new Uint8Array(Uint32Array.of(value).buffer));
const grown = (file, at, growth) => file.slice(0, at) + little(file.charCodeAt(at) + 256 * file.charCodeAt(at + 1) + growth) + file.slice(at + 4);
const segment = (code, content) => String.fromCharCode(0xff, code, (content.length + 2) >> 8, (content.length + 2) & 255) + content;
const strippable = () => Object.keys(window.files).filter((name) => name.split(".")[1] in TYPES);

function check(holds, message) {
    if (!holds) {
        throw new Error(message);
    }
}

function pixelsOf(image, width, height) {
    const context = new OffscreenCanvas(width, height).getContext("2d");
    context.drawImage(image, 0, 0);
    image.close();
    return [...context.getImageData(0, 0, width, height).data];
}

/* Returns all that a browser shows of a file. */
async function shown(file, type) {
    const decoder = new ImageDecoder({ type, data: await blobOf(file).bytes() });
    await Promise.all([decoder.tracks.ready, decoder.completed]);
    const { frameCount, repetitionCount } = decoder.tracks.selectedTrack;
    const bitmap = await createImageBitmap(blobOf(file));
    const frames = [[bitmap.width, pixelsOf(bitmap, 32, 32)]];
    for (let frameIndex = 0; frameIndex < frameCount; frameIndex++) {
        const { image } = await decoder.decode({ frameIndex });
        frames.push([image.duration, pixelsOf(image, 32, 32)]);
    }
    return JSON.stringify({ repetitionCount, frames });
}

async function sizeOf(blob) {
    const { width, height } = await createImageBitmap(blob);
    return `${blob.type} ${width} ${height}`;
}

window.cases = {
    async "the place is gone, and all that a browser shows stays"() {
        for (const name of strippable()) {
            const [file, type] = [read(name), TYPES[name.split(".")[1]]];
            const blob = await cleanImage(blobOf(file));
            const clean = await textOf(blob);
            check(file.includes(PLACE) && !clean.includes(PLACE) && blob.type === type, `${name} has its place, or the type ${blob.type}`);
            check(await shown(clean, type) === await shown(file, type), `${name} looks different`);
            check(await cleanImage(blob) === blob, `${name} changes again`);
            check(await cleaned(file + PLACE + read("baseline.jpg")) === clean, `${name} keeps what follows its end`);
            check(/MM\0\*/.test(clean) === /^(baseline|cmyk|still)/.test(name), `${name} has the wrong orientation`);
        }
    },

    async "metadata is found wherever a format allows it"() {
        const [jpeg, webp, png, gif] = await Promise.all(["progressive.jpg", "moving.webp", "moving.png", "moving.gif"].map((name) => cleaned(read(name))));
        const [lastScan, frame] = [jpeg.lastIndexOf("\xff\xda"), webp.indexOf("ANMF")];
        const frameEnd = webp.indexOf("ANMF", frame + 4);
        const chunk = `XMP ${little(PLACE.length + 1)}${PLACE}!\0`;
        for (const [name, file, expected] of [
            ["between scans", inserted(jpeg, lastScan, segment(0xe1, `Exif\0\0${PLACE}`) + segment(0xfe, PLACE)), jpeg],
            ["a maker's segment", inserted(jpeg, 2, segment(0xe2, `MPF\0${PLACE}`) + segment(0xeb, `JP${PLACE}`)), jpeg],
            ["a thumbnail with its own end", inserted(jpeg, 2, segment(0xe0, `JFXX\0\x10${read("cmyk.jpg")}`)), jpeg],
            ["the thumbnail of JFIF", `\xff\xd8${segment(0xe0, `${jpeg.slice(6, 18)}\x04\x01${PLACE}!!`)}${jpeg.slice(20)}`, jpeg],
            ["stray and fill bytes", inserted(jpeg, 20, `\0${PLACE}\xff\xff`), jpeg],
            ["broken EXIF", inserted(jpeg, 2, segment(0xe1, `Exif\0\0II*\0\xff\xff\xff\xff${PLACE}`)), jpeg],
            ["inside a frame", grown(grown(inserted(webp, frameEnd, chunk), frame + 4, chunk.length), 4, chunk.length), webp],
            ["a private chunk between frames", inserted(png, png.lastIndexOf("fcTL") - 4, `\0\0\0\nplAc${PLACE}\0\0\0\0`), png],
            ["a GIF without its end", `${gif.slice(0, -1)}\0!\xfe\n${PLACE}\0`, gif],
        ]) {
            check(await cleaned(file) === expected, name);
        }
    },

    async "a photo without an end marker loses what follows its pixels"() {
        for (const name of ["baseline.jpg", "cmyk.jpg", "restarts.jpg"]) {
            for (const trailer of ["", `\0\0${PLACE}${read("cmyk.jpg")}`, `${PLACE}\xff\xe1\0\x02\xff\xd9`, `${PLACE}\xff\xd9SEFT`]) {
                check(await cleaned(read(name).slice(0, -2) + trailer) === await cleaned(read(name)), `${name} with ${trailer}`);
            }
        }
    },

    async "a truncated or damaged file is refused"() {
        for (const name of strippable()) {
            const file = await cleaned(read(name));
            for (const length of [12, 30, file.length >> 1, file.length - 20]) {
                const message = await failure(file.slice(0, length));
                check(/^the \w+ file (is incomplete: it ends after \d+ bytes|has no image)$/.test(message), `${length} bytes of ${name}: ${message}`);
            }
        }
        for (const [file, expected] of [
            [inserted(read("baseline.jpg"), 2, "\xff\xe1\0\0"), "the JPEG file is damaged at byte 2"],
            ["\xff\xd8\xff\xd9", "the JPEG file has no image"],
            [read("still.png").replace("IHDR", "tEXt"), "the PNG file is damaged at byte 8"],
            [grown(read("still.webp"), 16, 60_000), "the WebP file is damaged at byte 12"],
            [`GIF89a\x01\0\x01\0\0\0\0${PLACE}`, "the GIF file is damaged at byte 13"],
            ["", "it is not a PNG, JPEG, GIF, WebP or AVIF image"],
        ]) {
            check(await failure(file) === expected, `${await failure(file)}, instead of ${expected}`);
        }
    },

    async "other formats are drawn again or refused"() {
        for (const [name, expected] of [["still.avif", "image/webp 32 16"], ["screen.bmp", "image/png 32 16"]]) {
            const clean = await cleanImage(blobOf(read(name) + PLACE));
            check(await sizeOf(clean) === expected && !(await textOf(clean)).includes(PLACE), name);
        }
        for (const name of ["phone.heic", "scan.tiff"]) {
            check(await failure(read(name)) === "this browser cannot read it", name);
        }
        // Safari can read these.
        const decode = window.createImageBitmap;
        for (const [pixels, type] of [["baseline.jpg", "image/jpeg"], ["still.png", "image/png"]]) {
            window.createImageBitmap = () => decode(blobOf(read(pixels)));
            const clean = await cleanImage(blobOf(read("phone.heic"))).finally(() => (window.createImageBitmap = decode));
            check(await sizeOf(clean) === `${type} 16 32`, pixels);
        }
    },

    async "only still images are scaled, and never by a canvas that is blocked"() {
        for (const name of strippable()) {
            const { width, height } = await createImageBitmap(await cleanImage(blobOf(read(name)), { maxSide: 8 }));
            check(Math.max(width, height) === (name.startsWith("moving") ? 32 : 8), name);
            check(await cleaned(read(name), { maxSide: 32 }) === await cleaned(read(name)), `${name} is drawn without need`);
        }
        const { prototype } = OffscreenCanvasRenderingContext2D;
        const { getImageData } = prototype;
        prototype.getImageData = () => ({ data: [9, 200, 31, 77] });
        const message = await failure(read("screen.bmp")).finally(() => (prototype.getImageData = getImageData));
        check(message === "RangeError: this browser does not let the page draw 32 × 16 pixels", message);
    },
};
