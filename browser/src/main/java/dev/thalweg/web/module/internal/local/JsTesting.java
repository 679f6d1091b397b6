package dev.thalweg.web.module.internal.local;

import dev.thalweg.byzantine.testing.InsecureSigning;
import dev.thalweg.sync.internal.SigningSuite;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.platform.BrowserIds;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The functions of {@code thalweg/testing}. {@code thalweg/local} does not export them. */
@JSClass(name = "Testing")
public final class JsTesting {
    private JsTesting() {}

    @JSExport
    public static Object insecureTestKey(JSObject name) {
        Errors.install();
        return new JsSigningKey(new SigningSuite(InsecureSigning.signer(Js.text(name, "name")),
                InsecureSigning.VERIFIER, InsecureSigning.HASHING),
                outcome -> outcome.succeeded(InsecureSigning.signer(new BrowserIds().uuid())));
    }
}
