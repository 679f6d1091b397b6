// Reads the metadata of classes in the form written by ClassRows: constructors, each followed by its virtual methods if
// it has any.
function $$classes(parent, interfaces, rows, modifiers = 0) {
  let type;
  for (let row of rows) {
    if (typeof row === "function") {
      let meta = row[$rt_meta] = $rt_newClassMetadata();
      meta.parent = parent || null;
      meta.superinterfaces = interfaces;
      meta.modifiers = modifiers;
      type = row;
      $rt_allClasses.push(type);
      type.prototype = parent ? Object.create(parent.prototype) : {};
      type.prototype.constructor = type;
    } else {
      Object.assign(type.prototype, row);
    }
  }
}
// A full collection frees the hidden classes that have no object, such as those of iterators, and V8 then discards all code
// that it has optimized for them. One empty object of each class prevents that. Creating them would delay the start of
// every page, so $rt_str calls this later. The count is undefined until here, so the string constants are not counted.
var $$stringsUntilShapes = 5_000;
function $$keepShapes() {
  for (let type of $rt_allClasses) {
    type[$rt_meta].sample = new type();
  }
}
function $$names(rows) {
  for (let i = 0; i < rows.length; i += 3) {
    let meta = rows[i][$rt_meta], at = rows[i + 2];
    meta.name = (at < 0 ? "" : $rt_packageData[at]) + rows[i + 1];
    meta.binaryName = "L" + meta.name + ";";
  }
}
function $$initializers(rows) {
  for (let i = 0; i < rows.length; i += 2) {
    let meta = rows[i][$rt_meta], initialize = rows[i + 1];
    meta.clinit = () => {
      meta.clinit = () => {};
      initialize();
    };
  }
}
// The class that replaces those with one virtual method; see Lambdas.
function $$Lambda(code, count, first, second, third, fourth) {
  this.$$code = code;
  this.$$count = count;
  this.$$first = first;
  this.$$second = second;
  this.$$third = third;
  this.$$fourth = fourth;
}
function $$lambda(code, first, second, third, fourth) {
  return new $$Lambda(code, arguments.length - 1, first, second, third, fourth);
}
// Spreading an array of the captured values would be slow.
$rt_metadata([$$Lambda, 0, jl_Object, [], 0, 0, 0, ["$$invoke", function(a, b, c, d) {
  switch (this.$$count) {
    case 0: return this.$$code(a, b, c, d);
    case 1: return this.$$code(this.$$first, a, b, c, d);
    case 2: return this.$$code(this.$$first, this.$$second, a, b, c, d);
    case 3: return this.$$code(this.$$first, this.$$second, this.$$third, a, b, c, d);
    default: return this.$$code(this.$$first, this.$$second, this.$$third, this.$$fourth, a, b, c, d);
  }
}]]);
// Constructors do not set the only field that all objects have.
jl_Object.prototype.$id$ = 0;
// Compiled code compares objects by identity, so it fails silently behind a proxy that wraps the members of its target.
// Vue does not wrap objects with "__v_skip", and Pinia does not merge those with a tag. Behind other such proxies, the probe
// is another object.
const $$probeKey = Symbol.for("thalweg.probe"), $$probe = {};
Object.assign(jl_Object.prototype, { __v_skip: true, [Symbol.toStringTag]: "Thalweg", [$$probeKey]: $$probe });
// Returns the index of a text in a list of the program's string constants, or -1.
function $$index(text, ...strings) {
  return strings.findIndex(string => $rt_s(string).$nativeString === text.$nativeString);
}
// Concatenates the texts of several values. A number has its JavaScript text, which is equal to Java's for int and
// long. Unlike `join`, the operator copies nothing for a text that is never read, such as that for a possible error.
// Other objects are mostly boxed values. Concatenations replaces $$toString.
function $$text(...parts) {
  let text = "";
  for (let part of parts) {
    text += part instanceof jl_String ? part.$nativeString : part instanceof jl_Object ? $$toString(part).$nativeString : part;
  }
  return $rt_str(text);
}
