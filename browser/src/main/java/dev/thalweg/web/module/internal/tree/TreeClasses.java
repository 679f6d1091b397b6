package dev.thalweg.web.module.internal.tree;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.internal.TreeKernel;
import dev.thalweg.web.module.internal.FormWrites;
import dev.thalweg.web.module.internal.js.Js;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSBoolean;
import org.teavm.jso.core.JSNumber;

/**
 * Creates the JavaScript classes of node types, and their instances. An object has an accessor for each field, an array
 * is a proxy, and a map has methods. All of them call their {@link TreeItem}.
 */
final class TreeClasses {
    private static final JSObject ITEM = symbol();
    private static final JSObject OBJECT = nodePrototype(
            (self, event, listener, c, d) -> self(self).on(event, listener), self -> place(self(self)),
            (self, next) -> creates(self(self).node(), next));

    static {
        FormWrites.define(OBJECT, (self, marked) -> {
            TreeNode node = self(self).node();
            return FormWrites.mark(node == null ? null : node.tree(), marked);
        });
    }

    private static final JSObject ARRAY = arrayPrototype();
    private static final JSObject MAP = mapPrototype();
    private static final JSObject TRAPS = traps(self -> self(self).size(), (self, index) -> self(self).get(index),
            self -> {
                throw new IllegalArgumentException("an array node is edited with its methods, such as insertAt");
            });
    /* The item whose object is being constructed. It passes by the constructors of the program's classes. */
    private static @Nullable TreeItem constructing;

    private TreeClasses() {}

    @JSFunctor
    private interface Method extends JSObject {
        JSObject call(JSObject self, JSObject a, JSObject b, JSObject c, JSObject d);
    }

    @JSFunctor
    private interface Edit extends JSObject {
        void call(JSObject self, JSObject a, JSObject b, JSObject c, JSObject d);
    }

    @JSFunctor
    private interface Getter extends JSObject {
        JSObject get(JSObject self);
    }

    @JSFunctor
    private interface Setter extends JSObject {
        void set(JSObject self, JSObject value);
    }

    @JSFunctor
    private interface Size extends JSObject {
        int of(JSObject self);
    }

    @JSFunctor
    private interface Element extends JSObject {
        JSObject at(JSObject self, int index);
    }

    /** Returns a new class. {@code info} has its fields or its allowed types. */
    static JSObject create(TreeNode.Kind kind, String identifier, JSObject info) {
        return nodeClass(kind == TreeNode.Kind.ARRAY ? ARRAY : kind == TreeNode.Kind.MAP ? MAP : OBJECT,
                kind == TreeNode.Kind.ARRAY ? "array" : kind == TreeNode.Kind.MAP ? "map" : "object", identifier, info,
                (self, content, b, c, d) -> construct(self, content));
    }

    /** Returns the kind of nodes that a class has, or null if it is not one of {@link #create} or derived from one. */
    static TreeNode.@Nullable Kind kind(JSObject schema) {
        return inherits(schema, ARRAY) ? TreeNode.Kind.ARRAY
                : inherits(schema, MAP) ? TreeNode.Kind.MAP : inherits(schema, OBJECT) ? TreeNode.Kind.OBJECT : null;
    }

    /** Returns the item behind a value, or null if that is not a node. */
    static @Nullable TreeItem item(JSObject value) {
        return (TreeItem) linked(value, ITEM);
    }

    /** Returns the item behind an argument. */
    static TreeItem item(JSObject value, String what) {
        TreeItem item = item(value);
        if (item == null) {
            throw new IllegalArgumentException(what + " must be a node of a tree, was " + Js.shown(value));
        }
        return item;
    }

    /** Constructs the object of an item. */
    static JSObject instantiate(TreeItem item) {
        constructing = item;
        try {
            return newInstance(item.type.schema);
        } finally {
            constructing = null;
        }
    }

    /** Returns the property descriptors for the fields of an object. */
    static JSObject accessors(TreeType type) {
        JSObject accessors = Js.object();
        for (TreeType.Field field : type.fields().values()) {
            Js.define(accessors, field.property(), accessor(self -> self(self).get(field, field.key()),
                    (self, value) -> self(self).set(field, field.key(), value)));
        }
        return accessors;
    }

    private static JSObject construct(JSObject self, JSObject content) {
        TreeType type = TreeType.read(classOf(self), "the class");
        TreeItem item = constructing;
        if (item != null && item.type == type) {
            constructing = null;
        } else {
            TreeItem created = new TreeItem(type);
            TreeInput.with(input -> input.fill(created, content));
            item = created;
        }
        JSObject object = type.kind == TreeNode.Kind.ARRAY ? proxy(self, TRAPS) : self;
        link(object, ITEM, item);
        if (type.kind == TreeNode.Kind.OBJECT) {
            defineAll(object, type.accessors());
        }
        item.setObject(object);
        return object;
    }

    private static TreeItem self(JSObject self) {
        return item(self, "this");
    }

    /* What thalweg/forms needs to know of a node. It cannot import the class Tree. */
    private static JSObject place(TreeItem item) {
        TreeNode node = item.node();
        TreeItem parent = item.parent();
        JSObject place = Js.object();
        Js.define(place, "parent", parent == null ? Js.undefined() : parent.object());
        Js.define(place, "key", Js.out(item.key()));
        Js.define(place, "tree", Js.out(node == null ? null : node.tree().id()));
        return place;
    }

    /* For forms; see TreeKernel.createNext. */
    private static void creates(@Nullable TreeNode node, JSObject next) {
        if (node != null && ChannelDriver.positional(node.tree()) instanceof TreeKernel kernel) {
            kernel.createNext(!Js.absent(next));
        }
    }

    private static JSObject arrayPrototype() {
        JSObject array = readingArray(OBJECT, self -> self(self).elements());
        variadic(array, "insertAt", 1, (self, values, at, c, d) -> self(self).insert(index(at), values));
        variadic(array, "insertAtStart", 0, (self, values, b, c, d) -> self(self).insert(0, values));
        for (String name : new String[] {"insertAtEnd", "push"}) {
            variadic(array, name, 0, (self, values, b, c, d) -> self(self).insert(self(self).size(), values));
        }
        edit(array, "removeAt", (self, at, b, c, d) -> self(self).remove(index(at), index(at) + 1));
        edit(array, "removeRange", (self, start, end, c, d) -> self(self).remove(Js.absent(start) ? 0 : index(start),
                Js.absent(end) || Js.number(end, "end") > self(self).size() ? self(self).size() : index(end)));
        edit(array, "moveToStart", (self, at, from, c, d) -> move(self, 0, index(at), index(at) + 1, from));
        edit(array, "moveToEnd",
                (self, at, from, c, d) -> move(self, self(self).size(), index(at), index(at) + 1, from));
        edit(array, "moveToIndex", (self, gap, at, from, d) -> move(self, index(gap), index(at), index(at) + 1, from));
        edit(array, "moveRangeToStart", (self, start, end, from, d) -> move(self, 0, index(start), index(end), from));
        edit(array, "moveRangeToEnd",
                (self, start, end, from, d) -> move(self, self(self).size(), index(start), index(end), from));
        edit(array, "moveRangeToIndex",
                (self, gap, start, end, from) -> move(self, index(gap), index(start), index(end), from));
        return array;
    }

    private static int index(JSObject index) {
        return Js.integer(index, "an index");
    }

    private static void move(JSObject self, int gap, int start, int end, JSObject from) {
        TreeItem source = Js.missing(from) ? self(self) : item(from, "source");
        if (source.type.kind != TreeNode.Kind.ARRAY) {
            throw new IllegalArgumentException("source must be an array node, was " + source.type.name);
        }
        self(self).move(gap, source, start, end);
    }

    private static JSObject mapPrototype() {
        JSObject map = readingMap(OBJECT, self -> JSNumber.valueOf(self(self).size()),
                self -> Js.out(self(self).keys()));
        method(map, "get", (self, key, b, c, d) -> entry(self, key));
        method(map, "has", (self, key, b, c, d) -> JSBoolean.valueOf(!Js.absent(entry(self, key))));
        method(map, "set", (self, key, value, c, d) -> {
            self(self).set(self(self).type.children(), Js.text(key, "key"), value);
            return self;
        });
        edit(map, "delete", (self, key, b, c, d) -> self(self).set(self(self).type.children(), Js.text(key, "key"),
                Js.undefined()));
        return map;
    }

    private static JSObject entry(JSObject self, JSObject key) {
        TreeItem map = self(self);
        return map.get(map.type.children(), Js.text(key, "key"));
    }

    @JSBody(script = "return Symbol('thalweg');")
    private static native JSObject symbol();

    /* A deep proxy throws, because it must not wrap a constant member. The descriptor has the item itself. */
    @JSBody(params = {"value", "symbol"}, script = """
            try {
              return value && value[symbol] || null;
            } catch (e) {
              var member = Object.getOwnPropertyDescriptor(value, symbol);
              if (!member) throw e;
              return member.value;
            }""")
    private static native @Nullable Object linked(JSObject value, JSObject symbol);

    @JSBody(params = {"object", "symbol", "item"}, script = "Object.defineProperty(object, symbol, { value: item });")
    private static native void link(JSObject object, JSObject symbol, Object item);

    @JSBody(params = {"object", "descriptors"}, script = "Object.defineProperties(object, descriptors);")
    private static native void defineAll(JSObject object, JSObject descriptors);

    @JSBody(params = {"read",
        "write"}, script = """
            return { enumerable: true, get: function() { return read(this); }, set: function(v) { write(this, v); } };""")
    private static native JSObject accessor(Getter read, Setter write);

    @JSBody(params = {"parent", "kind", "identifier", "info", "construct"}, script = """
            var schema = function(content) { return construct(this, content); };
            Object.setPrototypeOf(schema.prototype, parent);
            Object.defineProperty(schema, 'name', { value: identifier });
            return Object.assign(schema, { kind: kind, identifier: identifier, info: info });""")
    private static native JSObject nodeClass(JSObject parent, String kind, String identifier, JSObject info,
            Method construct);

    @JSBody(params = {"schema",
        "parent"}, script = "return typeof schema === 'function' && parent.isPrototypeOf(schema.prototype);")
    private static native boolean inherits(JSObject schema, JSObject parent);

    @JSBody(params = "self", script = "return self && self.constructor;")
    private static native JSObject classOf(JSObject self);

    @JSBody(params = "schema", script = "return new schema({});")
    private static native JSObject newInstance(JSObject schema);

    @JSBody(params = {"self",
        "traps"}, script = "return new Proxy(Object.setPrototypeOf([], Object.getPrototypeOf(self)), traps);")
    private static native JSObject proxy(JSObject self, JSObject traps);

    /*
     * Libraries for reactive state must leave nodes as they are. Vue does not wrap an object with __v_skip. Pinia merges a
     * patch into the previous value, which would edit that node, unless it has toJSON. MobX replaces an array by a copy unless
     * it seems to be one of its own objects.
     */
    @JSBody(params = {"on", "place", "creates"}, script = """
            var prototype = Object.create(Object.prototype, {
              __v_skip: { value: true, writable: true },
              isMobXAtom: { get: function() { return Array.isArray(this); } },
              toJSON: { writable: true, value: function() { return Object.assign(Array.isArray(this) ? [] : {}, this); } }
            });
            prototype[Symbol['for']('thalweg.place')] = function() { return place(this); };
            prototype[Symbol['for']('thalweg.on')] = function(event, listener) { return on(this, event, listener); };
            prototype[Symbol['for']('thalweg.creates')] = function(next) { creates(this, next); };
            return prototype;""")
    private static native JSObject nodePrototype(Method on, Getter place, Setter creates);

    @JSBody(params = {"prototype", "name", "body"}, script = """
            Object.defineProperty(prototype, name, { writable: true,
              value: function(a, b, c, d) { return body(this, a, b, c, d); } });""")
    private static native void method(JSObject prototype, String name, Method body);

    @JSBody(params = {"prototype", "name", "body"}, script = """
            Object.defineProperty(prototype, name, { writable: true,
              value: function(a, b, c, d) { body(this, a, b, c, d); } });""")
    private static native void edit(JSObject prototype, String name, Edit body);

    /* The body receives an array of the arguments after the first `skipped`, and the first argument. */
    @JSBody(params = {"prototype", "name", "skipped", "body"}, script = """
            Object.defineProperty(prototype, name, { writable: true,
              value: function(first) { body(this, Array.prototype.slice.call(arguments, skipped), first); } });""")
    private static native void variadic(JSObject prototype, String name, int skipped, Edit body);

    /* Methods that visit all elements work on a copy, which is faster than a trap for each. */
    @JSBody(params = {"parent", "elements"}, script = """
            var prototype = Object.create(parent);
            var copied = 'concat entries filter flat flatMap forEach join keys map reduce reduceRight toLocaleString '
              + 'toReversed toSorted toSpliced toString values with';
            var direct = 'at every find findIndex findLast findLastIndex includes indexOf lastIndexOf some';
            copied.split(' ').concat(Symbol.iterator).forEach(function(name) {
              Object.defineProperty(prototype, name, { writable: true,
                value: function() { return Array.prototype[name].apply(elements(this), arguments); } });
            });
            direct.split(' ').forEach(function(name) {
              Object.defineProperty(prototype, name, { writable: true, value: Array.prototype[name] });
            });
            return Object.defineProperty(prototype, 'slice', { writable: true, value: function(start, end) {
              return elements(this).slice(start, end);
            } });""")
    private static native JSObject readingArray(JSObject parent, Getter elements);

    @JSBody(params = {"parent", "size", "keys"}, script = """
            var prototype = Object.create(parent, { size: { get: function() { return size(this); } } });
            var entries = function(map) { return keys(map).map(function(key) { return [key, map.get(key)]; }); };
            var methods = {
              keys: function() { return keys(this).values(); },
              values: function() { return new Map(entries(this)).values(); },
              entries: function() { return entries(this).values(); },
              forEach: function(visit, receiver) {
                entries(this).forEach(function(entry) { visit.call(receiver, entry[1], entry[0], this); }, this);
              },
              toJSON: function() { return Object.fromEntries(entries(this)); }
            };
            methods[Symbol.iterator] = methods.entries;
            Reflect.ownKeys(methods).forEach(function(name) {
              Object.defineProperty(prototype, name, { writable: true, value: methods[name] });
            });
            return prototype;""")
    private static native JSObject readingMap(JSObject parent, Getter size, Getter keys);

    @JSBody(params = {"size", "element", "refuse"}, script = """
            var index = function(key) {
              return typeof key === 'string' && key.charCodeAt(0) < 58 && String(key | 0) === key ? key | 0 : -1;
            };
            var owns = function(key) { return key === 'length' || index(key) >= 0; };
            return {
              get: function(target, key, receiver) {
                var at = index(key);
                return at >= 0 ? element(target, at) : key === 'length' ? size(target) : Reflect.get(target, key, receiver);
              },
              has: function(target, key) { return index(key) >= 0 ? index(key) < size(target) : key in target; },
              set: function(target, key, value, receiver) {
                return owns(key) ? refuse(target) : Reflect.set(target, key, value, receiver);
              },
              deleteProperty: function(target, key) { return owns(key) ? refuse(target) : delete target[key]; },
              ownKeys: function(target) {
                return Array.from({ length: size(target) }, function(_, at) { return String(at); })
                  .concat(Reflect.ownKeys(target));
              },
              getOwnPropertyDescriptor: function(target, key) {
                var at = index(key);
                return at >= 0 && at < size(target) ? { value: element(target, at), enumerable: true, configurable: true }
                  : key === 'length' ? { value: size(target), writable: true } : Reflect.getOwnPropertyDescriptor(target, key);
              }
            };""")
    private static native JSObject traps(Size size, Element element, Getter refuse);
}
