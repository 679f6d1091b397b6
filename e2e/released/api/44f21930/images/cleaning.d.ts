export interface CleanOptions {
    /** The largest width and height in pixels. A larger image is scaled down. By default, it keeps its size. */
    readonly maxSide?: number | undefined;
}
/**
 * Returns an image without its metadata, such as the place and time of a photo. It is drawn again, upright, unless it has no
 * metadata and is small enough. AVIF then becomes WebP. GIF files and animations are returned unchanged.
 *
 * @throws TypeError if the file is no PNG, JPEG, GIF, WebP or AVIF image that the browser can read
 */
export declare function cleanImage(file: Blob, { maxSide }?: CleanOptions): Promise<Blob>;
