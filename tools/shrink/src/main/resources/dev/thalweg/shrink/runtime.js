// Each entry replaces the function of TeaVM's runtime or its java.lang with the same name, if the program has it.
const $$instead = {
  // Every browser that can run the program has it.
  $rt_imul: Math.imul,
  // TeaVM's function creates three arrays in each call of an exported method.
  $rt_callWithReceiver: method => function(...values) {
    if ((this?.[$$probeKey] ?? $$probe) !== $$probe) {
      throw Object.assign(new TypeError("an object of Thalweg cannot be used through a deep proxy: keep it out of reactive "
          + "state, or mark it as raw there"), { code: "argument" });
    }
    return method(this, ...values);
  },
  // Method names in stack traces come from source maps.
  $rt_fillStack: () => {},
  // The decoder reads a long text in one call. It replaces unpaired surrogates by U+FFFD, so a text with such a
  // character is decoded one by one.
  $rt_charArrayToString: (array, offset, count) => {
    // A view of a small array is slow, because the engine must allocate its buffer first.
    if (count < 13) {
      let few = "";
      for (let i = 0; i < count; i++) {
        few += String.fromCharCode(array[offset + i]);
      }
      return few;
    }
    let letters = array.subarray(offset, offset + count);
    if (count < 1024) {
      return String.fromCharCode.apply(null, letters);
    }
    let text = new TextDecoder("utf-16le", { ignoreBOM: true }).decode(letters);
    return text.includes("\ufffd") ? letters.reduce((all, letter) => all + String.fromCharCode(letter), "") : text;
  },
  // Edits of all kinds pass here, so the number of calls shows whether the program has much work.
  $rt_str: text => {
    if ($$stringsUntilShapes && !--$$stringsUntilShapes) {
      $$keepShapes();
    }
    if (text === null) {
      return null;
    }
    let string = new jl_String();
    string.$nativeString = text;
    return string;
  },
  // Most arrays are small, and calling `fill` takes longer than filling them.
  $rt_createArray: (cls, size) => {
    let data = new Array(size);
    for (let i = 0; i < size; i++) {
      data[i] = null;
    }
    return new ($rt_arraycls(cls))(data);
  },
  // It is only called with arrays.
  jlr_Array_getLength: $array => $array.data.length,
  // For some dozens of elements, creating a view of an array takes longer than copying them.
  jl_System_doArrayCopy: ($src, $srcPos, $dest, $destPos, $length) => {
    let from = $src.data, to = $dest.data;
    if ($length > 32 && from.buffer) {
      from === to ? to.copyWithin($destPos, $srcPos, $srcPos + $length)
          : to.set(from.subarray($srcPos, $srcPos + $length), $destPos);
    } else if (from === to && $srcPos < $destPos) {
      for (let i = $length; i--;) {
        to[$destPos + i] = from[$srcPos + i];
      }
    } else {
      for (let i = 0; i < $length; i++) {
        to[$destPos + i] = from[$srcPos + i];
      }
    }
  },
  // The JavaScript error of an uncaught Java exception.
  JavaError: class extends Error {
    constructor(message, options) {
      super(undefined, options);
    }
    get message() {
      let java = this[$rt_javaExceptionProp], message = java && $rt_throwableMessage(java);
      return message && message.toString();
    }
  },
  // Called at the start of each catch and finally. Applications can throw any value in a callback, and TeaVM's function
  // writes a property on it, which fails for primitives and frozen objects before Java's handler has run. This one leaves
  // the value alone, and the next two return it when its Java exception leaves the program.
  $rt_wrapException: thrown => {
    let text = typeof thrown;
    try {
      if (thrown instanceof JavaError) {
        return thrown[$rt_javaExceptionProp];
      }
      text = String(thrown);
    } catch (unprintable) {}
    let java = $rt_createException($rt_str("(JavaScript) " + text));
    java.$jsException = thrown;
    java.$jsThrown = true;
    return java;
  },
  $rt_exception: java => {
    if (!java.$jsException && !java.$jsThrown) {
      $rt_fillNativeException(java);
    }
    return java.$jsException;
  },
  $rt_jsException: java => java.$jsThrown ? java.$jsException : java.$jsException || null,
  jl_Object_toString: $this => jl_Class_getName(jl_Object_getClass($this)),
  // Native string functions replace TeaVM's loops over characters. They are identified by their parameters, too,
  // because TeaVM numbers overloads differently in each program.
  Integer_toString$i: $i => $rt_str("" + $i),
  String_compareTo$this$anotherString: ($this, $other) =>
    $this.$nativeString < $other.$nativeString ? -1 : $this.$nativeString > $other.$nativeString ? 1 : 0,
  String_indexOf$this$ch$fromIndex: ($this, $ch, $fromIndex) =>
    $this.$nativeString.indexOf(String.fromCodePoint($ch), $fromIndex),
  String_indexOf$this$str$fromIndex: ($this, $str, $fromIndex) => $this.$nativeString.indexOf($str.$nativeString, $fromIndex),
  String_lastIndexOf$this$str$fromIndex: ($this, $str, $fromIndex) =>
    $fromIndex < 0 ? -1 : $this.$nativeString.lastIndexOf($str.$nativeString, $fromIndex),
  String_lastIndexOf$this$str: ($this, $str) => $this.$nativeString.lastIndexOf($str.$nativeString),
  String_startsWith$this$prefix$toffset: ($this, $prefix, $toffset) =>
    $this.$nativeString.startsWith($prefix.$nativeString, $toffset) ? 1 : 0,
  String_replace$this$oldChar$newChar: ($this, $oldChar, $newChar) =>
    $rt_str($this.$nativeString.replaceAll(String.fromCharCode($oldChar), String.fromCharCode($newChar))),
  // All strings pass here, so looking up their method or length is slow. TeaVM's statements follow, and throw its exception.
  String_charAt$this$index: ($this, $index) => {
    let unit = String.prototype.charCodeAt.call($this.$nativeString, $index);
    if (unit >= 0) {
      return unit;
    }
  },
  // TeaVM's loop multiplies doubles, and writes the field for each character. A summary is hashed as one string.
  String_hashCode$this: $this => {
    let hash = $this.$hashCode;
    if (!hash) {
      for (let text = $this.$nativeString, length = text.length, i = 0; i < length; i++) {
        // Looking up the method is slow where the engine has seen many representations of strings.
        hash = Math.imul(hash, 31) + String.prototype.charCodeAt.call(text, i) | 0;
      }
      $this.$hashCode = hash;
    }
    return hash;
  },
  jl_Class_getName: $this => $rt_str($this.$classInfo[$rt_meta].name ?? "java.lang.Object"),
  jl_Class_toString: $this => jl_Class_getName($this),
};

// java.lang.StringBuilder with a JavaScript string instead of an array of characters, to which browsers append many
// times faster. The keys are the names and parameters in TeaVM's classes; see Builders.
const $$builder = {
  AbstractStringBuilder__init_$this$capacity: $this => {
    $this.$buffer = "";
  },
  AbstractStringBuilder_ensureCapacity$this$capacity: () => {},
  AbstractStringBuilder_insertSpace$this$start$end: () => {},
  AbstractStringBuilder_insert$this$target$value$radix: ($this, $target, $value, $radix) => {
    $this.$buffer = $this.$buffer.slice(0, $target) + $value.toString($radix) + $this.$buffer.slice($target);
    return $this;
  },
  AbstractStringBuilder_insert$this$target$value: ($this, $target, $value) => {
    $this.$buffer = $this.$buffer.slice(0, $target) + $$double($value) + $this.$buffer.slice($target);
    return $this;
  },
  AbstractStringBuilder_toString$this: $this => $rt_str($this.$buffer),
  StringBuilder__init_$this$value: ($this, $value) => {
    $this.$buffer = $value.$nativeString;
  },
  StringBuilder_append$this$obj$toString: ($this, $obj) => {
    $this.$buffer += $obj === null ? "null" : $obj.$toString().$nativeString;
    return $this;
  },
  StringBuilder_append$this$string: ($this, $string) => {
    $this.$buffer += $string === null ? "null" : $string.$nativeString;
    return $this;
  },
  StringBuilder_append$this$c: ($this, $c) => {
    $this.$buffer += String.fromCharCode($c);
    return $this;
  },
  StringBuilder_append$this$s$start$end: ($this, $s, $start, $end) => {
    $this.$buffer += $s.$nativeString.slice($start, $end);
    return $this;
  },
  // The same in a program that also passes other character sequences than strings.
  StringBuilder_append$this$s$start$end$charAt: ($this, $s, $start, $end) => {
    if ($s.$nativeString !== undefined) {
      $this.$buffer += $s.$nativeString.slice($start, $end);
      return $this;
    }
    while ($start < $end) {
      $this.$buffer += String.fromCharCode($s.$charAt($start++));
    }
    return $this;
  },
  StringBuilder_insert$this$1$2: ($this, $at, $string) => {
    $this.$buffer = $this.$buffer.slice(0, $at) + ($string === null ? "null" : $string.$nativeString) + $this.$buffer.slice($at);
    return $this;
  },
};
// Formats a double as Java does.
function $$double(value) {
  let size = Math.abs(value);
  if (!isFinite(value) || size && (size < 1e-3 || size >= 1e7)) {
    return isFinite(value) ? value.toExponential().replace(/^(-?\d)e/, "$1.0e").replace(/e\+?/, "E") : "" + value;
  }
  return Number.isInteger(value) ? (Object.is(value, -0) ? "-0.0" : value + ".0") : "" + value;
}
