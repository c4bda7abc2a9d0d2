// avsc's main entry, and so its own declarations, need Node's streams and files.
declare module 'avsc/lib/types.js' {
  type TypeClass<Members = object> = new (schema?: unknown, options?: object) => Members;
  const avsc: {
    readonly Type: { forSchema(schema: unknown, options: object): unknown };
    readonly builtins: {
      readonly ArrayType: TypeClass<{ readonly itemsType: unknown }>;
      readonly MapType: TypeClass<{ readonly valuesType: unknown }>;
      readonly FloatType: TypeClass;
      readonly LogicalType: TypeClass;
      readonly LongType: { __with(methods: object): object };
    };
  };
  // biome-ignore lint/style/noDefaultExport: Node imports a CommonJS module as a default export
  export default avsc;
}
