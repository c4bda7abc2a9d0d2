/** The key `brokerlab` in the `package.json` of a downloaded project. */
export interface ProjectSettings {
  /** The file that `npm start` runs. */
  readonly program: string;
  /** The number of partitions, by topic. */
  readonly topics: Readonly<Record<string, number>>;
}
