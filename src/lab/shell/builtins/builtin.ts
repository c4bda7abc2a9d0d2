import { knownOptions, Options, UsageError } from '../commands/support/tool.ts';
import { encodeWithBytes, hasRawBytes } from '../language/ansi-escapes.ts';
import type { Builtin, BuiltinCall } from '../runtime/environment.ts';

export async function print({ env }: BuiltinCall, text: string): Promise<number> {
  if (text !== '') await env.files.stdout.write(hasRawBytes(text) ? encodeWithBytes(text) : text);
  return 0;
}

/** Writes `bash: cd: message` and returns the status. */
export async function fail(call: BuiltinCall, message: string, status = 1): Promise<number> {
  await call.env.complain(`${call.name}: ${message}`);
  return status;
}

export function isIdentifier(text: string): boolean {
  return /^[A-Za-z_]\w*$/.test(text);
}

/**
 * Makes a builtin from its usage and its code. The first line of the usage is what follows the name. The indented
 * lines list the options, as for `tool`. The builtin refuses all other options, in the words of bash.
 */
export function builtin(
  usage: string,
  run: (call: BuiltinCall, options: Options) => number | Promise<number>,
  operand?: RegExp,
): Builtin {
  const known = knownOptions(usage);
  const rules = { stopsAtOperand: true, ...(operand && { operand }) };
  return async (call) => {
    try {
      const options = new Options(call.args, known, rules);
      if (!options.has('help')) return await run(call, options);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      const { message } = error;
      await fail(
        call,
        message.replace(/^(.*) -- '(.)'$/, '-$2: $1').replace(/^unrec.*/, '--: invalid option'),
      );
    }
    const [synopsis = ''] = usage.split('\n', 1);
    await call.env.writeError(`${call.name}: usage: ${call.name} ${synopsis}\n`);
    return 2;
  };
}
