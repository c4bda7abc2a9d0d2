/**
 * Makes this worker's WebSockets refuse the paths of the bridge on the learner's computer, which cannot tell a program
 * from the page. A program may replace any global, so the guard uses only what it has taken beforehand.
 */
export function keepFromBridge(): void {
  const { apply, construct } = Reflect;
  const Url = URL;
  const getter = (name: string) => {
    const get = Reflect.getOwnPropertyDescriptor(Url.prototype, name)?.get as () => string;
    return (url: URL): string => apply(get, url, []);
  };
  const [hrefOf, hostOf, pathOf] = [getter('href'), getter('hostname'), getter('pathname')];
  const guard: ProxyHandler<typeof WebSocket> = Object.create(null);
  guard.construct = (target, args, subclass) => {
    const url = new Url(args[0]);
    const isLocal = hostOf(url) === '127.0.0.1' || hostOf(url) === 'localhost';
    if (isLocal && (pathOf(url) === '/lab' || pathOf(url) === '/connection'))
      throw new Error('A program in the lab cannot connect to the bridge.');
    return construct(target, [hrefOf(url), args[1]], subclass);
  };
  for (const name of ['WebSocket', 'WebSocketStream'].filter((each) => each in self)) {
    const guarded = new Proxy(Reflect.get(self, name), guard);
    guarded.prototype.constructor = guarded;
    Reflect.set(self, name, guarded);
  }
}
