// Runs a class's tests as JUnit 6 does, and prints a line for each.
import { hashCode } from '../jdk/objects.ts';
import { caught, stackTraceOf } from '../jdk/throwables.ts';
import type { Jvm } from './jvm.ts';

interface Method {
  readonly name: string;
  /** The class that declares it. */
  readonly owner: string;
  readonly title: string;
  readonly isDisabled: boolean;
  run(object: object | undefined): unknown;
}

/** By annotation. The methods of a parent come first. */
type TestClass = Readonly<
  Record<'BeforeAll' | 'BeforeEach' | 'Test' | 'AfterEach' | 'AfterAll', readonly Method[]>
> & {
  readonly title: string;
  create(): Promise<object>;
};

export async function runTests(jvm: Jvm, type: TestClass): Promise<never> {
  const counts = { passed: 0, failed: 0, skipped: 0 };
  const report = (title: string, error: Error | undefined): void => {
    counts[error ? 'failed' : 'passed'] += 1;
    jvm.out.write(
      error ? `FAIL ${title}\n${stackTraceOf(error, jvm.host.framesOf)}` : `ok   ${title}\n`,
    );
  };
  const runAll = async (): Promise<void> => {
    for (const test of inOrder(type.Test)) {
      if (test.isDisabled) counts.skipped += 1;
      else report(test.title, await runTest(type, test));
    }
  };
  const failure = await between(type.BeforeAll, runAll, type.AfterAll, undefined);
  if (failure) report(type.title, failure);
  const { passed, failed, skipped } = counts;
  jvm.out.write(`${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}\n`);
  return await jvm.exit(Math.min(failed, 1));
}

async function runTest(type: TestClass, test: Method): Promise<Error | undefined> {
  try {
    const object = await type.create();
    return await between(type.BeforeEach, () => test.run(object), type.AfterEach, object);
  } catch (error) {
    return caught(error);
  }
}

/** Returns the first exception. The methods `after` run in any case. */
async function between(
  before: readonly Method[],
  action: () => unknown,
  after: readonly Method[],
  object: object | undefined,
): Promise<Error | undefined> {
  const errors: Error[] = [];
  const attempt = async (work: () => unknown): Promise<void> => {
    try {
      await work();
    } catch (error) {
      errors.push(caught(error));
    }
  };
  await attempt(async () => {
    for (const method of inOrder(before)) await method.run(object);
    await action();
  });
  for (const method of inOrder(after.toReversed())) await attempt(() => method.run(object));
  return errors[0];
}

/** Within a class, JUnit sorts the methods by the hashes of their names. */
function inOrder(methods: readonly Method[]): readonly Method[] {
  const rankOf = ({ owner }: Method) => methods.findIndex((each) => each.owner === owner);
  return methods.toSorted((a, b) => rankOf(a) - rankOf(b) || hashCode(a.name) - hashCode(b.name));
}
