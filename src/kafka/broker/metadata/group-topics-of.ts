import { RE2JS } from 're2js';
import type { Controller } from '../../controller/controller.ts';
import { topicById, topicByName } from '../../controller/image/metadata-image.ts';
import type { GroupTopics } from '../../coordinator/group/consumer/group-topics.ts';

/**
 * Returns the topics of the metadata image for the group coordinator. Their regular expressions are those of RE2, which
 * run in linear time: no client can keep the broker busy with one.
 */
export function groupTopicsOf(controller: Controller): GroupTopics {
  return {
    get version() {
      return controller.image.topics;
    },
    byName(topicName) {
      const topic = topicByName(controller.image, topicName);
      if (topic === undefined) return undefined;
      return { topicId: topic.topicId, topicName, numPartitions: topic.partitions.length };
    },
    nameOf: (topicId) => topicById(controller.image, topicId)?.name,
    faultOf(regex) {
      try {
        RE2JS.compile(regex);
        return undefined;
      } catch (error) {
        return error instanceof Error ? error.message : String(error);
      }
    },
    matching(regex) {
      const pattern = RE2JS.compile(regex);
      return [...controller.image.topics.byName.keys()].filter((name) => pattern.matches(name));
    },
  };
}
