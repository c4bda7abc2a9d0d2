import { integerIn } from './route-input.ts';
import { type ApiCall, json } from './routes.ts';

const hoursMax = 24 * 90;

/** Returns the measurements of one series over the last hours. The query's `hours` says how many. */
export async function historyOf(
  { request, parameters, services }: ApiCall,
  kind: string,
  name: string,
): Promise<Response> {
  const hours = integerIn(new URL(request.url).searchParams.get('hours'), 1, hoursMax, 1);
  const toMs = services.clock.nowMs();
  const span = { fromMs: toMs - hours * 3_600_000, toMs };
  const cluster = parameters['alias'] ?? '';
  return json(await services.metrics.history({ cluster, kind, name }, span));
}
