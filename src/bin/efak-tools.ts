import { runProgram } from '../host/nodejs/run-program.ts';
import { serverHost } from '../monitor/programs/efak-host.ts';
import { efakPrograms } from '../monitor/programs/programs.ts';
import { compileSchema } from '../server/efak/compile-schema.ts';
import { openSqlite } from '../server/efak/open-sqlite.ts';
import { postJson } from '../server/efak/post-json.ts';
import { searchFor } from '../server/efak/search-for.ts';
import { sendHttp } from '../server/efak/send-http.ts';

const programs = efakPrograms({
  ...serverHost,
  post: postJson,
  sendHttp,
  searchFor,
  compileSchema,
  openSqlite,
  sendMail: async (server, mail) =>
    (await import('../server/efak/send-mail.ts')).sendMail(server, mail),
  connectMysql: async (config) =>
    (await import('../server/efak/connect-mysql.ts')).connectMysql(config),
});

/** Runs `ke.sh` or EFAK's server in this process. Called by `sandboxes/efak/bin/run.cjs`. */
export async function main(name: string, args: readonly string[]): Promise<void> {
  const load = programs[name];
  if (load === undefined) {
    process.stderr.write(`${name}: no such program in libs/; run npm run build:sandboxes\n`);
    process.exit(127);
  }
  await runProgram(await load(), args);
}
