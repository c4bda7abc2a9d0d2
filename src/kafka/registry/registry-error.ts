/** The API's error codes. The first three digits are the HTTP status. */
const errorCodes = {
  badRequest: 400,
  forbidden: 403,
  notFound: 404,
  subjectNotFound: 40401,
  versionNotFound: 40402,
  schemaNotFound: 40403,
  subjectSoftDeleted: 40404,
  subjectNotSoftDeleted: 40405,
  versionSoftDeleted: 40406,
  versionNotSoftDeleted: 40407,
  compatibilityNotConfigured: 40408,
  modeNotConfigured: 40409,
  incompatibleSchema: 409,
  unsupportedMediaType: 415,
  invalidSchema: 42201,
  invalidVersion: 42202,
  invalidCompatibility: 42203,
  invalidMode: 42204,
  notPermitted: 42205,
  referenceExists: 42206,
  invalidSubject: 42208,
  schemaTooLarge: 42209,
  store: 50001,
  timeout: 50002,
} as const;

export class RegistryError extends Error {
  override readonly name = 'RegistryError';
  readonly errorCode: number;

  constructor(kind: keyof typeof errorCodes, message: string) {
    super(message);
    this.errorCode = errorCodes[kind];
  }

  get status(): number {
    return Number(String(this.errorCode).slice(0, 3));
  }
}
