// @module-tag long

import { expect, test } from 'vitest';
import { checkArguments, STEP_ARGUMENTS } from './arguments.ts';
import { Demo } from './demo.ts';

type Call = Parameters<typeof checkArguments>[0];

test('every step has its arguments checked', () => {
  const steps = Object.getOwnPropertyNames(Demo.prototype).filter((name) => name !== 'constructor');
  expect(Object.keys(STEP_ARGUMENTS).toSorted()).toEqual(steps.toSorted());
});

test.each<[Call, unknown[], string | RegExp]>([
  ['split', [2], 'split: expected { region, wait, keepScript }, got 2'],
  ['split', [{ region: '2' }], /^split: region: expected a whole number .*, got "2"$/],
  ['split', [{}, { wait: false }], 'split: expected one argument, got also {"wait":false}'],
  ['killCapture', ['capture-a'], 'killCapture: expected { capture, wait, keepScript }, got "capture-a"'],
  ['killCapture', [{ capture: 'store-1' }], 'killCapture: capture: expected a name such as "capture-a"'],
  ['moveLeader', [{ region: 1, to: 3 }], /^moveLeader: expected { region, store, .*got the field "to"/],
  ['merge', [{ regoin: 1 }], 'did you mean region?'],
  ['merge', [null], 'got null'],
  ['verb', ['kill', 3], 'verb: expected a reference such as "region:3", got 3'],
  ['verb', ['kill', { capture: 'capture-a' }], 'got the field "capture"'],
  ['choose', ['store:1'], 'choose: expected words such as "Kill store 1", got nothing'],
  ['do', ['disaster', { wait: 'no' }], 'do: wait: expected true or false, got "no"'],
  ['next', [2], 'next: expected no argument, got 2'],
  ['selectRange', ['1s', '2s', true], 'selectRange: expected { zoom }, got true'],
  ['waitFor', [{ on: 'leader', regoin: 3 }], 'waitFor: expected { on, region }, got the field "regoin"'],
  ['waitFor', [5], /^waitFor: expected leader, .*got 5$/],
  ['point', [1, 'base'], 'point: expected one of own, baseline, hlc, got "base"'],
  ['caption', [], 'caption: expected a text, or null, got nothing'],
  ['record', ['a.mp4', { lenght: '5s' }], 'did you mean length?'],
  ['openDemo', ['first-light', { width: 800 }], /^openDemo: expected {.* size, .*got the field "width"/],
  ['runDemo', ['first-light', () => null], /^runDemo: expected { at, .*got function$/],
])('%s refuses %j in one line', (call, given, line) => {
  expect(() => checkArguments(call, given)).toThrow(line);
});

test.each<[Call, unknown[]]>([
  ['split', []],
  ['merge', [{ region: 4, target: undefined, wait: false }]],
  ['verb', ['disaster', undefined, { wait: false }]],
  ['verb', ['kill', { keepScript: true }]],
  ['verb', ['fail-view', 'view:partial/rich']],
  ['choose', ['store:1', /^Kill/]],
  ['waitFor', [{ on: 'lag', of: 'checkpoint', aboveMs: '1s' }]],
  ['caption', [null]],
  ['openDemo', [{ id: 'mine' }, { at: '3s', size: { width: 800, height: 600 } }]],
])('%s accepts %j', (call, given) => {
  expect(() => checkArguments(call, given)).not.toThrow();
});
