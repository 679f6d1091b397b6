package dev.thalweg.web.module.internal.local;

import dev.thalweg.byzantine.Hashing;
import dev.thalweg.byzantine.Signer;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.internal.SigningSuite;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsPromises;
import dev.thalweg.web.platform.internal.BrowserSigner;
import java.util.function.Consumer;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;
import org.teavm.jso.core.JSPromise;

/** The JavaScript class {@code SigningKey}. */
@JSClass(name = "SigningKey")
public final class JsSigningKey {
    private final SigningSuite suite;
    /* Generates another key with the same algorithms. */
    private final Consumer<Outcome<Signer>> generator;

    JsSigningKey(SigningSuite suite, Consumer<Outcome<Signer>> generator) {
        this.suite = suite;
        this.generator = generator;
    }

    private static JsSigningKey of(Signer signer) {
        return new JsSigningKey(new SigningSuite(signer, BrowserSigner.VERIFIER, Hashing.CORE),
                JsSigningKey::newSigner);
    }

    private static void newSigner(Outcome<Signer> outcome) {
        BrowserSigner.generate(Outcome.then(outcome, outcome::succeeded));
    }

    /**
     * Generates the key for one opening of a document, which writes for the option {@code key} if there is one. That key
     * itself may have signed entries that the store lacks, so that its next one would be an equivocation.
     */
    static void forOpening(String document, JSObject options, Outcome<SigningSuite> outcome) {
        if (Js.missing(Js.member(options, "key"))) {
            newSigner(Outcome.then(outcome, signer -> outcome.succeeded(of(signer).suite)));
        } else {
            JsSigningKey kept = option(options);
            kept.generator.accept(Outcome.then(outcome, signer -> kept.suite.delegate(signer, document, outcome)));
        }
    }

    /** Returns the key of an object's member {@code key}. */
    static SigningSuite in(JSObject options) {
        return option(options).suite;
    }

    private static JsSigningKey option(JSObject options) {
        if (!Js.missing(Js.member(options, "key")) && Js.javaMember(options, "key") instanceof JsSigningKey key) {
            return key;
        }
        throw new IllegalArgumentException("key must be a SigningKey");
    }

    @JSExport
    public static JSPromise<Object> generate() {
        Errors.install();
        return JsPromises.<Signer>start(Js.undefined(), JsSigningKey::newSigner, JsSigningKey::of);
    }

    @JSExport
    public static JSPromise<Object> from(JSObject pair) {
        Errors.install();
        return JsPromises.<BrowserSigner>start(Js.undefined(), outcome -> BrowserSigner.of(pair, outcome),
                JsSigningKey::of);
    }

    @JSExport
    @JSProperty
    public JSObject getPublicKey() {
        return Js.out(suite.author());
    }
}
