// Compares the columns before and after each edit of KeptMarkupIT with jsdom's parser, and prints each violation.
// The last lines tell how many undos have given the first value's DOM.
// usage: node markup-oracle.mjs EDITS
import { readFileSync } from "node:fs";
import { JSDOM } from "jsdom";

const { document, NodeFilter } = new JSDOM("<!doctype html>").window;
const WRAPPERS = "div, section, ul, ol, dl, blockquote, figure, b, a.card";
const UNSHOWN = "script, style, template, noscript, iframe, xmp, svg, [hidden]";

function parse(html) {
    const root = Object.assign(document.createElement("div"), { innerHTML: html });
    const nodes = [];
    for (const walker = document.createTreeWalker(root, NodeFilter.SHOW_ALL); walker.nextNode();) {
        nodes.push(walker.currentNode);
    }
    return { root, nodes, elements: nodes.filter((node) => node.tagName) };
}

const tag = (element) => `<${element.localName} ${[...element.attributes].map(({ name, value }) => `${name}=${value}`).join(" ")}>`;
const words = (text) => text.match(/\p{L}{3,}/gu) ?? [];
const isShown = (node) => node.nodeType === node.TEXT_NODE && !node.parentElement.closest(UNSHOWN);
const letters = ({ nodes }) => nodes.filter(isShown).map((node) => node.data).join("").replace(/[\s\uFEFF]/g, "");

/* Returns the tags around each word that occurs once. A wrapper that an edit has split keeps only its class. */
function surroundings({ root, nodes }) {
    const found = new Map();
    for (const node of nodes.filter(isShown)) {
        const tags = [];
        for (let element = node.parentElement; element !== root; element = element.parentElement) {
            tags.push(element.matches(WRAPPERS) ? `${element.localName}.${element.className}` : tag(element));
        }
        words(node.data).forEach((word) => found.set(word, found.has(word) ? null : tags.join("")));
    }
    return found;
}

/* An end tag of FreeMarker is deleted and restored with its section. */
const unshown = ({ nodes }) => nodes.filter((node) => node.nodeType === node.COMMENT_NODE && !/^[#@]/.test(node.data) || node.matches?.(UNSHOWN))
    .map((node) => node.outerHTML ?? node.data).sort().join("\n");

/* Returns what can run code, and the ids. */
const active = ({ elements }) => elements.flatMap((element) => [
    ...element.matches("script, iframe, object, embed, svg, math, style, base, meta, link, form") ? [element.localName] : [],
    ...[...element.attributes].filter(({ name, value }) => /^(on|x-on|data-hx|id$)/.test(name) || /^\W*javascript:/i.test(value))
        .map(({ name, value }) => `${name}=${value}`)]);

const count = (text, part) => text.split(part).length - 1;
const TEMPLATE_TAG = /\{\{[^{}<]*}}|\{%[^%<]*%}|\$\{[^{}<]*}|<%[^%<]*%>|<\/?#[^<>]*>/g;
const betweenRows = (html) => html.match(/(?<=<(?:\/tr|table|tbody)[^>]*>[^<]*)\{\{[^{}<]*}}/g) ?? [];

/* A tag that the editor still shows as one run of text, or has never shown, keeps its spelling and its place. */
function* brokenTags({ before, after, previous, exported, restored }) {
    const [was, is] = [previous, exported].map((html) => parse(html).nodes.filter(isShown).map((node) => node.data).join("\n"));
    for (const source of new Set(before.match(TEMPLATE_TAG))) {
        const shown = count(was, source) > 0;
        const kept = shown ? source : source.replace("</", "<").slice(0, -1);
        if ((shown || source.startsWith("</")) && count(is, kept) >= count(was, kept) && (count(after, source) < count(before, source)
            || !restored && betweenRows(before).includes(source) && !betweenRows(after).includes(source))) {
            yield source;
        }
    }
    if (/key="(?!pumps"}})/.test(after)) {
        yield "the address";
    }
}

function* violations(edit) {
    const { first, before, after, previous, exported, untouched, inWords, restored } = edit;
    const [old, now] = [parse(before), parse(after)];
    for (const source of brokenTags(edit)) {
        yield `${source} was changed or moved`;
    }
    const links = (html) => parse(html).root.querySelectorAll("a, button").length;
    if (edit.name.endsWith("(type)") && links(exported) <= links(previous) && links(after) > links(before) && !restored) {
        yield "typing has split a link or a button";
    }
    if (letters(now) !== letters(parse(exported))) {
        yield "the text is not that of the editor";
    }
    if (unshown(old) !== unshown(now)) {
        yield "something that editors do not show has changed";
    }
    const allowed = active(restored ? parse(first) : old);
    for (const each of active(now)) {
        if (allowed.includes(each)) {
            allowed.splice(allowed.indexOf(each), 1);
        } else {
            yield `${each} was added`;
        }
    }
    const [was, is] = [surroundings(old), surroundings(now)];
    const moved = untouched.flatMap(words).find((word) => was.get(word) && is.get(word) && was.get(word) !== is.get(word));
    if (moved && !restored) {
        yield `"${moved}" was in ${was.get(moved)}, and is in ${is.get(moved)}`;
    }
    const blocks = ({ elements }) => elements.filter((element) => !element.matches("br")).map(tag).join("");
    if (inWords && !restored && blocks(old) !== blocks(now)) {
        yield "typing has changed elements";
    }
}

/* A colleague types the letter ǂ. */
const dom = (html) => parse(html.replaceAll("ǂ", "")).root.innerHTML;
const undos = {};
for (const edit of JSON.parse(readFileSync(process.argv[2], "utf8"))) {
    for (const violation of violations(edit)) {
        console.log(`${edit.name}: ${violation}`);
    }
    if (edit.undo) {
        (undos[edit.undo] ??= []).push(dom(edit.after) === dom(edit.first));
    }
}
for (const [kind, results] of Object.entries(undos)) {
    console.log(`undone ${kind}: ${results.filter(Boolean).length} of ${results.length}`);
}
