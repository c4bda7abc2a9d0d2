import type { HastPluginDefinition } from 'satteri';
import { element, unbroken } from '../../site/lessons/wrap-code.ts';

/** A plugin for the Markdown processor. In a lesson, inline code wraps only between words, and a wide table scrolls. */
export function fitColumn() {
  return {
    name: 'fit-column',
    element: {
      filter: ['table'],
      visit(node, context) {
        context.wrapNode(node, element('div', { className: ['table-scroll'], tabIndex: 0 }, []));
      },
    },
    text(node, context) {
      const parent = context.parent(node);
      if (parent?.type !== 'element' || parent.tagName !== 'code') return;
      const outer = context.parent(parent);
      if (outer?.type === 'element' && outer.tagName === 'pre') return;
      context.replaceNode(node, unbroken(node.value));
    },
  } satisfies HastPluginDefinition;
}
