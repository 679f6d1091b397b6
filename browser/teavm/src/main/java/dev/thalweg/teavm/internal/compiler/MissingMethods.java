package dev.thalweg.teavm.internal.compiler;

import dev.thalweg.teavm.internal.page.JdkMethods;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.MethodReference;
import org.teavm.model.ValueType;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.model.emit.ValueEmitter;

/** Adds the methods of the JDK that the client calls, and that TeaVM 0.16 lacks. {@link JdkMethods} has their bodies. */
final class MissingMethods implements ClassHolderTransformer {
    private static final Map<String, Set<String>> NAMES = Map.of(
            System.Logger.class.getName(), Set.of("log"),
            Duration.class.getName(), Set.of("toSeconds", "toNanosPart"),
            Stream.class.getName(), Set.of("ofNullable"),
            Character.class.getName(), Set.of("isIdeographic"));

    @Override
    public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
        Set<String> names = NAMES.get(type.getName());
        if (names != null) {
            Stream.of(JdkMethods.class.getMethods()).filter(body -> names.contains(body.getName()))
                    .sorted(Comparator.comparing(Method::getName)).forEach(body -> add(type, body, context));
        }
    }

    /* The body of an instance method has the instance as its first parameter. */
    private static void add(ClassHolder type, Method body, ClassHolderTransformerContext context) {
        Class<?>[] parameters = body.getParameterTypes();
        boolean isStatic = !parameters[0].getName().equals(type.getName());
        ValueType[] signature = Stream.concat(Stream.of(parameters), Stream.of(body.getReturnType()))
                .map(ValueType::parse).toArray(ValueType[]::new);
        ProgramEmitter code = Code.addMethod(type, isStatic, context, body.getName(),
                Arrays.copyOfRange(signature, isStatic ? 0 : 1, signature.length));
        ValueEmitter result = code.invoke(new MethodReference(JdkMethods.class.getName(), body.getName(), signature),
                IntStream.range(0, parameters.length).mapToObj(i -> code.var(isStatic ? i + 1 : i, parameters[i]))
                        .toArray(ValueEmitter[]::new));
        if (body.getReturnType() == void.class) {
            code.exit();
        } else {
            result.returnValue();
        }
    }
}
