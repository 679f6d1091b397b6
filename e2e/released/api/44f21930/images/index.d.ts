import type { Container } from "../thalweg.js";
export { cleanImage, type CleanOptions } from "./cleaning.js";
/**
 * Shows the attached images in HTML that is not in an editor, such as that of `changesHtml`, also when it changes. Call
 * it directly after setting the HTML, or else the browser first requests their paths from the page's server.
 *
 * @returns a function that ends this, and frees the images
 */
export declare function showImages(element: Element, container: Container): () => void;
