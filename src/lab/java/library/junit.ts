const numbers = ['char', 'long', 'double'];

/** Declares an assertion that compares two values, for those that Java would not box alike. */
const comparing = (name: string, isWanted: boolean, types: readonly string[]): string =>
  types
    .map((type) => {
      const box = { char: 'Java.Character.of', double: 'Java.Double.of' }[type] ?? '';
      return `  static void ${name}(${type}, ${type}, [String]) → Jvm.assertions.equal(${isWanted}, ${box}($1), ${box}($2), $*)`;
    })
    .join('\n');

/** Java has an overload for each primitive type beside its box. */
const mixed = Object.entries({ long: 'Long', int: 'Integer', double: 'Double' })
  .flatMap(([type, box]) => [`${type}, ${box}`, `${box}, ${type}`].map((list) => [list, box]))
  .map(([list, box]) => {
    const boxed = (code: string) => (box === 'Long' ? code : `Java.${box}.ofNullable(${code})`);
    return `  static void assertEquals(${list}, [String]) → Jvm.assertions.equal(true, ${boxed('$1')}, ${boxed('$2')}, $*)`;
  });

/** As much of JUnit 6 as the test of a topology needs. */
export const junit: string = `
${['Test', 'BeforeEach', 'AfterEach', 'BeforeAll', 'AfterAll', 'DisplayName', 'Disabled'].map((name) => `org.junit.jupiter.api.${name}`).join('\n')}
org.junit.jupiter.api.function.Executable : Lambda<void>
  void execute() throws Throwable → await $0()
org.junit.jupiter.api.Assertions
${comparing('assertEquals', true, numbers)}
${mixed.join('\n')}
${comparing('assertEquals', true, ['Object'])}
  static void assertEquals(double, double, double, [String]) → Jvm.assertions.near($*)
${comparing('assertNotEquals', false, [...numbers, 'Object'])}
  static void assertArrayEquals(Array<?>, Array<?>, [String]) → Jvm.assertions.sameItems('array', $1:boxes, $2:boxes, $*)
  static void assertIterableEquals(Iterable<?>, Iterable<?>, [String]) → Jvm.assertions.sameItems('iterable', $*)
  static void assertTrue(boolean, [String]) → Jvm.assertions.equal(true, true, $*)
  static void assertFalse(boolean, [String]) → Jvm.assertions.equal(true, false, $*)
  static void assertNull(Object, [String]) → Jvm.assertions.equal(true, null, $*)
  static void assertNotNull(Object, [String]) → Jvm.assertions.notNull($*)
  static T assertThrows(ClassOf<T>, Executable, [String]) → await Jvm.assertions.throws($*)
  static void assertDoesNotThrow(Executable, [String]) → await Jvm.assertions.doesNotThrow($*)
  static T fail([String]) → Jvm.assertions.fail($*)
`;
