// How Kafka 4.4's Java API differs from that of 3.8, which the lab has.
import recorded from '../library/kafka-4.json' with { type: 'json' };

type Lists = Readonly<Record<string, string>>;

/** The classes by package, and the members by class. */
const changes: Record<'addedClasses' | 'addedMembers' | 'removedMethods', Lists> = recorded;

const has = (list: string | undefined, word: string): boolean =>
  list?.split(' ').includes(word) === true;

/** Whether a class is new in Kafka 4. `imports` are those of the program, which may have none. */
export function isAddedClass(name: string, imports: readonly string[]): boolean {
  const simple = name.replace(/.*\./, '');
  const paths = [name, ...imports];
  return Object.entries(changes.addedClasses).some(
    ([from, classes]) =>
      has(classes, simple) &&
      (imports.length === 0 || paths.includes(`${from}.${simple}`) || paths.includes(`${from}.*`)),
  );
}

/** A method is named as in `nextOffsets/0`. */
export function isAddedMember(className: string, member: string): boolean {
  return has(changes.addedMembers[className], member);
}

/** Whether Kafka 4 has removed the deprecated overloads of a method. */
export function isRemovedMethod(className: string, name: string): boolean {
  return has(changes.removedMethods[className], name);
}
