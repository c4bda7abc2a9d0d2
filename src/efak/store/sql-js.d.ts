// The part of sql.js that we use. The package has no types.
declare module 'sql.js/dist/sql-wasm-browser.js' {
  export interface Statement {
    bind(values: readonly (string | number | null)[]): boolean;
    step(): boolean;
    getAsObject(): Record<string, string | number | null>;
    free(): boolean;
  }
  export interface Database {
    prepare(sql: string): Statement;
    getRowsModified(): number;
    export(): Uint8Array;
    close(): void;
  }
  export interface SqlJs {
    Database: new (content?: Uint8Array) => Database;
  }
  // biome-ignore lint/style/noDefaultExport: the package has a default export
  export default function initSqlJs(options: { wasmBinary: Uint8Array }): Promise<SqlJs>;
}
