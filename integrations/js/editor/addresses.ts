// Tells web addresses from the names of files. Many endings of files, such as zip and md, are also top-level domains.

const EXPLICIT = /^(?:[a-z][a-z\d+.-]*:\/\/|mailto:|www\.)/i;
const EMAIL = /^[^\s/@:]+@[^\s/@]+$/;
const WITH_PATH = /^[^\s/]+\.\p{L}+(?::\d+)?\//u;
/* A country's domain has two letters. */
const COMMON_DOMAIN = /\.(?:com|org|net|edu|gov|info|[a-z]{2})(?:[:?#]|$)/;
/* Countries whose domains are also the endings of files, or the names of fields in code. */
const AMBIGUOUS_DOMAIN = /\.(?:ac|ai|am|cc|cf|gs|id|in|la|md|mk|ml|mm|mo|ms|pl|pm|ps|py|rs|sc|sh|so|tf)(?:[:?#]|$)/;
const FILE_NAME = /^(?!www\.)[^/?#]+\.(?:html?|php|aspx?|jsp|pdf|docx?|xlsx?|png|jpe?g|txt|csv|md|zip|mov)(?:[?#]|$)/i;

/** Returns whether a typed or pasted word with a top-level domain becomes a link. A wrong link leads to a stranger's host. */
export const isAddress = (word: string): boolean =>
    EXPLICIT.test(word) ||
    (EMAIL.test(word) && word.includes(".")) ||
    WITH_PATH.test(word) ||
    (COMMON_DOMAIN.test(word) && !AMBIGUOUS_DOMAIN.test(word));

/** Completes what a user has entered for a link. "example.org" would be a relative address. */
export function completed(address: string): string {
    return EMAIL.test(address)
        ? `mailto:${address}`
        : FILE_NAME.test(address)
          ? address
          : /^[\p{L}\p{N}-]+(?:\.[\p{L}\p{N}-]+)+(?::\d+)?(?:[/?#]|$)/u.test(address)
            ? `https://${address}`
            : address;
}
