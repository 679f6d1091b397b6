package dev.thalweg.teavm.internal.compiler;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.teavm.backend.javascript.rendering.RenderingManager;
import org.teavm.vm.BuildTarget;
import org.teavm.vm.spi.RendererListener;

/** Writes the script that starts a page next to its JavaScript. */
final class Loader implements RendererListener {
    @Override
    public void begin(RenderingManager context, BuildTarget target) {
        try (InputStream in = Objects.requireNonNull(Loader.class.getResourceAsStream("loader.ts"));
                OutputStream out = target.createResource("thalweg-page.js")) {
            in.transferTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void complete() {}
}
