export type Settings = Readonly<Record<string, string>>;
export type PhaseSettings = ReturnType<typeof phaseSettings>;

/** Returns the settings in which the nodes differ from one phase of a migration to the next. */
export function phaseSettings(zooKeeperConnect: string, voters: string) {
  const zkBroker = {
    'zookeeper.connect': zooKeeperConnect,
    'zookeeper.session.timeout.ms': '6000',
  };
  const migration = { ...zkBroker, 'zookeeper.metadata.migration.enable': 'true' };
  const quorum = { 'controller.quorum.voters': voters, 'controller.listener.names': 'CONTROLLER' };
  const controller = { ...quorum, 'process.roles': 'controller' };
  return {
    zkBroker,
    migratingBroker: { ...migration, ...quorum, 'inter.broker.protocol.version': '3.8' },
    kraftBroker: { ...quorum, 'process.roles': 'broker' },
    migratingController: { ...migration, ...controller },
    controller,
  } satisfies Record<string, Settings>;
}

export function without(settings: Settings, ...names: readonly string[]): Settings {
  return Object.fromEntries(Object.entries(settings).filter(([name]) => !names.includes(name)));
}
