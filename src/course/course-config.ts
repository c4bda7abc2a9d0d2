/** A language as addresses and file names have it, such as `zh` or `pt-BR`. */
export type Language = string;

/** The options of `brokerlab/astro`. */
export interface CourseOptions {
  /** The site's name, on every page. */
  readonly title: string;
  /** The first paragraph of the course's page: one text, or one for each language. */
  readonly description?: Words;
  /** The heading of the course's page. Default: the title. */
  readonly heading?: Words;
  /** Default: `['en']`. The interface has Chinese and English texts, and falls back to English. */
  readonly languages?: readonly Language[];
  /** Texts of the site by language, such as `{ de: { check: 'Prüfen' } }`. `brokerlab texts` lists the names. */
  readonly texts?: Readonly<Record<Language, Readonly<Record<string, string | undefined>>>>;
  /** Where a lab runs unless its lesson or the learner chooses. Default: `in-tab`. */
  readonly runtime?: 'in-tab' | 'webcontainer';
  /** Parts or lessons of Brokerlab's own course to add, such as `03-kraft` or `00-start/01-first-message`. */
  readonly include?: readonly string[];
  /** Whether the build runs the `start` commands of each changed lesson, and fails if one fails. Default: true. */
  readonly triesStart?: boolean;
  /** Whether the site shows Brokerlab's manual at `/manual/`. Default: false. */
  readonly hasManual?: boolean;
}

export type CourseConfig = Required<CourseOptions>;

export type Words = string | Readonly<Record<Language, string>>;

/** Returns an author's text in a language, else in English, else in any. */
export function wordsIn(words: Words, lang: Language): string {
  return typeof words === 'string'
    ? words
    : (words[lang] ?? words['en'] ?? Object.values(words)[0] ?? '');
}

/** Returns the value for HTML's `lang`. With the region, browsers choose the simplified forms of Chinese characters. */
export function tagOf(lang: Language): string {
  return lang === 'zh' ? 'zh-CN' : lang;
}

/** Returns a language's name in that language. */
export function nameOf(lang: Language): string {
  return new Intl.DisplayNames([lang], { type: 'language' }).of(lang) ?? lang;
}
