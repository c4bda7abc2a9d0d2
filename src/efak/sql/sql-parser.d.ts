/** The part of `node-sql-parser` that we use. Its own types describe another module format. */
declare module 'node-sql-parser/build/mysql.js' {
  class Parser {
    /** Throws an error with `location` if the text is not valid SQL. */
    astify(sql: string): unknown;
    exprToSQL(expression: unknown): string;
  }
  const library: { readonly Parser: typeof Parser };
  // biome-ignore lint/style/noDefaultExport: the package has a default export
  export default library;
}
