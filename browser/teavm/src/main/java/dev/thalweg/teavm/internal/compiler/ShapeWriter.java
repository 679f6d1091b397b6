package dev.thalweg.teavm.internal.compiler;

import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.tree.internal.ClassShape;
import dev.thalweg.jvm.tree.internal.Leaf;
import dev.thalweg.jvm.tree.internal.Leaves;
import dev.thalweg.jvm.tree.internal.RecordClass;
import dev.thalweg.jvm.tree.internal.RecordField;
import dev.thalweg.jvm.tree.internal.Reflection;
import dev.thalweg.teavm.internal.page.Shapes;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.MethodReference;
import org.teavm.model.ValueType;
import org.teavm.model.Variable;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.model.emit.ValueEmitter;
import org.teavm.model.instructions.ConstructInstruction;
import org.teavm.model.instructions.InvokeInstruction;

/**
 * Describes classes with the JVM's reflection while a page is compiled. For each, it generates a class whose method
 * {@code enter} puts that description and those of its components into {@link Shapes}.
 */
final class ShapeWriter {
    private static final ValueType OBJECT = ValueType.parse(Object.class);

    private final Map<Class<?>, MethodReference> written = new HashMap<>();

    /** Returns the method {@code enter} for a class, or null if the class cannot be stored or needs no description. */
    @Nullable
    MethodReference write(Class<?> values, ClassHolderTransformerContext context) {
        if (written.containsKey(values) || JsonValue.class.isAssignableFrom(values) || !(values.isEnum()
                || Leaf.of(values) != null || RecordClass.isRecord(values) || RecordClass.isUnion(values))) {
            return written.get(values);
        }
        ClassHolder owner = new ClassHolder("dev.thalweg.teavm.shapes." + values.getName() + "$Shape");
        owner.setParent(Object.class.getName());
        MethodReference enter = new MethodReference(owner.getName(), "enter", ValueType.VOID);
        written.put(values, enter);

        ProgramEmitter code = Code.addMethod(owner, true, context, enter.getName(), ValueType.VOID);
        ValueEmitter self = code.constant(values);
        code.when(code.invoke(Shapes.class, "has", boolean.class, self).isTrue()).thenDo(code::exit);
        for (Class<?> other : describe(values, owner, code, context)) {
            MethodReference next = write(other, context);
            if (next != null) {
                code.invoke(next);
            }
        }
        code.exit();
        // The class may have changed since the last build.
        context.getIncrementalCache().setNoCache(owner.getName());
        context.submit(owner);
        return enter;
    }

    /* Returns the classes to which the description refers. */
    private static List<Class<?>> describe(Class<?> values, ClassHolder owner, ProgramEmitter code,
            ClassHolderTransformerContext context) {
        ValueEmitter self = code.constant(values);
        // Reflection would run the static initializer of an enum in the compiler.
        if (values.isEnum()) {
            code.invoke(Shapes.class, "leaf", self, code.invoke(Leaves.class, "ofEnum", Leaf.class, self));
            return List.of();
        }
        ClassShape shape;
        try {
            shape = Reflection.describe(values);
        } catch (IllegalArgumentException e) {
            code.invoke(Shapes.class, "refuse", self, code.constant(String.valueOf(e.getMessage())));
            return List.of();
        }
        List<Class<?>> others = new ArrayList<>();
        Leaf<?> leaf = shape.leaf();
        ClassShape.Fields record = shape.record();
        List<Class<?>> variants = shape.variants();
        if (leaf != null) {
            code.invoke(Shapes.class, "leaf", self,
                    code.invoke(Leaves.class, "of" + leaf.values().getSimpleName(), Leaf.class));
        } else if (record != null) {
            addAccess(owner, values, context);
            code.invoke(Shapes.class, "record", self, code.constant(shape.name()), code.constant(shape.scope()),
                    array(code, record.components().stream().map(each -> component(code, each, others)).toList()),
                    construct(code, owner.getName(), List.of(), List.of(), ValueType.parse(ClassShape.Access.class)));
        } else if (variants != null) {
            others.addAll(variants);
            code.invoke(Shapes.class, "union", self, code.constant(shape.name()), code.constant(shape.scope()),
                    array(code, variants.stream().map(code::constant).toList()));
        }
        return List.copyOf(others);
    }

    private static ValueEmitter component(ProgramEmitter code, ClassShape.Component component, List<Class<?>> others) {
        return code.invoke(Shapes.class, "component", Object.class, code.constant(component.name()),
                code.constant(component.key()), use(code, component.type(), others),
                code.constant(component.optional() ? 1 : 0), code.constant(component.identifier() ? 1 : 0),
                code.constant(component.where()));
    }

    private static ValueEmitter use(ProgramEmitter code, ClassShape.Use use, List<Class<?>> others) {
        Class<?> plain = use.plain();
        if (plain != null) {
            others.add(plain);
        }
        return code.invoke(Shapes.class, "use", Object.class,
                use.raw() == null ? code.constantNull(Class.class) : code.constant(use.raw()),
                array(code, use.arguments().stream().map(each -> use(code, each, others)).toList()),
                use.name() == null ? code.constantNull(String.class) : code.constant(use.name()),
                code.constant(use.scope()), code.constant(use.nullable() ? 1 : 0), code.constant(use.text()));
    }

    /* TeaVM does not check access, so private records work, too. */
    private static void addAccess(ClassHolder owner, Class<?> values, ClassHolderTransformerContext context) {
        owner.getInterfaces().add(ClassShape.Access.class.getName());
        Code.addMethod(owner, false, context, "<init>", ValueType.VOID).exit();
        ProgramEmitter get = Code.addMethod(owner, false, context, "get", OBJECT, ValueType.INTEGER, OBJECT);
        ProgramEmitter create = Code.addMethod(owner, false, context, "create", ValueType.arrayOf(OBJECT), OBJECT);
        ValueEmitter instance = get.var(1, OBJECT).cast(values);
        List<ValueType> types = new ArrayList<>();
        List<ValueEmitter> arguments = new ArrayList<>();
        for (RecordField field : new RecordClass<>(values).fields()) {
            Class<?> type = field.accessor().getReturnType();
            Class<?> boxed = MethodType.methodType(type).wrap().returnType();
            get.when(get.var(2, int.class).isEqualTo(get.constant(types.size()))).thenDo(() -> {
                ValueEmitter value = instance.invokeVirtual(field.accessor().getName(), type);
                (type.isPrimitive() ? get.invoke(boxed, "valueOf", boxed, value)
                        : get.invoke(Shapes.class, "unwrap", Object.class, value.cast(OBJECT))).returnValue();
            });
            ValueEmitter stored = create.var(1, Object[].class).getElement(types.size());
            ValueEmitter value = (type == Optional.class ? create.invoke(Shapes.class, "wrap", Object.class, stored)
                    : stored).cast(boxed);
            arguments.add(type.isPrimitive() ? value.invokeVirtual(type.getName() + "Value", type) : value);
            types.add(ValueType.parse(type));
        }
        get.constantNull(OBJECT).returnValue();
        construct(create, values.getName(), types, arguments, OBJECT).returnValue();
    }

    /* The emitter's own method would load the class, which is being transformed or does not exist yet. */
    private static ValueEmitter construct(ProgramEmitter code, String name, List<ValueType> types,
            List<ValueEmitter> arguments, ValueType as) {
        ValueEmitter result = code.newVar(as);
        ConstructInstruction create = new ConstructInstruction();
        create.setType(name);
        create.setReceiver(result.getVariable());
        code.addInstruction(create);
        ValueType[] signature = Stream.concat(types.stream(), Stream.of(ValueType.VOID)).toArray(ValueType[]::new);
        InvokeInstruction call = Code.call(new MethodReference(name, "<init>", signature), create,
                arguments.stream().map(ValueEmitter::getVariable).toArray(Variable[]::new));
        call.setInstance(result.getVariable());
        code.addInstruction(call);
        return result;
    }

    private static ValueEmitter array(ProgramEmitter code, List<ValueEmitter> elements) {
        ValueEmitter array = code.constructArray(Object.class, elements.size());
        for (int i = 0; i < elements.size(); i++) {
            array.setElement(i, elements.get(i));
        }
        return array;
    }
}
