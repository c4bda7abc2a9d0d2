import { execFileSync } from 'node:child_process';

/**
 * Creates stores with `keytool`, as Kafka's manual does: `broker.jks`, `alice.p12`, `truststore.jks`,
 * `truststore.p12` and `ca.pem`. Their password is `store-secret`, and that of the broker's key `key-secret`.
 */
export function createKeyStores(cwd: string): void {
  const keytool = (store: string, words: string) => {
    const type = store.endsWith('.jks') ? 'JKS' : 'PKCS12';
    const line = `${words} -keystore ${store} -storetype ${type} -storepass store-secret -noprompt`;
    execFileSync('keytool', ['-J-XX:TieredStopAtLevel=1', ...line.split(' ')], {
      cwd,
      stdio: 'pipe',
    });
  };
  const trust = '-importcert -alias ca -file ca.pem';
  keytool('ca.p12', '-genkeypair -alias ca -keyalg EC -dname CN=ca -ext bc:c');
  keytool('ca.p12', '-exportcert -alias ca -rfc -file ca.pem');
  for (const store of ['truststore.jks', 'truststore.p12']) keytool(store, trust);
  const signed = (store: string, algorithm: string, name: string, password: string) => {
    const key = `-alias own -keypass ${password}`;
    keytool(store, `-genkeypair ${key} -keyalg ${algorithm} -dname CN=${name}`);
    keytool(store, `-certreq ${key} -file own.csr`);
    keytool('ca.p12', '-gencert -alias ca -infile own.csr -outfile own.crt -ext san=dns:localhost');
    keytool(store, trust);
    keytool(store, `-importcert ${key} -file own.crt`);
  };
  signed('broker.jks', 'RSA', 'localhost', 'key-secret');
  signed('alice.p12', 'EC', 'alice', 'store-secret');
}
