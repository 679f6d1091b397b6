package dev.thalweg.web.module.internal.local;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.sync.SyncSession;
import dev.thalweg.sync.internal.Link;
import dev.thalweg.sync.internal.PeerChannel;
import dev.thalweg.sync.internal.PeerLink;
import dev.thalweg.sync.internal.PeerTopology;
import dev.thalweg.sync.internal.Replica;
import dev.thalweg.sync.internal.peers.PeerSession;
import dev.thalweg.web.module.internal.JsTokens;
import dev.thalweg.web.module.internal.ServiceOptions;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsPromises;
import dev.thalweg.web.platform.BrowserPlatform;
import dev.thalweg.web.platform.internal.BrowserSockets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSPromise;
import org.teavm.jso.typedarrays.Int8Array;

/** Opens documents that are synchronized between peers. {@code local-peers.d.ts} documents the interfaces. */
@JSClass(name = "Peers")
public final class JsPeers {
    private JsPeers() {}

    /** See {@link PeerChannel}. */
    interface Channel extends JSObject {
        void send(Int8Array message);

        int buffered();

        /* Calls of a method named signal are lost when the program is minified. */
        void handleSignal(String data);

        void close();
    }

    /** See {@link PeerChannel.Factory}. */
    interface Channels extends JSObject {
        @Nullable
        Channel open(boolean calls, Text signal, Flag usable, Message received, Task closed);
    }

    @JSFunctor
    interface Text extends JSObject {
        void accept(String text);
    }

    @JSFunctor
    interface Flag extends JSObject {
        void accept(boolean flag);
    }

    @JSFunctor
    interface Message extends JSObject {
        void accept(Int8Array bytes);
    }

    @JSFunctor
    interface Task extends JSObject {
        void run();
    }

    @JSFunctor
    interface Getter extends JSObject {
        JSObject get();
    }

    /** Opens a document: see {@link LocalOpening#open}. The result also has the function {@code network}. */
    @JSExport
    public static JSPromise<Object> open(JSObject kind, JSObject name, JSObject options, JSObject openFile,
            Channels channels) {
        Errors.install();
        List<PeerLink> links = new ArrayList<>();
        return JsPromises.<LocalOpening.Opened>start(options, outcome -> {
            DocumentUrl url = DocumentUrl.of(Js.text(name, "name"), ServiceOptions.endpoint(options));
            TokenProvider.Request document = new TokenProvider.Request(url.endpoint().tenant(), url.documentId(),
                    false);
            TokenProvider tokens = JsTokens.ofLocalFirst(options, document);
            PeerLink.Settings settings = settings(url, tokens, document, options, channels);
            new LocalOpening(url, new Link.Transport() {
                @Override
                public <C> Link link(Replica<C> replica, EphemeralStore presence, SyncSession.Listener<C> listener) {
                    PeerLink link = new PeerSession<>(settings, replica, presence, listener);
                    links.add(link);
                    return link;
                }
            }, tokens, options, openFile, outcome).open(Js.text(kind, "kind"));
        }, opened -> {
            defineNetwork(opened.members(), () -> Js.out(links.get(0).describe()));
            return opened.members();
        }, late -> late.session().end());
    }

    @JSBody(params = {"members", "network"}, script = "members.network = network;")
    private static native void defineNetwork(JSObject members, Getter network);

    private static PeerLink.Settings settings(DocumentUrl url, TokenProvider tokens, TokenProvider.Request document,
            JSObject options, Channels channels) {
        String topology = Js.optionalText(Js.member(options, "topology"), "topology");
        return new PeerLink.Settings(BrowserPlatform.create(BrowserSockets.required(Js.member(options, "webSocket"))),
                url.endpoint().ordererUrl(), tokens, document, (calls, listener) -> open(channels, calls, listener),
                topology == null ? null : PeerTopology.read(topology));
    }

    private static @Nullable PeerChannel open(Channels channels, boolean calls, PeerChannel.Listener listener) {
        Channel channel = channels.open(calls, data -> listener.signal(data), usable -> listener.usable(usable),
                bytes -> listener.received(bytes.copyToJavaArray()), () -> listener.closed());
        return channel == null ? null : new PeerChannel() {
            @Override
            public void send(byte[] message) {
                channel.send(Int8Array.copyFromJavaArray(message));
            }

            @Override
            public int buffered() {
                return channel.buffered();
            }

            @Override
            public void signal(String data) {
                channel.handleSignal(data);
            }

            @Override
            public void close() {
                channel.close();
            }
        };
    }
}
