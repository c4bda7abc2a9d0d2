// The script of EFAK's page. The lab's preview needs it as one file, so the polyfills are part of it.
import '../../base/host/browser/polyfills.ts';
import '../../efak/web/main.tsx';
