/** The version of `@webcontainer/api`, which the package does not export. */
const version = '1.6.4';

/** Returns the address of the package's frame. Away from localhost, the service refuses it without an accepted key. */
export function frameUrl(service: string, apiKey: string): URL {
  const query = new URLSearchParams({
    ...(apiKey !== '' && { client_id: apiKey }),
    coep: 'require-corp',
    version,
  });
  return new URL(`/headless?${query}`, service);
}
