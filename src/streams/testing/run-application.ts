// Runs an application of `applications.ts` with our engine until the process is stopped. Like Applications.java, it
// takes the application's name and its configuration as name=value, and prints each state.
import { KafkaStreams, Serdes, StreamsBuilder } from '../../package/bin/streams.ts';
import { type ApplicationName, applications, asynchronousApplications } from './applications.ts';

const [name = '', ...settings] = process.argv.slice(2);
const builder = new StreamsBuilder();
const programs = { ...applications, ...asynchronousApplications };
programs[name as ApplicationName](builder);
const given = Object.fromEntries(settings.map((setting) => setting.split(/=(.*)/s)));
const streams = new KafkaStreams(builder.build(), {
  'default.key.serde': Serdes.String(),
  'default.value.serde': Serdes.String(),
  'application.id': '',
  ...given,
});
streams.setStateListener((state) => process.stdout.write(`${state}\n`));
streams.setStandbyUpdateListener({
  onUpdateSuspended: (...end) => process.stdout.write(`standby ${end[4]}\n`),
});
await streams.start();
