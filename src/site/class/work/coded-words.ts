import { withValues } from '../../../course/model/check-texts.ts';

// A Re-check runs once, and its finding is read in several languages. So the check gets words that only name
// themselves and their values, and `decoded` puts each language's words in their place.

const [open, separator, close] = ['\uE000', '\uE001', '\uE002'];
const innermost = /\uE000([^\uE000\uE002]*)\uE002/;

export function codedWords<Words extends object>(words: Words): Words {
  const coded = Object.keys(words).map((name) => [
    name,
    open + [name, '{1}', '{2}', '{3}'].join(separator) + close,
  ]);
  return Object.fromEntries(coded);
}

export function decoded(text: string, words: Readonly<Record<string, unknown>>): string {
  let result = text;
  while (innermost.test(result))
    result = result.replace(innermost, (_, phrase: string) => {
      const [name = '', ...values] = phrase.split(separator);
      const word = words[name];
      return typeof word === 'string' ? withValues(word, values) : name;
    });
  return result;
}
