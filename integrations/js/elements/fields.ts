// Finds the fields that the forms of a page have bound. It loads no code of forms.

import { displaysOf } from "../stores/shown.js";
import type { Container } from "../thalweg.js";

/** Returns the controls of each binding of a field. Its name is its path without the indexes of rows, and empty for a text that is a part. */
export function controlsOf(container: Container, part: string, name: string): (readonly Element[])[] {
    const wanted = name ? `${part}.${name}` : part;
    return [...(displaysOf(container).forms?.fields ?? [])]
        .filter(
            (field) =>
                (name ? name.endsWith(field.name) : field.string) &&
                field.paths().some((path) => path.replaceAll(/\.\d+(?=\.)/g, "") === wanted),
        )
        .map(({ controls }) => controls);
}
