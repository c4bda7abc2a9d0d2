// The scripts of a downloaded project: `start [FILE]`, and `tool NAME ARGUMENTS…`.
const [action, ...args] = process.argv.slice(2);

if (action === 'tool') {
  const { main } = await import('./kafka-tools.ts');
  await main(args[0] ?? '', args.slice(1));
} else {
  const { startProject } = await import('../commands/start-project.ts');
  process.exitCode = await startProject(args);
}

export {};
