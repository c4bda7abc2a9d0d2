import { planScenes, type ScenePlan } from './plan.ts';
import type { Transcript } from './play.ts';

/** The scenes of the tests: one round, which has every API and version at least once. */
export const shortRun: readonly ScenePlan[] = planScenes(1, 662);

export const recordingFile = './testdata/kafka-3.8.0.txt';

/**
 * Formats a transcript as text: a line for each request, and below it the response and the probes.
 * A probe that has not changed in its scene is `=`.
 */
export function formatTranscript(transcript: Transcript): string {
  const lines = Object.entries(transcript).flatMap(([scene, steps]) => {
    const known: string[] = [];
    return steps.flatMap(({ title, response, state }) => {
      const probes = state.map((probe, index) => (probe === known[index] ? '=' : probe));
      Object.assign(known, state);
      return [`${scene} ${title}`, ...[response, ...probes].map((line) => `  ${line}`)];
    });
  });
  return `${lines.join('\n')}\n`;
}

/** Reads the text that `formatTranscript` has written. It has no requests. */
export function parseTranscript(text: string): Transcript {
  const transcript: Transcript = {};
  const known: string[] = [];
  for (const block of text.trimEnd().split(/\n(?! )/)) {
    const [head = '', response = '', ...probes] = block.split('\n  ');
    const scene = Number.parseInt(head, 10);
    const state = probes.map((probe, index) => (probe === '=' ? (known[index] ?? '') : probe));
    Object.assign(known, state);
    const step = { title: head.slice(head.indexOf(' ') + 1), request: '', response, state };
    transcript[scene] = [...(transcript[scene] ?? []), step];
  }
  return transcript;
}
