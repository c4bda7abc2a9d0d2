import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { fill } from '../../../ui/translate.ts';
import type { AlertRule } from '../../alerts/alert-rule.ts';
import { defaultTemplates, placeholders } from '../../alerts/template.ts';
import { ActionForm } from '../controls/action-form.tsx';
import { deliveryWords, shownNumber, text } from '../page-state.ts';
import { call } from '../server.ts';
import { problemOf } from '../use-load.ts';

/** Edits the JSON that a rule's webhook gets. The server checks it. */
export function TemplateEditor({ rule, onDone }: { rule: AlertRule; onDone: () => void }) {
  const { id, kind, target, threshold, channel, template } = rule;
  const input = useRef<HTMLTextAreaElement>(null);
  const result = useSignal('');
  useEffect(() => input.current?.focus(), []);
  const path = `/api/alerts/${id}`;
  const test = async () => {
    try {
      const sent = { template: input.current?.value ?? '' };
      const { delivery } = await call<{ delivery: string }>('POST', `${path}/test`, sent);
      result.value = deliveryWords(delivery);
    } catch (error) {
      result.value = problemOf(error);
    }
  };
  const names = placeholders.map((name) => `{${name}}`).join(' ');
  return (
    <section class="card">
      <h2>
        {text.template}: {text[kind]} {shownNumber(threshold)} {target !== '' && `(${target})`}
      </h2>
      <p class="soft">{fill(text.howTemplate, { names })}</p>
      <ActionForm path={`${path}/template`} action={text.save} onDone={onDone}>
        <label class="wide">
          JSON
          <textarea
            ref={input}
            name="template"
            rows={8}
            spellcheck={false}
            defaultValue={template || (channel === 'email' ? '' : defaultTemplates[channel])}
          />
        </label>
        <button type="button" onClick={() => void test()}>
          {text.test}
        </button>
        <button type="button" onClick={onDone}>
          {text.cancel}
        </button>
      </ActionForm>
      <p role="status">{result}</p>
    </section>
  );
}
