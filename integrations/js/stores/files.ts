// The images that the user has added last, so that the status can give them back with the edits that have inserted them.

const MAX_FILES = 50;

const files = new Map<string, Blob>();

/** @param path that of its attachment */
export function rememberFile(path: string, file: Blob): void {
    files.set(path, file);
    if (files.size > MAX_FILES) {
        files.delete(files.keys().next().value!);
    }
}

export const rememberedFile = (path: string): Blob | undefined => files.get(path);
