package dev.thalweg.teavm.internal.compiler;

import dev.thalweg.jvm.ThalwegClient;
import java.lang.invoke.MethodType;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.teavm.dependency.AbstractDependencyListener;
import org.teavm.dependency.DependencyAgent;
import org.teavm.dependency.MethodDependency;
import org.teavm.model.CallLocation;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.MethodHolder;
import org.teavm.model.MethodReference;
import org.teavm.model.ValueType;
import org.teavm.model.emit.ProgramEmitter;

/**
 * Fails the build of a page that calls what only the JVM has, with one sentence that names the call. It removes the bodies
 * of these methods, because TeaVM would otherwise list each class of the JDK that they miss.
 */
public final class JvmOnly extends AbstractDependencyListener implements ClassHolderTransformer {
    private static final String THREADS = "threads";

    /** Packages and classes below {@code dev.thalweg}, and what each needs. */
    private static final Map<String, String> NEEDS = Map.ofEntries(
            Map.entry("jvm.Migration", THREADS),
            Map.entry("jvm.MigrationProgress", THREADS),
            Map.entry("jvm.Projection", THREADS),
            Map.entry("jvm.ReplicaNode", "files and TCP sockets"),
            Map.entry("jvm.RunningProjection", THREADS),
            Map.entry("jvm.TypeScriptSchema", "reflection and files"),
            Map.entry("jvm.comments.InternalThreads", THREADS),
            Map.entry("jvm.comments.ReviewEvents", THREADS),
            Map.entry("jvm.events.WebhookVerifier", "the JDK's cryptography"),
            Map.entry("jvm.journal", "files and threads"),
            Map.entry("jvm.messenger", "TCP sockets"),
            Map.entry("jvm.signing", "the JDK's cryptography"),
            Map.entry("embedded", "a server socket"),
            Map.entry("server", "a server socket"));

    private static final MethodReference ON_VIRTUAL_THREAD = new MethodReference(ThalwegClient.class, "at",
            Function.class, boolean.class, ThalwegClient.class);

    /** Returns what a method needs, or null if a page can call it. A parameter counts like the method's class. */
    public static @Nullable String needs(MethodReference method) {
        if (!method.getClassName().startsWith("dev.thalweg.")) {
            return null;
        }
        String need = method.equals(ON_VIRTUAL_THREAD) ? THREADS : needs(method.getClassName());
        for (ValueType parameter : method.getParameterTypes()) {
            need = need == null && parameter instanceof ValueType.Object type ? needs(type.getClassName()) : need;
        }
        return need;
    }

    private static @Nullable String needs(String className) {
        String name = className.replace('$', '.') + ".";
        return NEEDS.entrySet().stream().filter(entry -> name.startsWith("dev.thalweg." + entry.getKey() + "."))
                .map(Map.Entry::getValue).findFirst().orElse(null);
    }

    @Override
    public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
        for (MethodHolder method : type.getMethods()) {
            if (needs(method.getReference()) != null && method.getProgram() != null) {
                ProgramEmitter.create(method, context.getHierarchy()).construct(UnsupportedOperationException.class)
                        .raise();
            }
        }
    }

    @Override
    public void methodReached(DependencyAgent agent, MethodDependency reached) {
        MethodReference method = reached.getReference();
        String need = needs(method);
        if (need != null && !method.getName().equals("<clinit>")) {
            agent.getDiagnostics().error(new CallLocation(method), name(method) + " needs " + need
                    + ", so a page cannot call it. Move this call to the backend.");
        }
    }

    private static String name(MethodReference method) {
        String type = simple(method.getClassName());
        return (method.getName().equals("<init>") ? "new " + type : type + "." + method.getName())
                + Stream.of(method.getParameterTypes()).map(JvmOnly::name).collect(Collectors.joining(", ", "(", ")"));
    }

    private static String name(ValueType type) {
        return switch (type) {
            case ValueType.Object named -> simple(named.getClassName());
            case ValueType.Array array -> name(array.getItemType()) + "[]";
            default -> MethodType.fromMethodDescriptorString("()" + type, null).returnType().getName();
        };
    }

    private static String simple(String className) {
        return className.substring(className.lastIndexOf('.') + 1).replace('$', '.');
    }
}
