/** The same texts in several languages. English is the fallback, so it must be there. */
export type Catalogue<Texts> = { readonly en: Texts } & Readonly<Record<string, Texts>>;

const section = Symbol();

/**
 * Names a catalogue, so that its texts have names: `title` in `search` is `search.title`. The texts of a lesson's page
 * have no prefix, so their catalogues have the empty name.
 */
export function named<Languages extends Catalogue<unknown>>(
  name: string,
  catalogue: Languages,
): Languages {
  return { ...catalogue, [section]: name };
}

/** Like `textsIn`, with the texts of `own` in place of those that have their names. */
export function textsWith<Texts>(
  catalogue: Catalogue<Texts>,
  tag: string,
  own: Readonly<Record<string, string | undefined>> | undefined,
): Texts {
  const texts = textsIn(catalogue, tag);
  return own === undefined ? texts : mapTexts(catalogue, texts, (name, text) => own[name] ?? text);
}

/** Returns the English texts of a catalogue by their names. */
export function textsByName(catalogue: Catalogue<unknown>): Record<string, string> {
  const found: Record<string, string> = {};
  mapTexts(catalogue, catalogue.en, (name, text) => (found[name] = text));
  return found;
}

function mapTexts<Texts>(
  catalogue: Catalogue<Texts> & { readonly [section]?: string },
  texts: Texts,
  replace: (name: string, text: string) => string,
): Texts {
  const visit = (value: unknown, name: string): unknown => {
    if (typeof value === 'string') return replace(name, value);
    if (typeof value !== 'object' || value === null) return value;
    const inner = (key: string | number) => (name === '' ? `${key}` : `${name}.${key}`);
    if (Array.isArray(value)) return value.map((each, at) => visit(each, inner(at)));
    return Object.fromEntries(
      Object.entries(value).map(([key, each]) => [key, visit(each, inner(key))]),
    );
  };
  const name = catalogue[section];
  return name === undefined ? texts : (visit(texts, name) as Texts);
}

/** Returns the texts for a language tag such as `zh-CN`, or the English ones. */
export function textsIn<Texts>(catalogue: Catalogue<Texts>, tag: string): Texts {
  return catalogue[matchLanguage(tag, Object.keys(catalogue)) ?? 'en'] ?? catalogue.en;
}

/**
 * Returns the first wished language that is offered. `wishes` is a language tag or the value of
 * Accept-Language. `zh-CN` matches `zh`.
 */
export function matchLanguage<Language extends string>(
  wishes: string,
  offered: readonly Language[],
): Language | undefined {
  const named = (tag: string) => offered.find((language) => language.toLowerCase() === tag);
  for (const wish of wishes.toLowerCase().split(',')) {
    const tag = wish.replace(/;.*/, '').trim();
    const found = named(tag) ?? named(tag.replace(/[-_].*/, ''));
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Replaces each `{name}` in a text by its value. A name without a value stays as it is. */
export function fill(text: string, values: Readonly<Record<string, unknown>>): string {
  return text.replaceAll(/\{(\w+)\}/g, (place, name: string) => String(values[name] ?? place));
}
