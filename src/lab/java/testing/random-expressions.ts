// Well-typed expressions of Java, drawn from a seed. They read the variables of `random-programs.ts`.

export const numericTypes = ['int', 'long', 'short', 'byte', 'char', 'float', 'double'];
export const boxOf: Readonly<Record<string, string>> = {
  int: 'Integer',
  long: 'Long',
  short: 'Short',
  byte: 'Byte',
  char: 'Character',
  float: 'Float',
  double: 'Double',
  boolean: 'Boolean',
};
/** By type: the names of the local variables. */
export const variables: Readonly<Record<string, string>> = {
  int: 'i',
  long: 'l',
  short: 'h',
  byte: 'y',
  char: 'c',
  float: 'f',
  double: 'd',
  boolean: 'b',
  String: 's',
  Object: 'o',
};

const literals: Readonly<Record<string, string>> = {
  int: '0 1 -1 2 7 31 32 33 127 128 -129 1000 65536 46341 0x7fffffff 0x80000000 123456789',
  long: '0L 1L -1L 3L 63L 4294967296L 3037000500L 9007199254740991L 9007199254740993L -9007199254740992L Long.MAX_VALUE Long.MIN_VALUE 1700000000000L',
  short: '(short)0 (short)-1 (short)300 Short.MAX_VALUE Short.MIN_VALUE',
  byte: '(byte)0 (byte)-1 (byte)100 Byte.MAX_VALUE Byte.MIN_VALUE',
  char: "'a' 'Z' '0' '$' '中' '\\t' (char)233",
  float: '0f 1f 0.1f -2.5f 1e10f 16777217f 1e-5f Float.NaN 3.25f',
  double:
    '0.0 -0.0 1.0 0.1 2.5 -0.5 1e7 1e-4 1.005 123456.789 1e300 Double.NaN Double.POSITIVE_INFINITY 4294967296.5',
  boolean: 'true false',
  String:
    '"" "a" "Kafka" "a,b,,c,," "12" "-007" "9223372036854775807" "1.50" "订单-1" "$1" "Aa" "BB"',
};

/** `<type>` stands for another expression, and `<number>` for one of any numeric type. */
const forms: Readonly<Record<string, string>> = {
  int: `<small> + <small>; <small> - <int>; <int> * <small>; <int> / <small>; <int> % <small>; <small> & <int>; <int> | <small>
    <int> ^ <int>; <small> << <int>; <int> >> <long>; <small> >>> <int>; -<small>; ~<small>; i++; --i; i += <number>; i *= <number>
    Math.abs(<int>); Math.max(<int>, <small>); Math.floorMod(<int>, <int>); Math.floorDiv(<int>, <int>); Math.round(<float>)
    Math.addExact(<int>, <int>); Math.toIntExact(<long>); <String>.length(); <String>.hashCode(); <String>.indexOf(<char>)
    <String>.compareTo(<String>); Integer.parseInt(<String>); Objects.hashCode(<Object>); Objects.hash(<Object>, <number>)
    Long.compare(<long>, <long>); Double.compare(<double>, <double>); Long.hashCode(<long>); Integer.bitCount(<int>)
    (Integer) <Object>; ((Number) <Object>).intValue(); numbers[<int> & 7]; list.size(); list.indexOf(<Object>); list.get(<int> & 3)
    list.hashCode(); map.hashCode(); <String>.split(",").length; <String>.getBytes(StandardCharsets.UTF_8).length; shape.size(<int>)`,
  long: `<long> + <whole>; <whole> - <long>; <long> * <whole>; <long> / <whole>; <long> % <whole>; <long> & <whole>; <whole> | <long>
    <long> ^ <long>; <long> << <int>; <long> >> <int>; <long> >>> <whole>; -<long>; ~<long>; l++; l -= <number>; l <<= <int>
    Math.abs(<long>); Math.min(<long>, <whole>); Math.round(<double>); Math.floorMod(<long>, <long>); Math.multiplyExact(<long>, <long>)
    Long.parseLong(<String>); (Long) <Object>; ((Number) <Object>).longValue(); map.merge(<String>, <long>, Long::sum)
    map.get(<String>); Double.doubleToLongBits(<double>); list.stream().mapToLong(it -> it * <constant>).sum()
    ByteBuffer.allocate(12).putInt(<int>).putLong(<long>).getLong(2); new BigDecimal(<String>).multiply(BigDecimal.TEN).longValue()`,
  short: 'h++; h += <number>; h >>>= <int>',
  byte: 'y--; y *= <number>; bytes[<int> & 3]; bytes[<int> & 3] += <number>; bytes[1]++',
  char: '++c; c += <constant>; <String>.charAt(<int> & 3); Character.toUpperCase(<char>); (Character) <Object>',
  float:
    '<float> + <whole>; <float> * <float>; <whole> / <float>; <float> % <float>; -<float>; f += <number>; Math.max(<float>, <long>)',
  double: `<double> + <number>; <number> * <double>; <double> / <number>; <double> % <number>; -<double>; d -= <number>; d++
    Math.sqrt(<double>); Math.floor(<double>); Math.rint(<double>); Math.min(<double>, <number>); Double.parseDouble(<String>)
    (Double) <Object>; ((Number) <Object>).doubleValue(); <boolean> ? <number> : <double>`,
  boolean: `<number> < <number>; <number> == <number>; <number> >= <number>; <whole> != <whole>; !<boolean>; <boolean> && <boolean>
    <boolean> || <boolean>; <boolean> ^ <boolean>; b |= <boolean>; <String>.equals(<Object>); Objects.equals(<Object>, <Object>)
    <Object> instanceof Number; <Object> instanceof Long; <Object> instanceof Comparable; <Object> instanceof String; <Object> == null
    list.contains(<Object>); list.add(<int>); list.remove(<Object>); set.add(<Object>); map.containsValue(<Object>)
    (Object) Integer.valueOf(<int>) == (Object) Integer.valueOf(<int>); <String>.isEmpty(); shape instanceof Square`,
  String: `<String> + <number>; <number> + <number> + <String>; <String> + <Object>; <String> + <boolean>; s += <number>
    String.valueOf(<Object>); <String>.substring(<int> & 3); <String>.toUpperCase(); <String>.replace(<char>, <char>)
    <String>.replace("a", <String>); Long.toHexString(<long>); Integer.toBinaryString(<int>); (String) <Object>
    String.format("%5d|%-6s|%x", <int>, <Object>, <long>); String.format("%,d %08.3f %b", <long>, <double>, <Object>)
    String.format("%.2f %e %c", <float>, <double>, <char>); String.format("%d", <Object>); String.format("%02x", <byte>)
    new StringBuilder(<String>).append(<number>).insert(0, <Object>).reverse().toString(); list.toString(); map.toString()
    new TreeMap<>(map).toString(); set.toString(); Arrays.toString(numbers); Arrays.toString(bytes); pick(<number>); pick(<Object>)
    shape.describe(); shape.toString(); Level.values()[<int> & 3].label(); new Pair(<long>, <Object>).toString(); Late.text
    switch (<int> & 3) { case 0 -> <String>:: case 1, 2 -> "few":: default -> { yield (String) <String>:: } }
    list.stream().distinct().sorted().map(it -> "#" + it).collect(Collectors.joining())
    BigDecimal.valueOf(<long>, 2).divide(BigDecimal.valueOf(<constant>), 3, RoundingMode.HALF_EVEN).toString()`,
  Object:
    '<number>; <number>; <number>; <String>; <boolean>; o = <number>; first(<Object>, <Object>); map.get(<String>); List.of(<number>, <String>)',
};

const groups: Readonly<Record<string, readonly string[]>> = {
  number: numericTypes,
  whole: ['int', 'long', 'short', 'byte', 'char'],
  small: ['int', 'int', 'short', 'byte', 'char'],
};

export class RandomExpressions {
  #state: number;

  constructor(seed: number) {
    this.#state = Math.imul(seed + 1, 0x9e3779b1);
  }

  below(bound: number): number {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) | 0;
    return Math.floor(((this.#state >>> 8) / 2 ** 24) * bound);
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)]!;
  }

  /** Replaces each `<type>` of a form. `::` stands for a semicolon. */
  fill(form: string, depth = 3): string {
    return form
      .replace(
        /<(int|long|short|byte|char|float|double|boolean|String|Object|number|whole|small|constant)>/g,
        (_, type: string) => this.#of(type in groups ? this.pick(groups[type] ?? []) : type, depth),
      )
      .replace(/::(?= )/g, ';');
  }

  #of(type: string, depth: number): string {
    if (type === 'constant') return String(1 + this.below(40));
    const choice = this.below(depth === 0 ? 2 : 8);
    if (choice === 0) return variables[type] ?? '';
    if (choice === 1)
      return type === 'Object'
        ? '((Object) null)'
        : `(${this.pick(literals[type]?.split(' ') ?? [])})`;
    const isCast = choice === 2 && numericTypes.includes(type);
    const usual = isCast ? `(${type}) <number>` : this.pick(forms[type]?.split(/; |\n */) ?? []);
    const form =
      choice === 3 && type in boxOf ? `(${type}) ${boxOf[type]}.valueOf(<${type}>)` : usual;
    const code = `(${this.fill(form, depth - 1)})`;
    // The cast keeps a box from choosing another overload, or from being compared by identity.
    return type === 'Object' || /^\((Int|Long|Dou|Cha)|^(map|list)\./.test(form)
      ? `((${type}) ${code})`
      : code;
  }
}
