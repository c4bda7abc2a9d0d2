import type { BrowserContext, Page, Route } from 'playwright-core';

/**
 * Adds a route that handles requests only while `isOn` is set. Add it before a lab starts, and use it in place of
 * `unroute`: to turn interception on or off, Playwright waits for every worker, and a terminated one may never respond.
 */
export async function switchableRoute(
  target: BrowserContext | Page,
  url: string | RegExp,
  handle: (route: Route) => unknown,
): Promise<{ isOn: boolean }> {
  const state = { isOn: false };
  await target.route(url, (route) => (state.isOn ? handle(route) : route.fallback()));
  return state;
}
