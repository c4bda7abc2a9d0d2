import { expect, test } from 'vitest';
import { programs } from '../../../kafka/tools/programs.ts';
import { openShellLab } from '../../testing/shell-lab.ts';

async function labWith(units: Record<string, string>) {
  const run = openShellLab(new Map(Object.entries(programs)));
  for (const [name, text] of Object.entries(units))
    await run(`cat > /etc/systemd/system/${name}.service <<'END'\n[Service]\n${text}\nEND`);
  return run;
}

test.each([
  ['simple', ''],
  ['forking', '-daemon'],
])('a %s server restarts after kill -9, and stays down after a stop', async (type, flag) => {
  const run = await labWith({
    zk: `Type=${type}\nRestart=on-failure\nExecStart=/opt/kafka_2.13-3.8.0/bin/zookeeper-server-start.sh ${flag} /tmp/zoo.cfg`,
  });
  await run(String.raw`printf 'dataDir=/tmp/zk\nclientPort=2181\n' > /tmp/zoo.cfg`);
  const mainPid = async () =>
    Number(/running.*\n *Main PID: (\d+)/.exec(await run('systemctl status zk'))?.[1]);
  expect(await run('sudo systemctl enable --now zk; systemctl is-enabled zk')).toBe('enabled\n');
  const pid = await mainPid();
  expect(await run('jps')).toContain(`${pid} QuorumPeerMain`);
  await run(`kill -9 ${pid}`);
  await expect.poll(mainPid).toBeGreaterThan(pid);
  expect(await run('journalctl -xeu zk --since today')).toMatch(
    /status=9\/KILL.*restart counter is at 1/s,
  );
  expect(await run('systemctl stop zk; systemctl is-active zk; echo $?; jps')).toMatch(
    /^inactive\n3\n\d+ Jps\n$/,
  );
});

test('a forking service does not take over a daemon that starts at the same time', async () => {
  const start = '/opt/kafka_2.13-3.8.0/bin/zookeeper-server-start.sh -daemon';
  const run = await labWith({
    zk: `Type=forking\nExecStart=/bin/sh -c "echo waiting; until [ -e /tmp/go ]; do sleep 0.05; done; ${start} /tmp/1.cfg"`,
  });
  await run(
    String.raw`for n in 1 2; do printf "dataDir=/tmp/$n\nclientPort=218$n\n" > /tmp/$n.cfg; done`,
  );
  const starting = run('systemctl start zk');
  await expect.poll(() => run('journalctl -u zk')).toContain('waiting');
  await run(`${start} /tmp/2.cfg; touch /tmp/go`);
  await starting;
  expect(await run('systemctl stop zk; jps -m | grep -o "/tmp/.*"')).toBe('/tmp/2.cfg\n');
});

test('a file with CRLF gives its commands their environment, without the caller’s', async () => {
  const lines = [
    '# A comment',
    'Type = oneshot',
    'Environment="A=one  two" B=three',
    'EnvironmentFile=-/missing',
    'WorkingDirectory=/tmp',
    'ExecStartPre=-/bin/false',
    `ExecStart=/bin/echo $A \\\r\n  \${A} > $MINE`,
    `ExecStart=/bin/sh -c 'printf "$B in $PWD"'`,
  ];
  const run = await labWith({ once: lines.join('\r\n') });
  expect(await run('MINE=1 systemctl start once && journalctl -u once -o cat')).toMatch(
    /^one two one {2}two >\nthree in \/tmp\n/,
  );
});

test('a service that keeps failing hits the start limit', async () => {
  const run = await labWith({
    bad: 'Restart=always\nStartLimitIntervalSec=1h\nExecStart=/bin/sh -c "echo oops; exit 2"\nExecStop=/bin/echo oops',
  });
  await run('systemctl start bad');
  await expect
    .poll(() => run('systemctl status bad'))
    .toContain('failed (Result: start-limit-hit)');
  expect(await run('journalctl | grep -c oops')).toBe('5\n');
});

test('a required service starts first and stops last', async () => {
  const unit = (name) =>
    `Type=oneshot\nRemainAfterExit=yes\nExecStart=/bin/sh -c "echo +${name} >> /tmp/order"\nExecStop=/bin/sh -c "echo -${name} >> /tmp/order"`;
  const run = await labWith({ a: unit('a'), b: `Requires=a.service network.target\n${unit('b')}` });
  expect(await run('systemctl start b; systemctl restart a; xargs < /tmp/order')).toBe(
    '+a +b -b -a +a +b\n',
  );
});

test('a service that ignores SIGTERM is killed after its timeout', async () => {
  const run = await labWith({
    deaf: `TimeoutStopSec=200ms\nExecStart=/bin/bash -c "trap '' TERM; echo ready; while true; do sleep 1; done"`,
  });
  await run('systemctl start deaf');
  await expect.poll(() => run('journalctl -u deaf')).toContain('ready');
  expect(await run('systemctl stop deaf; systemctl status deaf')).toContain('Result: timeout');
});

test.each([
  ['ExecStart=/opt/none.sh', /Job for x.service failed.*none.sh.*No such file.*status=203/s],
  ['Execstart=/bin/true', /no ExecStart=/],
  ['Type=notify\nExecStart=/bin/true', /Type=notify is not one of/],
  ['RestartSec=soon\nExecStart=/bin/true', /RestartSec=soon is not a time span/],
  ['EnvironmentFile=/etc/none\nExecStart=/bin/true', /\/etc\/none.*'resources'/s],
])('a mistake is named: %j', async (text, message) => {
  const run = await labWith({ x: text });
  expect(await run('systemctl start x || journalctl -u x')).toMatch(message);
});
