// Corrects the markup of two components of the default theme, for which VitePress has no options.

/** For each component, pieces of its source and their replacements. */
const CORRECTIONS: Record<string, [string, string][]> = {
    "VPSidebarItem.vue": [
        // The heading of a section is a button already, and a button must not contain another one.
        ['role="button"\n        aria-label="toggle section"', 'aria-hidden="true"'],
        ['@keydown.enter="onCaretClick"\n        tabindex="0"', ""],
        // It is a button only if the section can be collapsed.
        [
            ':role="itemRole"',
            ':role="collapsible ? itemRole : undefined" :aria-expanded="collapsible ? !collapsed : undefined"',
        ],
        [':tabindex="item.items && 0"', ':tabindex="collapsible ? 0 : undefined"'],
    ],
    "VPNavBarSearchButton.vue": [
        // The label of a button must contain its text, and the shortcut is not a part of the label. site.css draws the key.
        ['class="DocSearch-Button-Key">K<', 'class="DocSearch-Button-Key" data-key="K"><'],
        ['<button type="button"', '<button type="button" aria-keyshortcuts="Control+K Meta+K"'],
    ],
};

/** A plugin of Vite. It fails the build if another version of VitePress lacks a piece. */
export const accessibleTheme = {
    name: "thalweg-accessible-theme",
    enforce: "pre" as const,
    transform(source: string, file: string): string | undefined {
        return CORRECTIONS[file.slice(file.lastIndexOf("/") + 1)]?.reduce((text, [piece, replacement]) => {
            if (!text.includes(piece)) {
                throw new Error(`${file} does not contain ${piece}`);
            }
            return text.replace(piece, replacement);
        }, source);
    },
};
