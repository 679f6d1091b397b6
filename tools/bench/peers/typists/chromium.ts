import { existsSync } from "node:fs";
import { type Browser, chromium } from "playwright-core";

/** Starts the system's Chromium without a window. */
export const launch = (): Promise<Browser> =>
    chromium.launch({
        executablePath: ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"]
            .map((name) => `/usr/bin/${name}`)
            .find((file) => existsSync(file)),
    });
