import { expect, test } from 'vitest';
import { brokerRoutes, consumerGroupRoutes, controllerRoutes } from '../routes.ts';
import { guardedRoutes } from './request-guards.ts';

const authorizer = { authorize: () => false, authorizeAny: () => false };

test('every API has a guard', () => {
  const broker = [...brokerRoutes, ...consumerGroupRoutes];
  expect(guardedRoutes(broker, 'broker', authorizer)).toHaveLength(broker.length);
  const controller = guardedRoutes(controllerRoutes, 'controller', authorizer);
  expect(controller).toHaveLength(controllerRoutes.length);
});

test('without an authorizer the routes stay as they are', () => {
  expect(guardedRoutes(brokerRoutes, 'broker', undefined)).toBe(brokerRoutes);
});
