// A drill's services belong to `svc`. Here they become units, as systemd does with init scripts. So both commands
// see the same state, and a drill needs no supervising processes.
import type { FileSystem } from '../../../base/file-system.ts';
import { configPath, unitFolder } from '../../../course/model/service-paths.ts';

export async function svcServices(files: FileSystem): Promise<readonly string[]> {
  return (await files.list(unitFolder).catch(() => [])).map(({ name }) => name);
}

export function svcUnitText(service: string): string {
  return `[Unit]
Description=Configured in ${configPath(service)}

[Service]
Type=forking
ExecStart=/usr/bin/svc start ${service}
ExecStop=/usr/bin/svc stop ${service}
`;
}
