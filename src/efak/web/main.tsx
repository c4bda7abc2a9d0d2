import { render } from 'preact';
import { Cluster } from './cluster.tsx';
import { session } from './page-state.ts';
import { loadSession } from './server.ts';
import { Login, NewPassword } from './views/login.tsx';

function App() {
  const current = session.value;
  if (current === undefined) return null;
  if (current === null) return <Login />;
  return current.mustChange ? <NewPassword /> : <Cluster session={current} />;
}

const place = document.getElementById('app');
if (place !== null) render(<App />, place);
void loadSession();
