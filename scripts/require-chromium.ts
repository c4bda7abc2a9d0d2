// Fails with advice if there is no Chromium and none can be installed.
import { chromiumAdvice, getChromium } from '../src/integration/find-chromium.ts';
import { fail } from './lib.mjs';

if (getChromium() === undefined) fail(chromiumAdvice);
