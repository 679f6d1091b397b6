package dev.thalweg.teavm.internal.jvm.internal.platform;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.driver.internal.InsecureTokens;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.internal.client.ClientSettings;
import dev.thalweg.jvm.internal.platform.ClientThread;
import dev.thalweg.jvm.internal.platform.Device;
import dev.thalweg.jvm.internal.platform.Loop;
import dev.thalweg.jvm.internal.platform.Network;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Ids;
import dev.thalweg.teavm.internal.page.ConsoleLog;
import dev.thalweg.teavm.internal.page.JdkMethods;
import dev.thalweg.teavm.internal.page.NamedTypes;
import dev.thalweg.teavm.internal.page.PageLoop;
import dev.thalweg.teavm.internal.page.PageNetwork;
import dev.thalweg.teavm.internal.page.work.PageDevice;
import dev.thalweg.web.platform.BrowserIds;
import dev.thalweg.web.platform.internal.BrowserHttp;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a client needs from a page. The class that this replaces describes the methods. */
public final class Host {
    private Host() {}

    public static Loop loop(String name) {
        return new PageLoop();
    }

    public static Network network(Loop loop) {
        return new PageNetwork(loop);
    }

    public static Http http() {
        return new BrowserHttp();
    }

    public static Ids ids() {
        return new BrowserIds();
    }

    public static Device device(ClientThread thread, ClientSettings settings) {
        return new PageDevice(settings);
    }

    public static JsonObject claimsOfRandomUser() {
        return JsonObject.of(InsecureTokens.RANDOM_ID, JsonValue.of(true));
    }

    public static System.Logger log(String name) {
        return new ConsoleLog(name);
    }

    public static long cacheBytes() {
        return 0;
    }

    public static boolean isPlain(@Nullable Object value) {
        return false;
    }

    public static boolean isLatinGreekOrCyrillic(int codePoint) {
        return JdkMethods.matches("[\\p{sc=Latin}\\p{sc=Greek}\\p{sc=Cyrillic}]", codePoint);
    }

    public static List<ChannelType<?>> types() {
        return NamedTypes.all();
    }
}
