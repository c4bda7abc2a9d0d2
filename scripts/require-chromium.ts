// Fails with advice if there is no Chromium.
import { chromium } from 'playwright-core';
import { findChromium } from '../src/package/integration/find-chromium.ts';
import { fail } from './lib.mjs';

const found = findChromium(chromium);
if ('reason' in found) fail(found.reason);
