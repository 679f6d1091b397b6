package dev.thalweg.e2e.support;

/** Checks the layout of popovers, in which the engines differ. */
public final class Popups {
    /** An expression for the open popovers that leave the window, are higher than their content, or hide a part of it. */
    public static final String FAULTS = """
            [...document.querySelectorAll(':popover-open:not(thalweg-editor)')].filter((popup) => {
                const box = popup.getBoundingClientRect();
                const parts = [...popup.querySelectorAll('button, input, textarea, [role=option]')]
                    .filter((each) => each.checkVisibility()).map((each) => each.getBoundingClientRect());
                return parts.length > 0 && (box.top < -1 || box.left < -1 || box.bottom > innerHeight + 1 || box.right > innerWidth + 1
                    || box.bottom - Math.max(...parts.map(({ bottom }) => bottom)) > 60
                    || popup.matches('.thalweg-editor-popup, .thalweg-picker, .thalweg-bubble')
                        && parts.some(({ height, bottom }) => height > 60 || bottom > box.bottom));
            }).map((popup) => popup.className + JSON.stringify(popup.getBoundingClientRect()))""";

    private Popups() {}
}
