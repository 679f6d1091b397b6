package dev.thalweg.teavm.internal.compiler;

import dev.thalweg.teavm.internal.page.Appending;
import dev.thalweg.teavm.internal.page.Checks;
import java.lang.reflect.Method;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.ElementModifier;
import org.teavm.model.FieldHolder;
import org.teavm.model.Instruction;
import org.teavm.model.MethodDescriptor;
import org.teavm.model.MethodHolder;
import org.teavm.model.MethodReference;
import org.teavm.model.ValueType;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.model.emit.ValueEmitter;
import org.teavm.model.instructions.GetFieldInstruction;

/**
 * Lets a {@code StringBuilder} collect appended text in a string of JavaScript. TeaVM copies each character into an array
 * and out again, which is a third of the time of an edit. The string is moved into that array only when another method
 * needs it.
 */
final class StringBuilders implements ClassHolderTransformer {
    private static final String BASE = "java.lang.AbstractStringBuilder";
    private static final ValueType STRING = ValueType.parse(String.class);
    private static final String APPENDED = "appended";
    private static final MethodReference FLUSH = new MethodReference(BASE, "flush", ValueType.object(BASE),
            ValueType.VOID);

    @Override
    public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
        switch (type.getName()) {
            case BASE -> flushFirst(type, context);
            case "java.lang.StringBuilder" -> appendToString(type, context);
            case "java.lang.String" -> type.getMethods().forEach(method -> Code.instructions(method).forEach(each -> {
                if (each instanceof GetFieldInstruction read && read.getField().getFieldName().equals("buffer")) {
                    read.insertPrevious(Code.call(FLUSH, read, read.getInstance()));
                }
            }));
            default -> {
            }
        }
    }

    private static void flushFirst(ClassHolder base, ClassHolderTransformerContext context) {
        for (MethodHolder method : base.getMethods()) {
            if (!method.hasModifier(ElementModifier.STATIC) && !method.getName().equals("<init>")
                    && method.getProgram() != null) {
                Instruction first = Code.instructions(method).getFirst();
                first.insertPrevious(Code.call(FLUSH, first, method.getProgram().variableAt(0)));
            }
        }
        FieldHolder field = new FieldHolder(APPENDED);
        field.setType(STRING);
        base.addField(field);

        ProgramEmitter code = Code.addMethod(base, true, context, FLUSH.getName(), FLUSH.getSignature());
        ValueEmitter self = code.var(1, base);
        ValueEmitter appended = self.getField(APPENDED, STRING);
        code.when(appended.isNotNull()).thenDo(() -> {
            self.setField(APPENDED, code.constantNull(STRING));
            self.invokeSpecial(new MethodReference(BASE, "insert", ValueType.INTEGER, STRING, ValueType.object(BASE)),
                    self.getField("length", int.class), appended);
        });
        code.exit();
    }

    private static void appendToString(ClassHolder builder, ClassHolderTransformerContext context) {
        for (Method body : Appending.class.getMethods()) {
            if (body.getName().equals("text")) {
                Class<?>[] types = body.getParameterTypes();
                MethodHolder method = builder.getMethod(new MethodDescriptor("append",
                        Stream.concat(Stream.of(types), Stream.of(StringBuilder.class)).toArray(Class<?>[]::new)));
                ProgramEmitter code = ProgramEmitter.create(method, context.getHierarchy());
                // First, because the argument may be this builder.
                ValueEmitter text = code.invoke(Appending.class, "text", String.class, IntStream.range(0, types.length)
                        .mapToObj(i -> code.var(i + 1, types[i])).toArray(ValueEmitter[]::new));
                ValueEmitter self = code.var(0, ValueType.object(BASE));
                self.setField(APPENDED,
                        code.invoke(Appending.class, "append", String.class, self.getField(APPENDED, STRING), text));
                self.returnValue();
            }
        }

        // Large arrays are slow to create, and most builders never use theirs.
        ProgramEmitter create = ProgramEmitter.create(
                builder.getMethod(new MethodDescriptor("<init>", int.class, void.class)), context.getHierarchy());
        create.invoke(Checks.class, "arraySize", create.var(1, int.class));
        create.var(0, ValueType.object(BASE)).invokeSpecial(new MethodReference(BASE, "<init>", ValueType.VOID));
        create.exit();

        MethodDescriptor toString = new MethodDescriptor("toString", STRING);
        MethodHolder bridge = builder.getMethod(toString);
        if (bridge != null) {
            builder.removeMethod(bridge);
        }
        ProgramEmitter text = Code.addMethod(builder, false, context, toString.getName(), STRING);
        ValueEmitter self = text.var(0, ValueType.object(BASE));
        ValueEmitter appended = self.getField(APPENDED, STRING);
        text.when(appended.isNotNull().and(() -> self.getField("length", int.class).isEqualTo(text.constant(0))))
                .thenDo(appended::returnValue);
        self.invokeSpecial(new MethodReference(BASE, toString)).returnValue();
    }
}
