package dev.thalweg.web.module;

import dev.thalweg.byzantine.Hashing;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.internal.SigningSuite;
import dev.thalweg.web.platform.BrowserSigner;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;
import org.teavm.jso.core.JSPromise;

/** The JavaScript class {@code SigningKey}. */
@JSClass(name = "SigningKey")
final class JsSigningKey {
    private final SigningSuite suite;

    JsSigningKey(SigningSuite suite) {
        this.suite = suite;
    }

    private static SigningSuite suite(BrowserSigner signer) {
        return new SigningSuite(signer, BrowserSigner.VERIFIER, Hashing.CORE);
    }

    /** Generates a key. */
    static void generate(Outcome<SigningSuite> outcome) {
        BrowserSigner.generate(Outcome.then(outcome, signer -> outcome.succeeded(suite(signer))));
    }

    /** Returns the key of an object's member {@code key}. */
    static SigningSuite in(JSObject options) {
        if (!Js.missing(Js.member(options, "key")) && Js.javaMember(options, "key") instanceof JsSigningKey key) {
            return key.suite;
        }
        throw new IllegalArgumentException("key must be a SigningKey");
    }

    @JSExport
    public static JSPromise<Object> generate() {
        Errors.install();
        return JsPromises.<SigningSuite>start(Js.undefined(), outcome -> generate(outcome), JsSigningKey::new);
    }

    @JSExport
    public static JSPromise<Object> from(JSObject pair) {
        Errors.install();
        return JsPromises.<BrowserSigner>start(Js.undefined(), outcome -> BrowserSigner.of(pair, outcome),
                signer -> new JsSigningKey(suite(signer)));
    }

    @JSExport
    @JSProperty
    public JSObject getPublicKey() {
        return Js.out(suite.author());
    }
}
